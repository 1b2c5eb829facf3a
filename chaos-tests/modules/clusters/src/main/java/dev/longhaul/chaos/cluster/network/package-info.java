/**
 * The network between the nodes of a real cluster. Start reading at {@link dev.longhaul.chaos.cluster.network.Network}.
 */
package dev.longhaul.chaos.cluster.network;
