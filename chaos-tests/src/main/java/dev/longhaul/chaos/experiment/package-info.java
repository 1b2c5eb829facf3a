/**
 * Executes a plan, and writes the run directory and its report. Start reading at
 * {@link dev.longhaul.chaos.experiment.Experiment}.
 *
 * <p>Each configuration has a {@code TrialQueue}. The {@code Scheduler} opens as many clusters as the
 * {@code ClusterLimit} permits, and the {@code TimeBudget} gives each one an {@code Allowance}. A {@code ClusterWorker}
 * opens the cluster, and a {@code TrialRunner} runs trials from the queue on it. The trials themselves are in
 * {@code dev.longhaul.chaos.scenario}.
 *
 * <p>{@code ExtraClusters} raises the limit while the CPUs have room, and {@code HostTurns} pauses clusters when they
 * have none. Write latency needs an idle host. When {@code LatencyTiming} makes it due, one cluster warms up, reserves
 * the host and waits for the running trials. No cluster opens and no pre-started process warms up during the
 * measurement. Clusters whose leaders are not yet measured use the same reservation, and then all resume.
 */
package dev.longhaul.chaos.experiment;
