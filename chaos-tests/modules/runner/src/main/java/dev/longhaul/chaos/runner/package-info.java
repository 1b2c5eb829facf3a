/**
 * Executes a plan, and writes the run directory and its report. Start reading at
 * {@link dev.longhaul.chaos.runner.Experiment}.
 *
 * <p>{@code dev.longhaul.chaos.scheduler} decides which trial runs next, and the {@code Dispatcher} drives it in real
 * time. Each open cluster has a thread: a {@code ClusterWorker} opens the cluster, and a {@code TrialRunner} runs the
 * steps that its {@code ScheduledCluster} gets. The trials themselves are in {@code dev.longhaul.chaos.trial}.
 */
package dev.longhaul.chaos.runner;
