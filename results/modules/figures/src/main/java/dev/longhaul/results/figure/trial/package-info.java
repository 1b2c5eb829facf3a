/**
 * Measures one trial: time to leader, split-brain, availability and steady state.
 *
 * <p>Start at {@link dev.longhaul.results.figure.trial.TrialMeasures}.
 */
package dev.longhaul.results.figure.trial;
