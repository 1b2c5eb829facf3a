/** Clusters in virtual time. Start at {@link dev.longhaul.chaos.cluster.simulated.SimulatedCluster}. */
package dev.longhaul.chaos.cluster.simulated;
