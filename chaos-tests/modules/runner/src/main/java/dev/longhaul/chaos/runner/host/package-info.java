/**
 * Checks that the host can carry a run, and watches its load.
 *
 * <p>Start at {@link dev.longhaul.chaos.runner.host.HostMonitor}.
 */
package dev.longhaul.chaos.runner.host;
