/**
 * The pages of one run: the report, the decision page and the test record.
 *
 * <p>Start at {@link dev.longhaul.results.page.run.RunReport}.
 */
package dev.longhaul.results.page.run;
