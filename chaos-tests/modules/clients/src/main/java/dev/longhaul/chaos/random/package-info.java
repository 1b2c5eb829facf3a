/**
 * Randomness of a run: seeded, one named stream per purpose. Start at
 * {@link dev.longhaul.chaos.random.Streams}.
 */
package dev.longhaul.chaos.random;
