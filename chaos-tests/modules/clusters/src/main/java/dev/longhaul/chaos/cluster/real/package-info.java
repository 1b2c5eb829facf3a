/** Clusters in real time: their links, nodes, faults and what they measure. Start reading at {@link dev.longhaul.chaos.cluster.real.RealCluster}. */
package dev.longhaul.chaos.cluster.real;
