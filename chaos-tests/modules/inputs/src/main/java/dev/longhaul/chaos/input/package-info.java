/**
 * Turns properties into a run's settings, and refuses those that cannot work together.
 *
 * <p>Start at {@link dev.longhaul.chaos.input.Settings}.
 */
package dev.longhaul.chaos.input;
