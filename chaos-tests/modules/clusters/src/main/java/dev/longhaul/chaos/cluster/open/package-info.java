/**
 * Opens the backend that {@code -Dcluster} names, so that the cluster interfaces need not know the runtimes.
 *
 * <p>Start at {@link dev.longhaul.chaos.cluster.open.BackendFactory}.
 */
package dev.longhaul.chaos.cluster.open;
