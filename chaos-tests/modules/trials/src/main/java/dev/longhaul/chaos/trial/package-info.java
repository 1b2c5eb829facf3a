/**
 * Each kind of trial. A trial uses only the cluster interface, and no clock or thread of its own, so it runs alike on
 * real and simulated clusters.
 *
 * <p>Start at {@link dev.longhaul.chaos.trial.TrialTypes}.
 */
package dev.longhaul.chaos.trial;
