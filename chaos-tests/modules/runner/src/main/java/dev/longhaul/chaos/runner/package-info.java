/**
 * Executes a plan, and writes the run directory and its report. Start reading at
 * {@link dev.longhaul.chaos.runner.Experiment}.
 *
 * <p>{@link dev.longhaul.chaos.plan.Phase} lists the plan's blocks before the first cluster starts. The
 * {@code PlanRunner} hands them to a fixed pool of workers. A {@code ClusterWorker} opens a block's cluster, and a
 * {@code TrialRunner} runs the trials that the {@code TrialChooser} takes from the configuration's {@code Backlog}. The
 * trials themselves are in {@code dev.longhaul.chaos.trial}.
 *
 * <p>Write latency, the load search and the repeats of discarded trials need an idle host. Their cluster's
 * {@code Slot} makes the other clusters wait between two trials.
 */
package dev.longhaul.chaos.runner;
