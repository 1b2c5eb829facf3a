package dev.longhaul.node;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Refusal;
import dev.longhaul.raft.Reply;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.ServerView;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** {@code /members}: who belongs to the cluster; {@code POST} adds one, {@code DELETE /members/ID} removes one. */
final class MemberApi {
    /** Refusals that pass by themselves. */
    private static final Set<Refusal> SOON = EnumSet.of(Refusal.LEADER_TOO_NEW, Refusal.CHANGE_UNDER_WAY,
            Refusal.TRANSFER_UNDER_WAY, Refusal.OLD_MEMBER);

    private static final Bytes ANY_KEY = Bytes.ofUtf8("members");

    private final NodeConfig config;
    private final Inbox inbox;
    private final Peers peers;
    private final LeaderApi leader;
    private final Submitter submitter;

    MemberApi(NodeConfig config, Inbox inbox, Peers peers, LeaderApi leader, Submitter submitter) {
        this.config = config;
        this.inbox = inbox;
        this.peers = peers;
        this.leader = leader;
        this.submitter = submitter;
    }

    void handle(RestRequest request, Consumer<FullHttpResponse> sink) {
        boolean one = request.path().size() == 2;
        if (one && request.method().equals("DELETE")) {
            ServerId id = id(request.path().get(1));
            leader.atLeader(request, sink, once -> change(id, Optional.empty(), once));
        } else if (!one && request.method().equals("POST")) {
            ServerId id = id(request.query().getOrDefault("id", ""));
            Configuration.Member wanted = member(request);
            leader.atLeader(request, sink, once -> change(id, Optional.of(wanted), once));
        } else if (!one && request.method().equals("GET") && request.flag("settled")) {
            settled(request, sink);
        } else if (!one && request.method().equals("GET")) {
            inbox.offer(new Work.Status(view -> sink.accept(members(view))));
        } else {
            sink.accept(RestAnswer.methodNotAllowed(request.method(), one ? "DELETE" : "GET, POST"));
        }
    }

    /** Once this node knows all that was committed when it was asked; any key is as good as another to find that out. */
    private void settled(RestRequest request, Consumer<FullHttpResponse> sink) {
        submitter.submit(request, new KeyOperation.Read(ANY_KEY, ReadKind.FOLLOWER), read -> {
            if (!read.status().equals(HttpResponseStatus.OK) && !read.status().equals(HttpResponseStatus.NOT_FOUND)) {
                sink.accept(read);
                return;
            }
            read.release();
            inbox.offer(new Work.Status(view -> sink.accept(
                    view.isSettled() ? members(view) : RestAnswer.tryAgain(Refusal.CHANGE_UNDER_WAY.text()))));
        });
    }

    private FullHttpResponse members(ServerView view) {
        return RestAnswer.json(HttpResponseStatus.OK, out -> write(out, view));
    }

    private static ServerId id(String text) {
        return new ServerId((int) RestRequest.number("id", text, 0, ConfigReader.MAX_ID));
    }

    private static Configuration.Member member(RestRequest request) {
        String address = request.query().getOrDefault("address", "");
        if (Address.parse(address) == null) {
            throw new BadRequest("invalid parameter address=" + address,
                    "use the HOST:PORT at which the other members reach the new node");
        }
        String role = request.query().getOrDefault("role", Configuration.Kind.VOTER.text());
        try {
            return new Configuration.Member(Configuration.Kind.named(role), address);
        } catch (IllegalArgumentException e) {
            throw new BadRequest("invalid parameter role=" + role, "use voter, learner or witness");
        }
    }

    private void write(JsonGenerator out, ServerView view) throws IOException {
        out.writeNumberField("cluster", config.cluster());
        out.writeNumberField("term", view.currentTerm());
        out.writeNumberField("committed", view.commitIndex());
        out.writeArrayFieldStart("members");
        for (Map.Entry<ServerId, Configuration.Member> one : view.configuration().members().entrySet()) {
            out.writeStartObject();
            out.writeNumberField("id", one.getKey().value());
            out.writeStringField("role", one.getValue().kind().text());
            Address address = peers.address(one.getKey(), one.getValue());
            if (address != null) {
                out.writeStringField("address", address.toString());
            }
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private void change(ServerId id, Optional<Configuration.Member> wanted, Consumer<FullHttpResponse> sink) {
        inbox.offer(new Work.ChangeMembership(id, wanted, reply -> sink.accept(response(id, reply))));
    }

    private static FullHttpResponse response(ServerId id, Reply reply) {
        if (reply instanceof Reply.Done done) {
            return RestAnswer.json(HttpResponseStatus.OK, out -> out.writeNumberField("index", done.index()));
        } else if (reply instanceof Reply.Refused refused) {
            boolean soon = SOON.contains(refused.reason());
            return soon
                    ? RestAnswer.tryAgain(refused.reason().text())
                    : RestAnswer.error(HttpResponseStatus.CONFLICT,
                            "cannot change the membership of node " + id + ": " + refused.reason().text(),
                            "check GET /members");
        } else if (reply instanceof Reply.Unknown) {
            return RestAnswer.error(HttpResponseStatus.GATEWAY_TIMEOUT, "leadership was lost during the"
                    + " membership change",
                    "check GET /members, and retry if the change is missing");
        }
        return RestAnswer.tryAgain("no leader");
    }
}
