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
    static final long MAX_BYTES_IN_FLIGHT = 96L << 20;
    /** The memory that a packet in flight takes beyond its own bytes. */
    private static final int PACKET_OVERHEAD = 160;

    private final Consumer<Packet> device;
    private final Map<Long, PacketLink> links = new HashMap<>();
    private final PriorityQueue<InFlight> inFlight = new PriorityQueue<>();
    private final RouterErrors errors = new RouterErrors();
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

    RouterErrors errors() {
        return errors;
    }

    /** See {@link RouterClient#clear}. */
    void clear(long seed, long now) {
        errors.watch(0, now);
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
                    // An arrival in the past would count as the router's own error.
                    long arrival = now + Math.max(0, held.arrival() - earlier - now);
                    inFlight.add(new InFlight(held.packet(), link, arrival, held.order()));
                }
            }
        }
    }

    Map<Long, PacketLink> links() {
        return Collections.unmodifiableMap(links);
    }

    /** See {@link LinkProfile#needsWirePackets}. */
    boolean needsWirePackets() {
        for (PacketLink link : links.values()) {
            if (link.profile().needsWirePackets()) {
                return true;
            }
        }
        return false;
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
        errors.received(now);
        if (link == null || !admits(link, packet)) {
            ErrorPackets.rejection(packet).ifPresent(device);
            return;
        }
        LinkProfile profile = link.profile();
        if (profile.mtu() > 0 && packet.size() > profile.mtu() && !packet.mayBeFragmented()) {
            ErrorPackets.tooLarge(packet, profile.mtu()).filter(error -> profile.reportsMtu()).ifPresent(device);
        } else if (bytesInFlight >= MAX_BYTES_IN_FLIGHT) {
            errors.dropped(1);
        } else if (!link.losesNext() && !link.isQueueFull(now)) {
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

    /**
     * Delivers one packet and returns 0, if one is due. Otherwise, returns the time until the next packet is due, or
     * {@link Long#MAX_VALUE}.
     */
    long deliverNext(long now) {
        long wait = inFlight.isEmpty() ? Long.MAX_VALUE : inFlight.peek().arrival() - now;
        if (wait > 0) {
            return wait;
        }
        InFlight held = inFlight.remove();
        release(held);
        errors.handled(held.arrival(), now);
        held.link().countDelivered(held.packet());
        device.accept(held.packet());
        return 0;
    }

    private void release(InFlight held) {
        bytesInFlight -= held.packet().size() + PACKET_OVERHEAD;
    }
}
