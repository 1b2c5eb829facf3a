package dev.longhaul.node;

import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.ServerId;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Optional;

/** What operations came to, as HTTP. */
final class OperationAnswers {
    private static final HttpResponseStatus CONFLICT = HttpResponseStatus.CONFLICT;

    private final NodeConfig config;
    private final Peers peers;

    OperationAnswers(NodeConfig config, Peers peers) {
        this.config = config;
        this.peers = peers;
    }

    /** Says of an answer how it was read. */
    static FullHttpResponse read(FullHttpResponse response, String how) {
        response.headers().set("Longhaul-Read", how);
        return response;
    }

    FullHttpResponse response(RestRequest request, KeyOperation operation, Outcome answer) {
        if (answer instanceof Outcome.Completed completed) {
            return operation instanceof KeyOperation.Read
                    ? read(response(Optional.empty(), completed.result()), ReadKind.LOG.text())
                    : response(Optional.of(completed.index()), completed.result());
        } else if (answer instanceof Outcome.Read read) {
            return read(response(Optional.empty(), read.result()), read.kind().text());
        } else if (answer instanceof Outcome.Current read) {
            return read(response(Optional.empty(), read.result()), "majority");
        } else if (answer instanceof Outcome.Abstains) {
            return RestAnswer.error(HttpResponseStatus.SERVICE_UNAVAILABLE, "this node is not participating"
                    + " in the cluster",
                    "the request was not applied; use another node, and see waits_for in GET /status for the"
                            + " reason");
        } else if (answer instanceof Outcome.NoSessions) {
            return RestAnswer.error(HttpResponseStatus.NOT_IMPLEMENTED,
                    "sessions are not supported with --protocol paxos",
                    "the request was not applied; omit the Longhaul-Once header");
        } else if (answer instanceof Outcome.NotLeader notLeader) {
            return notLeader(request, notLeader.leader());
        } else if (answer instanceof Outcome.Unknown unknown) {
            return RestAnswer.error(HttpResponseStatus.GATEWAY_TIMEOUT, "unknown outcome: " + unknown.reason().text(),
                    operation instanceof KeyOperation.Read
                            ? "retry the read"
                            : "the write may still take effect; read the key before you retry");
        } else if (answer instanceof Outcome.Busy) {
            return RestAnswer.tryAgain("too busy");
        } else if (answer instanceof Outcome.Full) {
            return RestAnswer.error(HttpResponseStatus.SERVICE_UNAVAILABLE, "the node's memory is full",
                    "the request was not applied; delete keys, or restart the nodes with a larger heap"
                            + " (java -Xmx)");
        } else if (answer instanceof Outcome.Outdated) {
            return RestAnswer.tryAgain("a cluster member runs an older version that does not support sessions");
        }
        throw new AssertionError("unhandled " + answer);
    }

    private FullHttpResponse notLeader(RestRequest request, Optional<ServerId> leader) {
        if (leader.isEmpty() || !config.redirect()) {
            return RestAnswer.tryAgain("no leader");
        }
        FullHttpResponse response = RestAnswer.error(HttpResponseStatus.TEMPORARY_REDIRECT,
                "node " + leader.get() + " is the leader", "send the request to the leader");
        response.headers().set("Longhaul-Leader", leader.get());
        String address = peers.restAddress(leader.get());
        if (address != null) {
            response.headers().set(HttpHeaderNames.LOCATION, "http://" + address + request.target());
        }
        return response;
    }

    /** @param index of the log entry, for a command; a read shows the value itself */
    static FullHttpResponse response(Optional<Long> index, Result result) {
        if (result instanceof Result.Written written) {
            return RestAnswer.json(HttpResponseStatus.OK, out -> {
                out.writeNumberField("index", index.orElse(written.version()));
                out.writeNumberField("version", written.version());
            });
        } else if (result instanceof Result.Value value) {
            return value(index, value);
        } else if (result instanceof Result.Absent) {
            return RestAnswer.error(HttpResponseStatus.NOT_FOUND, "no such key", "create the key with PUT");
        } else if (result instanceof Result.NoSession) {
            return RestAnswer.error(HttpResponseStatus.GONE, "the session is closed, or this command was"
                    + " already acknowledged",
                    "this request was not applied, but an earlier attempt may have been; open a new session");
        } else if (result instanceof Result.Mismatch mismatch) {
            return refused(HttpResponseStatus.PRECONDITION_FAILED, "the version of the key does not match"
                    + " the condition", mismatch.version());
        } else if (result instanceof Result.NotANumber notANumber) {
            return refused(CONFLICT, "the value or the sum is not a 64-bit integer", notANumber.version());
        } else if (result instanceof Result.TooLong tooLong) {
            return refused(CONFLICT, "the value would be longer than " + KeyOperation.MAX_VALUE + " bytes",
                    tooLong.version());
        }
        throw new AssertionError("unhandled " + result);
    }

    private static FullHttpResponse value(Optional<Long> index, Result.Value value) {
        if (index.isPresent()) {
            return RestAnswer.json(HttpResponseStatus.OK, out -> {
                out.writeNumberField("index", index.get());
                out.writeNumberField("version", value.version());
                out.writeNumberField("value", Long.parseLong(value.value().utf8()));
            });
        }
        FullHttpResponse response = RestAnswer.bytes(HttpResponseStatus.OK, "application/octet-stream", value.value());
        response.headers().set(HttpHeaderNames.ETAG, "\"" + value.version() + "\"");
        return response;
    }

    private static FullHttpResponse refused(HttpResponseStatus status, String error, long version) {
        return RestAnswer.json(status, out -> {
            out.writeStringField("error", error);
            out.writeNumberField("version", version);
        });
    }
}
