package dev.longhaul.node;

import dev.longhaul.raft.ServerId;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.concurrent.TimeUnit;

/** The receiving end of one stream of a peer. Nothing is ever sent on it; whoever sends anything but sound frames is cut off. */
final class PeerConnection extends SimpleChannelInboundHandler<ByteBuf> {
    private static final long HELLO_TIMEOUT_S = 60;

    private final NodeConfig config;
    private final Peers peers;
    private final Probes probes;
    private final PeerDistances distances;
    private final PeerMail mail;
    private final Remarks remarks;
    private ServerId from;

    PeerConnection(NodeConfig config, Peers peers, Probes probes, PeerDistances distances, PeerMail mail,
            Remarks remarks) {
        this.config = config;
        this.peers = peers;
        this.probes = probes;
        this.distances = distances;
        this.mail = mail;
        this.remarks = remarks;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.executor().schedule(() -> {
            if (from == null) {
                context.close();
            }
        }, HELLO_TIMEOUT_S, TimeUnit.SECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
        Frame frame = FrameCodec.read(bytes);
        if (from == null) {
            introduce(frame);
        } else {
            take(frame);
        }
    }

    private void introduce(Frame frame) {
        if (frame instanceof Frame.Hello other && other.cluster() == config.clusterOfOtherProtocol()) {
            remarks.say("node " + other.from() + " tried to connect, but uses a different --protocol. All nodes"
                    + " must use the same protocol."
                    + " Restart that node with --protocol " + (config.isPaxos() ? "paxos" : "raft"));
        } else if (frame instanceof Frame.Hello other && other.cluster() != config.cluster()) {
            remarks.say("node " + other.from() + " tried to connect, but was started with a different member"
                    + " list. All nodes must have the"
                    + " same IDs in --peers, --learners and --witnesses. Restart every node with the same list.");
        }
        if (!(frame instanceof Frame.Hello hello) || hello.cluster() != config.cluster()
                || !hello.to().equals(config.id())
                || hello.from().value() > ConfigReader.MAX_ID) {
            throw new BadFrame("the sender is not a member of this cluster");
        }
        from = hello.from();
        peers.introduced(from, hello.rest());
        if (hello.stream() == Frame.Stream.NOW) {
            // it may be another program than before
            peers.speaks(from, Greeting.FIRST);
            distances.greet(from);
            mail.connected(from);
        }
    }

    private void take(Frame frame) {
        if (frame instanceof Frame.ProbeRequest probe) {
            if (Greeting.is(probe.number())) {
                peers.speaks(from, Greeting.version(probe.number()));
            }
            peers.send(from, new Frame.ProbeReply(probe.number()));
        } else if (frame instanceof Frame.ProbeReply probe) {
            if (Greeting.is(probe.number())) {
                distances.echoed(from, probe.number(), System.nanoTime());
            } else {
                probes.answered(from, probe.number(), System.nanoTime());
            }
        } else if (frame instanceof Frame.Hello) {
            throw new BadFrame("a second hello");
        } else {
            mail.take(from, frame);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (from != null) {
            peers.silent(from);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
