package dev.longhaul.node;

import dev.longhaul.raft.RaftServer;
import dev.longhaul.raft.Recovered;
import dev.longhaul.raft.ServerId;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The parts of a node, wired up: all of it but the thread that turns the event loop. */
final class NodeParts implements AutoCloseable {
    private static final int MOST_PEER_CONNECTIONS = 256;

    private final NodeConfig config;
    private final EventLoopGroup network;
    private final Doors doors;
    private final Inbox inbox = new Inbox();
    private final EventFeed feed;
    private final Peers peers;
    private final Remarks remarks;
    private final Newcomer newcomer;
    private final EventLoop loop;
    private final PeerDistances distances;
    private final NonVoterNotice waiting;
    private final Optional<FaultApi> faults;
    private final SnapshotFiles snapshots;

    /** Where a node is reached; nobody is let in before {@link #serve}. */
    record Doors(Acceptor peer, Acceptor rest) {
        /** @throws CannotStart when an address is taken */
        static Doors open(EventLoopGroup network, Address listen, Address rest) {
            Acceptor peer = new Acceptor(network, Key.LISTEN.text(), listen, MOST_PEER_CONNECTIONS);
            return new Doors(peer, new Acceptor(network, Key.REST.text(), rest, RestServer.MAX_CONNECTIONS));
        }

        /** Where the others reach this node: by the name that it was told, at the port that it has. */
        Address dialled(Address listen) {
            return new Address(listen.host(), peer.address().port());
        }

        /**
         * Lets others in.
         *
         * @param client makes what serves one
         */
        void serve(NodeConfig config, Visitors visitors, Supplier<RestConnection> client, Remarks remarks) {
            peer.serve(
                    pipeline -> pipeline.addLast(new LengthFieldBasedFrameDecoder(Frame.MAX_BYTES + 4, 0, 4, 0, 4),
                            new PeerConnection(config, visitors.peers, visitors.probes, visitors.distances,
                                    visitors.mail, remarks)),
                    ChannelOutboundInvoker::close);
            rest.serve(pipeline -> RestServer.initialize(pipeline, client.get()),
                    pipeline -> RestServer.refuse(pipeline, remarks));
        }

        void close() {
            peer.close();
            rest.close();
        }
    }

    /** Who takes what other members say. */
    record Visitors(Peers peers, Probes probes, PeerDistances distances, PeerMail mail) {}

    /**
     * @param hardware whose disk has what is {@code stored}
     * @param onFailure told by whoever turns the loop why it cannot go on
     * @param remarks of what is odd and can be gone on with
     * @throws CannotStart when what was recovered contradicts itself
     */
    NodeParts(NodeConfig config, EventLoopGroup network, Doors doors, FileStorage.Opened stored,
            Hardware hardware, Consumer<String> onFailure, Remarks remarks) {
        this.config = config;
        this.network = network;
        this.doors = doors;
        this.remarks = remarks;
        snapshots = stored.storage().snapshots();
        feed = new EventFeed(remarks.log(config.id()));
        newcomer = new Newcomer(config, stored.recovered(), remarks);
        faults = hardware.faults().map(some -> new FaultApi(some, inbox));
        String rest = doors.rest().address().toString();
        peers = new Peers(config, config.join().isPresent() ? rest + " " + doors.dialled(config.listen()) : rest,
                network.next(), remarks);
        distances = new PeerDistances(network.next(), peers, TimeoutFit.Limit.of(config.options()), remarks);
        waiting = new NonVoterNotice(network.next(), config.dataDir(), inbox, remarks);
        loop = new EventLoop(core(config, stored.recovered()), stored.storage(), inbox, peers, feed,
                config.options().leastElectionTimeout(), config.sessionTimeout(), hardware.clock(), onFailure);
    }

    private static RaftServer core(NodeConfig config, Recovered recovered) {
        try {
            return new RaftServer(config.id(), config.initial(), config.options(), recovered,
                    new SplitMix64(config.seed(), config.id().value()));
        } catch (IllegalArgumentException e) {
            throw FileStorage.corrupt(config.dataDir(), 0, e.getMessage());
        }
    }

    /** Lets others in, and dials them. */
    void serve(long startedAt, BooleanSupplier rehearsed) {
        Probes probes = new Probes(network.next(), peers);
        NodeFacts facts = new NodeFacts(config, doors.rest().address(), doors.peer().address(), NodeFacts.readBootId(),
                startedAt, rehearsed, distances::found);
        OperationAnswers answers = new OperationAnswers(config, peers);
        Submitter submitter = new Submitter(config, inbox, answers, network.next());
        LeaderApi leader = new LeaderApi(config, inbox, peers, network.next());
        RestApi.Status status = sink -> inbox.offer(new Work.Status(
                view -> sink.accept(out -> facts.writeStatus(out, view, snapshots.installed(), peers))));
        KvApi kv = new KvApi(config, inbox, () -> OptionalLong.of(loop.currentTerm()), submitter, answers);
        RestApi api = new RestApi(status, peers, probes,
                new RestApi.Protocol(kv::handle, leader::handle, new SessionApi(submitter, answers)::handle,
                        new MemberApi(config, inbox, peers, leader, submitter)::handle,
                        new BackupApi(inbox, submitter)::handle),
                faults);
        doors.serve(config,
                new Visitors(peers, probes, distances, new RaftMail(config.id(), inbox, peers, newcomer)),
                () -> new RestConnection(api, facts, feed), remarks);
        peers.open();
        distances.open();
        waiting.open();
    }

    ServerId id() {
        return config.id();
    }

    Doors doors() {
        return doors;
    }

    Inbox inbox() {
        return inbox;
    }

    EventLoop loop() {
        return loop;
    }

    /** Closes sockets; the storage is whose it was. */
    @Override
    public void close() {
        waiting.close();
        distances.close();
        peers.close();
        doors.close();
    }
}
