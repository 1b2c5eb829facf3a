/**
 * The router that delays, drops and rejects IPv4 packets between containers. Start reading at
 * {@link dev.longhaul.links.packet.PacketRouter}.
 */
package dev.longhaul.links.packet;
