package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.NodeRest;

/**
 * The resources of a run that a {@link RuntimeProvider} may use. The backend owns and closes them.
 *
 * @param label must mark all processes and containers of the run, so that the janitor finds them
 * @param janitor cleans up when the harness exits, even after {@code kill -9}
 * @param rest a client for the built-in node's API
 */
public record RunContext(String label, RunFolder folder, Janitor janitor, NodeRest rest) {}
