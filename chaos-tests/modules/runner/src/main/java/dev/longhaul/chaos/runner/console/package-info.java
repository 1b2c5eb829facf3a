/**
 * What a run prints. {@link dev.longhaul.results.verdict.Ending} decides its exit code, and nothing here does.
 *
 * <p>Start at {@link dev.longhaul.chaos.runner.console.Summary}.
 */
package dev.longhaul.chaos.runner.console;
