/**
 * The document model that all pages share, and its HTML, Markdown and console forms.
 *
 * <p>Start at {@link dev.longhaul.results.page.document.Document}.
 */
package dev.longhaul.results.page.document;
