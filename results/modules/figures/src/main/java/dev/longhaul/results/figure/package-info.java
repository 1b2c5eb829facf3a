/**
 * Defines each figure that a page or an export shows. No figure knows a limit or a page.
 *
 * <p>Start at {@link dev.longhaul.results.figure.Figures}.
 */
package dev.longhaul.results.figure;
