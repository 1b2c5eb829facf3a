/**
 * Executes a plan, and writes the run directory and its report. Start reading at
 * {@link dev.longhaul.chaos.experiment.Experiment}.
 *
 * <p>Each configuration has a {@code TrialQueue}. The {@code Scheduler} opens as many clusters as the
 * {@code ClusterLimit} permits, and the {@code TimeBudget} gives each one an {@code Allowance}. A {@code ClusterWorker}
 * opens the cluster, and a {@code TrialRunner} runs trials from the queue on it. The trials themselves are in
 * {@code dev.longhaul.chaos.scenario}.
 */
package dev.longhaul.chaos.experiment;
