/**
 * Lists the trials of a run and their order, without any I/O.
 *
 * <p>Start at {@link dev.longhaul.chaos.plan.Plan}.
 */
package dev.longhaul.chaos.plan;
