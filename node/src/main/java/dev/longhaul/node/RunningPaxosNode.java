package dev.longhaul.node;

import dev.longhaul.paxos.Envelope;
import dev.longhaul.paxos.Options;
import dev.longhaul.paxos.PaxosServer;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A running node of Paxos: storage, core and loop on one thread, all sockets on another. */
final class RunningPaxosNode implements StartedNode {
    private static final long STOP_PATIENCE_MS = 5000;

    private final EventLoopGroup network = SocketThreads.group("network");
    private final Inbox inbox = new Inbox();
    private final PaxosStorage storage;
    private final NodeParts.Doors doors;
    private final Peers peers;
    private final PeerDistances distances;
    private final Thread loop;

    /** See {@link StartedNode#start}. */
    RunningPaxosNode(NodeConfig config, Consumer<String> onFailure, Remarks remarks) throws IOException {
        long startedAt = System.nanoTime();
        Hardware hardware = Hardware.of(config);
        SplitMix64 random = new SplitMix64(config.seed(), config.id().value());
        // a seed may be given twice, a birth may not
        storage = PaxosStorage.open(config, hardware.disk(), new SplitMix64(System.nanoTime(), config.id().value()));
        try {
            doors = NodeParts.Doors.open(network, config.listen(), config.rest());
        } catch (RuntimeException e) {
            network.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            storage.close();
            throw e;
        }
        EventFeed feed = new EventFeed();
        peers = new Peers(config, doors.rest().address().toString(), network.next(), remarks);
        distances = new PeerDistances(network.next(), peers, TimeoutFit.Limit.NONE, remarks);
        PaxosServer core = new PaxosServer(config.id(), new TreeSet<>(config.peers().keySet()),
                new Options(config.paxos().orElseThrow(), PaxosLoop.ASSUMED_ROUND_TRIP), new PaxosMachine(),
                storage.recovered(), random);
        loop = new Thread(new PaxosLoop(config, core, storage, inbox, peers, feed,
                () -> distances.found().roundTrips(), hardware.clock(), remarks, onFailure), "paxos");
        loop.start();
        serve(config, new NodeFacts(config, doors.rest().address(), doors.peer().address(), NodeFacts.readBootId(),
                startedAt, () -> true, distances::found), feed,
                hardware.faults().map(some -> new FaultApi(some, inbox)), remarks);
    }

    private void serve(NodeConfig config, NodeFacts facts, EventFeed feed, Optional<FaultApi> faults,
            Remarks remarks) {
        Probes probes = new Probes(network.next(), peers);
        OperationAnswers answers = new OperationAnswers(config, peers);
        Submitter submitter = new Submitter(config, inbox, answers, network.next());
        RestApi.Status status = sink -> inbox.offer(
                new Work.PaxosStatus(view -> sink.accept(out -> facts.writeStatus(out, view, peers))));
        RestApi api = new RestApi(status, peers, probes,
                new RestApi.Protocol(new KvApi(config, inbox, OptionalLong::empty, submitter, answers)::handle,
                        RestApi.Handler.absent("leadership transfer"), RestApi.Handler.absent("sessions"),
                        RestApi.Handler.absent("membership changes"),
                        RestApi.Handler.absent("backups or compaction on request")),
                faults);
        doors.serve(config, new NodeParts.Visitors(peers, probes, distances, (from, frame) -> {
            if (!(frame instanceof Frame.Paxos paxos)) {
                throw new BadFrame("not of Paxos");
            }
            inbox.offer(new Work.ReceivedPaxos(new Envelope(from, config.id(), paxos.cluster(), paxos.message())));
        }), () -> new RestConnection(api, facts, feed), remarks);
        peers.open();
        distances.open();
    }

    @Override
    public Address restAddress() {
        return doors.rest().address();
    }

    @Override
    public Address peerAddress() {
        return doors.peer().address();
    }

    @Override
    public void close() throws IOException {
        inbox.offer(new Work.Stop());
        try {
            loop.join(STOP_PATIENCE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        distances.close();
        peers.close();
        doors.close();
        network.shutdownGracefully(0, STOP_PATIENCE_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly(STOP_PATIENCE_MS);
        storage.close();
    }
}
