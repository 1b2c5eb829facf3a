/**
 * Other people's systems in the nodes' place, each told by a YAML descriptor: how its processes are started, set up, read and asked. Files in
 * {@code chaos-tests/systems}; their keys are explained in {@code docs/reference/descriptor.md}.
 *
 * <p>What is asked of a node goes through a {@link dev.longhaul.chaos.system.Protocol}: one folder for each.
 *
 * <p>No vendor's name stands in this code, and nothing here starts a container: that is {@code dev.longhaul.chaos.engine}'s. Start reading at
 * {@link dev.longhaul.chaos.system.SystemDescriptor}, then {@link dev.longhaul.chaos.system.SystemReader}.
 */
package dev.longhaul.chaos.system;
