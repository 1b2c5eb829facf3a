/**
 * What a run stores so that its report can name a cure without the descriptor or the study file: the product's settings
 * for each cause, and each candidate's entry in the study. Start with
 * {@link dev.longhaul.results.record.cure.CureRecord}.
 */
package dev.longhaul.results.record.cure;
