/**
 * {@link dev.longhaul.chaos.cluster.factory.BackendFactory} implements the released factory methods of
 * {@code Backend}, so that the cluster interfaces need not know the runtimes.
 */
package dev.longhaul.chaos.cluster.factory;
