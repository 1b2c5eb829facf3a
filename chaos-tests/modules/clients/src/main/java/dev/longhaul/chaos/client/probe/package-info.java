/**
 * The probes that measure downtime, and the read-back that finds lost writes.
 *
 * <p>Start at {@link dev.longhaul.chaos.client.probe.Probes}.
 */
package dev.longhaul.chaos.client.probe;
