/** The network that carries real packets. See {@link dev.longhaul.chaos.network.packet.PacketNetwork}. */
package dev.longhaul.chaos.network.packet;
