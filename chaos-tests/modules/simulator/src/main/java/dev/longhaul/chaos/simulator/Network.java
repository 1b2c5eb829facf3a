package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.ServerId;
import dev.longhaul.regions.LinkId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * All links of a simulation. Between two nodes there are two streams each way, as the real nodes have them, so that heartbeats never wait
 * behind bulk; or datagrams.
 */
final class Network {
    /** Appends with at most this many bytes go with the heartbeats, as at the real node. */
    private static final int SMALL = 4 << 10;

    private final Simulation simulation;
    private final int nodes;
    private final SimLink[] now;
    private final SimLink[] bulk;
    private final Datagrams[] datagrams;
    private final long[] messages;
    private final long[] bytes;
    private final List<ClientLine> clients = new ArrayList<>();
    private LinkMode mode;

    Network(Simulation simulation, Function<String, RandomGenerator> random) {
        this.simulation = simulation;
        this.nodes = simulation.setup().nodes();
        this.mode = simulation.setup().links();
        now = new SimLink[nodes * nodes];
        bulk = new SimLink[nodes * nodes];
        datagrams = new Datagrams[nodes * nodes];
        messages = new long[nodes * nodes];
        bytes = new long[nodes * nodes];
        for (int from = 0; from < nodes; from++) {
            for (int to = 0; to < nodes; to++) {
                if (from != to) {
                    open(from, to, random.apply("link n" + from + "-n" + to));
                }
            }
        }
        for (int client = 0; client < simulation.setup().clients(); client++) {
            clients.add(new ClientLine(simulation, client, random.apply("links of c" + client)));
        }
    }

    private void open(int from, int to, RandomGenerator random) {
        int at = from * nodes + to;
        Host receiver = simulation.hosts().get(to);
        now[at] = new SimLink(simulation, simulation.heap(), random, receiver);
        bulk[at] = new SimLink(simulation, simulation.heap(), random, receiver);
        datagrams[at] = new Datagrams(simulation, random, receiver);
    }

    void mode(LinkMode next) {
        mode = next;
    }

    ClientLine client(int client) {
        return clients.get(client);
    }

    void send(Envelope envelope) {
        send(envelope.from(), envelope.to(), envelope, FrameSize.of(envelope.message()), small(envelope.message()));
    }

    void send(dev.longhaul.paxos.Envelope envelope) {
        long size = PaxosFrameSize.of(envelope.message());
        send(envelope.from(), envelope.to(), envelope, size, size <= SMALL);
    }

    private void send(ServerId from, ServerId to, Object envelope, long size, boolean small) {
        int at = from.value() * nodes + to.value();
        messages[at]++;
        bytes[at] += size;
        if (mode.datagrams()) {
            datagrams[at].send(envelope, mode, now[at]);
        } else {
            (small ? now : bulk)[at].send(envelope);
        }
    }

    /** Whether messages may get lost, or overtake each other. */
    boolean loses() {
        return mode.datagrams();
    }

    /** The link on which heartbeats go; null from a node to itself. */
    SimLink direct(int from, int to) {
        return now[from * nodes + to];
    }

    /** So many messages of this size have gone by. */
    void repeated(int from, int to, long times, long size) {
        messages[from * nodes + to] += times;
        bytes[from * nodes + to] += times * size;
    }

    private static boolean small(Message message) {
        if (!(message instanceof Message.AppendEntries append) || append.entries().isEmpty()) {
            // the parts of a snapshot keep their order
            return !(message instanceof Message.InstallSnapshot);
        }
        return FrameSize.of(append.entries()) <= SMALL;
    }

    /** Messages sent from a node to another since the start. */
    long messages(int from, int to) {
        return messages[from * nodes + to];
    }

    long bytes(int from, int to) {
        return bytes[from * nodes + to];
    }

    void delay(LinkId link, long nanos, long jitter) {
        streams(link).forEach(stream -> stream.delay(nanos, jitter));
    }

    void cut(LinkId link, boolean cut) {
        streams(link).forEach(stream -> stream.cut(cut));
    }

    /** Of a client's link both ways: requests and answers go over one connection. */
    void refuse(LinkId link, boolean refused) {
        if (link.betweenNodes()) {
            streams(link).forEach(stream -> stream.refuse(refused));
        } else {
            LinkId there = link.to().isNode() ? link : link.reversed();
            clients.get(there.from().index()).refuse(there.to().index(), refused);
        }
    }

    void rate(LinkId link, long bytes) {
        streams(link).forEach(stream -> stream.rate(bytes));
    }

    void loss(LinkId link, double share, double returnShare, long roundTrip) {
        int connections = link.betweenNodes() ? 1 : SimTransport.MOST;
        streams(link).forEach(stream -> stream.loss(share, returnShare, roundTrip, connections));
        streams(link.reversed()).forEach(stream -> stream.loss(returnShare, share, roundTrip, connections));
    }

    /** Returns both streams of a link between nodes, or the one stream of a client's link. */
    private List<SimLink> streams(LinkId link) {
        int from = link.from().index();
        int to = link.to().index();
        if (link.betweenNodes()) {
            return List.of(now[from * nodes + to], bulk[from * nodes + to]);
        }
        return List.of(link.from().isNode() ? clients.get(to).from(from) : clients.get(from).to(to));
    }

    void crashed(int node) {
        clients.forEach(client -> client.crashed(node));
    }
}
