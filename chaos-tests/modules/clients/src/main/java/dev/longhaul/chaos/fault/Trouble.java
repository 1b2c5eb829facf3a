package dev.longhaul.chaos.fault;

import dev.longhaul.regions.PacketEffects;

/** A link fault: what happens to the links of a {@link Fault.OnLinks}. All times are nanoseconds. */
public sealed interface Trouble {
    /** The kind of a fault that is this; of a cut the commonest, for there it is a matter of the links. */
    FaultKind kind();

    /** Bytes stop, sockets stay. */
    record Cut() implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.CUT_OFF;
        }
    }

    /** Cut for the first half of each period. */
    record Flapping(long period) implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.FLAPPING;
        }
    }

    /**
     * The target's nodes are cut off from all others one by one, {@code step} apart, and healed in another order (FoundationDB's swizzle).
     */
    record Swizzle(long step) implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.SWIZZLE;
        }
    }

    /** Each byte takes longer. */
    record Slow(long delay) implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.SLOW;
        }
    }

    /** From nothing to {@code delay} more in twenty steps. */
    record Growing(long delay, long over) implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.GROWING;
        }
    }

    /** Each chunk takes longer by an amount of its own, uniform from 0 to twice the spread; order is kept. */
    record Jitter(long spread) implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.JITTER;
        }
    }

    /** Slow for the first half of each period. */
    record RouteFlap(long delay, long period) implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.ROUTE_FLAP;
        }
    }

    /**
     * On each link a packet is lost now and then: at moments of a Poisson process, the first within {@code every}. What TCP shows of it is a
     * stream that stands still until the retransmission, here max(200 ms, 1.5 round trips): the least RTO of Linux, and what RFC 6298 comes to
     * on a steady link.
     *
     * @param every mean time between two losses of a link
     * @param again share of the retransmissions that are lost, too: each doubles the wait for the next one. Longhaul itself always passes 0;
     *            for a percentage of packets, use {@link PacketLoss}
     */
    record Loss(long every, double again) implements Trouble {
        public Loss(long every) {
            this(every, 0);
        }

        @Override
        public FaultKind kind() {
            return FaultKind.LOSS;
        }
    }

    /**
     * The links lose this share of their packets in each direction. TCP retransmits a lost packet, and the connection stalls until then. In
     * containers, this fault needs the embedded proxy or packet links.
     *
     * @param share from 0 to below 1; 0.1 means 10%
     */
    record PacketLoss(double share) implements Trouble {
        /** @throws IllegalArgumentException if the share is out of range */
        public PacketLoss {
            if (!(share >= 0 && share < 1)) {
                throw new IllegalArgumentException(
                        "the share of lost packets must be at least 0 and below 1, but is " + share
                                + ". Use 0.1 for 10%.");
            }
        }

        @Override
        public FaultKind kind() {
            return FaultKind.LOSS;
        }
    }

    /**
     * The links lose packets in bursts. This fault needs packet links.
     *
     * @param share of all packets in each direction; 0.1 means 10%
     * @param burst the mean number of packets lost in a row, from 1.1 to 1,000
     */
    record BurstLoss(double share, double burst) implements Trouble {
        /** @throws IllegalArgumentException if a value is out of range */
        public BurstLoss {
            PacketEffects.bursts(burst, new PacketLoss(share).share());
        }

        @Override
        public FaultKind kind() {
            return FaultKind.BURST_LOSS;
        }
    }

    /**
     * The links deliver some packets twice. This fault needs packet links.
     *
     * @param share from 0 to 1
     */
    record Duplicate(double share) implements Trouble {
        /** @throws IllegalArgumentException if a value is out of range */
        public Duplicate {
            PacketEffects.duplicating(share);
        }

        @Override
        public FaultKind kind() {
            return FaultKind.DUPLICATE;
        }
    }

    /**
     * Some packets take twice the link's delay, and at least 1 ms longer. This fault needs packet links.
     *
     * @param share from 0 to 1
     */
    record Reorder(double share) implements Trouble {
        /** @throws IllegalArgumentException if a value is out of range */
        public Reorder {
            PacketEffects.reordering(share);
        }

        @Override
        public FaultKind kind() {
            return FaultKind.REORDER;
        }
    }

    /**
     * The links drop larger packets that must not be fragmented, such as TCP's. This fault needs packet links.
     *
     * @param bytes from 576 to 1,500
     * @param icmp whether the sender gets an ICMP error; without one, the link is an MTU black hole
     */
    record Mtu(int bytes, boolean icmp) implements Trouble {
        /** @throws IllegalArgumentException if a value is out of range */
        public Mtu {
            PacketEffects.limitedTo(bytes, icmp);
        }

        @Override
        public FaultKind kind() {
            return FaultKind.MTU;
        }
    }

    /** @param kilobytes of 1000 bytes a second, for each connection by itself; on packet links, for the whole link */
    record Bandwidth(long kilobytes) implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.BANDWIDTH;
        }
    }

    /** Connections are closed and may be dialled again at once; then again after {@code every}. */
    record Reset(long every) implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.RESET;
        }
    }

    /** Connections are closed and refused. Packet links reject every packet, with a TCP reset or an ICMP error. */
    record Refuse() implements Trouble {
        @Override
        public FaultKind kind() {
            return FaultKind.REFUSE;
        }
    }
}
