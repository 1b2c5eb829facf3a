package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.Options;
import java.util.Optional;

/**
 * What a simulated cluster is made of.
 *
 * @param nodes voting members, 1 to 101
 * @param clients sites of clients
 * @param options of the core of every node that runs Raft
 * @param disk of every node
 * @param links of all links between nodes
 * @param start nanoseconds from the start of a node's process to its first answer
 * @param behaviour of every node that runs Raft
 * @param paxos every node runs Paxos, with these options; empty: they run Raft
 */
public record Setup(int nodes, int clients, Options options, DiskModel disk, LinkMode links, long start,
        Behaviour behaviour, Optional<dev.longhaul.paxos.Options> paxos) {
    /** Nodes, and clients. */
    public static final int MOST = 101;
    private static final Options NO_RAFT = new Options(2, 2, 1, false, false, false, 1, 1);

    /** One whose nodes run Raft. */
    public Setup(int nodes, int clients, Options options, DiskModel disk, LinkMode links, long start,
            Behaviour behaviour) {
        this(nodes, clients, options, disk, links, start, behaviour, Optional.empty());
    }

    /** One whose nodes do nothing else. */
    public Setup(int nodes, int clients, Options options, DiskModel disk, LinkMode links, long start) {
        this(nodes, clients, options, disk, links, start, Behaviour.PLAIN);
    }

    /** One whose nodes run Paxos. */
    public static Setup ofPaxos(int nodes, int clients, dev.longhaul.paxos.Options options, DiskModel disk,
            LinkMode links, long start) {
        return new Setup(nodes, clients, NO_RAFT, disk, links, start, Behaviour.PLAIN, Optional.of(options));
    }

    public Setup {
        if (nodes < 1 || nodes > MOST || clients < 0 || clients > MOST) {
            throw new IllegalArgumentException("a simulation needs 1 to " + MOST + " nodes and at most " + MOST
                    + " clients, not " + nodes + " nodes and " + clients + " clients");
        }
        if (start < 0) {
            throw new IllegalArgumentException("the start time of a node must be 0 ns or more, not " + start);
        }
    }
}
