/**
 * Pools the trials of each configuration, and puts its simulation beside them.
 *
 * <p>Start at {@link dev.longhaul.results.figure.run.RunFigures}.
 */
package dev.longhaul.results.figure.run;
