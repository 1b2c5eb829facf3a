/**
 * Sentences about figures and verdicts that several pages share.
 *
 * <p>Start at {@link dev.longhaul.results.page.text.Facts}.
 */
package dev.longhaul.results.page.text;
