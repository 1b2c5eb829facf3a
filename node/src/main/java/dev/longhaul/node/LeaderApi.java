package dev.longhaul.node;

import dev.longhaul.raft.Refusal;
import dev.longhaul.raft.Reply;
import dev.longhaul.raft.ServerId;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** {@code POST /leader}: somebody else is to lead. */
final class LeaderApi {
    /** Of an answer that says who leads next, in longest election timeouts: more than one, should that be lost too. */
    private static final int PATIENCE_TIMEOUTS = 10;

    private final NodeConfig config;
    private final Inbox inbox;
    private final Peers peers;
    private final EventLoop network;

    LeaderApi(NodeConfig config, Inbox inbox, Peers peers, EventLoop network) {
        this.config = config;
        this.inbox = inbox;
        this.peers = peers;
        this.network = network;
    }

    void handle(RestRequest request, Consumer<FullHttpResponse> sink) {
        if (!request.method().equals("POST")) {
            sink.accept(RestAnswer.methodNotAllowed(request.method(), "POST"));
            return;
        }
        Optional<ServerId> target = request.query().containsKey("to")
                ? Optional.of(new ServerId((int) request.number("to", 0, 0, Integer.MAX_VALUE)))
                : Optional.empty();
        atLeader(request, sink, once -> transfer(target, once));
    }

    /** Does this if this node leads, else says who does; {@code sink} hears of it in bounded time whatever comes. */
    void atLeader(RestRequest request, Consumer<FullHttpResponse> sink, Consumer<Consumer<FullHttpResponse>> action) {
        AtomicBoolean answered = new AtomicBoolean();
        Consumer<FullHttpResponse> once = response -> {
            if (answered.compareAndSet(false, true)) {
                sink.accept(response);
            }
        };
        inbox.offer(new Work.Status(view -> {
            if (view.leader().equals(Optional.of(config.id()))) {
                action.accept(once);
            } else {
                once.accept(another(request, view.leader()));
            }
        }));
        network.schedule(() -> once.accept(RestAnswer.error(HttpResponseStatus.GATEWAY_TIMEOUT,
                "the request has not completed yet",
                "check GET /status and GET /members for the result")),
                PATIENCE_TIMEOUTS * config.options().electionTimeoutMax(),
                TimeUnit.NANOSECONDS);
    }

    private void transfer(Optional<ServerId> target, Consumer<FullHttpResponse> sink) {
        inbox.offer(new Work.TransferLeadership(target, reply -> {
            if (reply instanceof Reply.NotLeader other && other.leader().isPresent()) {
                sink.accept(RestAnswer.json(HttpResponseStatus.OK,
                        out -> out.writeNumberField("leader", other.leader().get().value())));
            } else if (reply instanceof Reply.Refused refused) {
                sink.accept(RestAnswer.error(HttpResponseStatus.CONFLICT, refused.reason().text(),
                        refused.reason() == Refusal.NO_SUCH_TARGET
                                ? "choose a running member from " + peers.traffic().keySet()
                                : "check GET /status, then retry"));
            } else {
                sink.accept(RestAnswer.tryAgain("no leader"));
            }
        }));
    }

    private FullHttpResponse another(RestRequest request, Optional<ServerId> leader) {
        String address = leader.map(peers::restAddress).orElse(null);
        if (address == null) {
            return RestAnswer.tryAgain("no leader");
        }
        FullHttpResponse response = RestAnswer.error(HttpResponseStatus.TEMPORARY_REDIRECT,
                "node " + leader.get() + " is the leader", "send the request to the leader");
        response.headers().set(HttpHeaderNames.LOCATION, "http://" + address + request.target());
        return response;
    }
}
