/**
 * Where real nodes run: as local processes or in containers. Start at
 * {@link dev.longhaul.chaos.cluster.runtime.NodeRuntime}, which runs the nodes of one cluster. A
 * {@link dev.longhaul.chaos.cluster.runtime.RuntimeProvider} creates the runtimes of a run, and
 * {@link dev.longhaul.chaos.cluster.runtime.NodeRuntimes} maps the values of {@code -Dcluster} to providers.
 */
package dev.longhaul.chaos.cluster.runtime;
