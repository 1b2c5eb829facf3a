/**
 * A plain, slow second implementation of the headline figures, written from the definitions in
 * {@code docs/explanation}. It reads the raw files of a run, and may use no other code of Longhaul.
 *
 * <p>Start at {@link dev.longhaul.reference.SummaryCheck}, which compares it with a run's {@code summary.csv}.
 */
package dev.longhaul.reference;
