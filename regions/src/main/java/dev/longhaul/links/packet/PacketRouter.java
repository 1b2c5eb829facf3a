package dev.longhaul.links.packet;

import dev.longhaul.links.packet.LinkProfile.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Holds each packet back as its link's {@link LinkProfile} says, and then returns it to the device unchanged. A link is
 * identified by its {@link Packet#addresses()}, and a packet without a link is rejected. The router has no clock and no
 * thread: {@link Main} drives it. Times are nanoseconds.
 */
final class PacketRouter {
    /** Further packets are dropped while this much is in flight on all links together. */
    private static final long MAX_BYTES_IN_FLIGHT = 96L << 20;
    /** The memory that a packet in flight takes beyond its own bytes. */
    private static final int PACKET_OVERHEAD = 160;
    /** Deliveries pause after this many packets, so that the device's queue is read before it overflows. */
    private static final int BATCH = 64;

    private final Consumer<Packet> device;
    private final Map<Long, PacketLink> links = new HashMap<>();
    private final PriorityQueue<InFlight> inFlight = new PriorityQueue<>();
    private SplittableRandom random = new SplittableRandom(0);
    private long order;
    private long bytesInFlight;

    private record InFlight(Packet packet, PacketLink link, long arrival, long order) implements Comparable<InFlight> {
        @Override
        public int compareTo(InFlight other) {
            return arrival == other.arrival ? Long.compare(order, other.order) : Long.signum(arrival - other.arrival);
        }
    }

    PacketRouter(Consumer<Packet> device) {
        this.device = device;
    }

    /** Resets all connections and removes all links. New links draw their random numbers from the seed. */
    void clear(long seed) {
        links.values().forEach(link -> link.dialed().resetAll(device));
        links.clear();
        inFlight.clear();
        bytesInFlight = 0;
        random = new SplittableRandom(seed);
    }

    /** Creates or changes a link. */
    void set(long addresses, LinkProfile profile, long now) {
        PacketLink link = links.computeIfAbsent(addresses, key -> new PacketLink(key, random.split(), now));
        long earlier = link.change(profile, now);
        if (profile.action() == Action.REJECT) {
            link.dialed().resetAll(device);
        }
        if (earlier > 0 || profile.action() == Action.DROP) {
            List<InFlight> affected = new ArrayList<>();
            inFlight.removeIf(held -> held.link() == link && affected.add(held));
            for (InFlight held : affected) {
                if (profile.action() == Action.DROP) {
                    release(held);
                } else {
                    inFlight.add(new InFlight(held.packet(), link, held.arrival() - earlier, held.order()));
                }
            }
        }
    }

    Map<Long, PacketLink> links() {
        return Collections.unmodifiableMap(links);
    }

    /** Takes a packet from the device. The packet's buffer may be reused afterwards. */
    void receive(Packet packet, long now) {
        if (!packet.isValid()) {
            return;
        }
        PacketLink link = links.get(packet.addresses());
        if (link != null && link.profile().action() == Action.DROP) {
            return;
        }
        if (link == null || !admits(link, packet)) {
            ErrorPackets.rejection(packet).ifPresent(device);
            return;
        }
        LinkProfile profile = link.profile();
        if (profile.mtu() > 0 && packet.size() > profile.mtu() && !packet.mayBeFragmented()) {
            ErrorPackets.tooLarge(packet, profile.mtu()).filter(error -> profile.reportsMtu()).ifPresent(device);
        } else if (!link.losesNext() && !link.isQueueFull(now) && bytesInFlight < MAX_BYTES_IN_FLIGHT) {
            Packet copy = packet.copy();
            for (int copies = link.duplicatesNext() ? 2 : 1; copies > 0; copies--) {
                inFlight.add(new InFlight(copy, link, link.send(copy.size(), now), order++));
                bytesInFlight += copy.size() + PACKET_OVERHEAD;
            }
        }
    }

    private boolean admits(PacketLink link, Packet packet) {
        boolean refusing = link.profile().action() == Action.REJECT;
        if (!packet.isTcp()) {
            return !refusing;
        }
        PacketLink reverse = links.get(Long.rotateLeft(packet.addresses(), 32));
        return (reverse == null || reverse.dialed().admitFromAcceptor(packet))
                && link.dialed().admitFromDialer(packet, refusing);
    }

    /** Delivers the packets that are due, and returns the time until the next one is, or {@link Long#MAX_VALUE}. */
    long deliver(long now) {
        for (int delivered = 0; !inFlight.isEmpty(); delivered++) {
            long wait = inFlight.peek().arrival() - now;
            if (wait > 0 || delivered == BATCH) {
                return Math.max(0, wait);
            }
            InFlight held = inFlight.remove();
            release(held);
            held.link().countDelivered(held.packet());
            device.accept(held.packet());
        }
        return Long.MAX_VALUE;
    }

    private void release(InFlight held) {
        bytesInFlight -= held.packet().size() + PACKET_OVERHEAD;
    }
}
