/**
 * Defines each headline figure once. Tables, exports and comparisons take their columns from the registry. Nothing
 * here knows a limit or a page.
 *
 * <p>Start reading at {@link dev.longhaul.results.figure.Figures}.
 */
package dev.longhaul.results.figure;
