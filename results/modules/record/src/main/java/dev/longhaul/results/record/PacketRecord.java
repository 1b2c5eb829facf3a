package dev.longhaul.results.record;

/**
 * What the links between two sites do to single packets, in both directions. A value of 0 means no such effect.
 *
 * @param lossBurst the mean number of packets lost in a row
 * @param duplication a share of the packets
 * @param reordering a share of the packets
 * @param mtu in bytes
 * @param icmp whether the sender of a packet above the MTU gets an ICMP error
 */
public record PacketRecord(String from, String to, double lossBurst, double duplication, double reordering, int mtu,
        boolean icmp) {}
