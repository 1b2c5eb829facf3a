/**
 * Judges each configuration once. The console, the pages, the exports and the exit code print that evaluation, and
 * never compare a figure with a limit themselves.
 *
 * <p>Start reading at {@link dev.longhaul.results.verdict.RunEvaluation}.
 */
package dev.longhaul.results.verdict;
