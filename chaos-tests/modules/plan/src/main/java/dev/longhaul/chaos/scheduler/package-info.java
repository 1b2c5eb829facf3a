/**
 * Decides which trial runs next. It has no clock, thread or cluster.
 *
 * <p>Start at {@link dev.longhaul.chaos.scheduler.Agenda}, which says which trials a configuration still wants, given
 * its results so far. The {@link dev.longhaul.chaos.scheduler.Scheduler} says which of them run now, and on how many
 * clusters. The runner drives it in real time, and {@link dev.longhaul.chaos.scheduler.VirtualRun} on a virtual clock,
 * which gives the {@link dev.longhaul.chaos.scheduler.Estimate}.
 */
package dev.longhaul.chaos.scheduler;
