/**
 * The network between the nodes of a real cluster. Start reading at {@link dev.longhaul.chaos.cluster.network.Network}.
 * Each implementation has its own subpackage.
 */
package dev.longhaul.chaos.cluster.network;
