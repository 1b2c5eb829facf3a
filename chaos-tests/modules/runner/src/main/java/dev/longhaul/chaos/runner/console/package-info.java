/**
 * What a run prints, and its exit code. Nothing here decides a verdict.
 *
 * <p>Start at {@link dev.longhaul.chaos.runner.console.Summary}.
 */
package dev.longhaul.chaos.runner.console;
