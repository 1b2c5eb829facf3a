/**
 * The parts that node runtimes share: a node's process, the layout of a cluster, ports, signals and cleanup. Start at
 * {@link dev.longhaul.chaos.cluster.place.NodeProcess}. The runtimes are in {@code dev.longhaul.chaos.runtime}; the
 * deprecated types in this package delegate to them.
 */
package dev.longhaul.chaos.cluster.place;
