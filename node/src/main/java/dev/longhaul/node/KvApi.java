package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.Sessions;
import io.netty.handler.codec.http.FullHttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** {@code /kv/KEY}, {@code /kv/KEY/append}, {@code /kv/KEY/increment}. */
final class KvApi {
    private static final String STALE = "stale";
    static final String ONCE = "Longhaul-Once";

    private final NodeConfig config;
    private final Inbox inbox;
    private final Supplier<OptionalLong> term;
    private final Submitter submitter;
    private final OperationAnswers answers;

    /** @param term of this node, where the protocol has terms */
    KvApi(NodeConfig config, Inbox inbox, Supplier<OptionalLong> term, Submitter submitter, OperationAnswers answers) {
        this.config = config;
        this.inbox = inbox;
        this.term = term;
        this.submitter = submitter;
        this.answers = answers;
    }

    void handle(RestRequest request, Consumer<FullHttpResponse> sink) {
        Consumer<FullHttpResponse> marked = response -> sink.accept(mark(response));
        if (request.path().size() == 1) {
            BulkWrite.handle(request, submitter, answers, marked);
            return;
        }
        Bytes key = key(request.path().get(1));
        Precondition condition = Precondition.of(request.headers());
        boolean stale = request.flag("stale") || STALE.equals(request.query().get("read"));
        List<String> path = request.path();
        if (path.size() == 2 && request.method().equals("GET") && stale) {
            readStale(key, response -> marked.accept(condition.judge(response)));
            return;
        }
        KeyOperation operation = operation(request, key, path.size() == 2 ? "" : path.get(2), condition.version());
        if (operation == null) {
            marked.accept(
                    RestAnswer.methodNotAllowed(request.method(), path.size() == 2 ? "GET, PUT, DELETE" : "POST"));
            return;
        }
        if (operation instanceof KeyOperation.Read) {
            submitter.submit(request, operation, response -> marked.accept(condition.judge(response)));
        } else if (condition.isEmpty()) {
            submitter.submit(request, once(request, operation), marked);
        } else {
            write(request, key, condition, operation, marked);
        }
    }

    /** @param operation that expects the condition's version, if there is one alone */
    private void write(RestRequest request, Bytes key, Precondition condition, KeyOperation operation,
            Consumer<FullHttpResponse> sink) {
        if (request.path().size() > 2) {
            throw new BadRequest("conditional requests are not supported for " + request.path().get(2),
                    "PUT the whole value with If-Match");
        }
        if (condition.version().isPresent()) {
            submitter.submit(request, once(request, operation), sink);
        } else if (request.headers().contains(ONCE)) {
            throw new BadRequest(ONCE + " cannot be combined with a condition that matches several versions",
                    "use a single version in If-Match, or If-None-Match: *");
        } else {
            new ConditionalWrite(request, condition,
                    version -> operation(request, key, "", OptionalLong.of(version)), submitter, answers, sink)
                    .begin(new KeyOperation.Read(key, config.reads()));
        }
    }

    /** {@code Longhaul-Once: SESSION/NUMBER[/ACKNOWLEDGED]}; else the operation as it is. */
    private static KeyOperation once(RestRequest request, KeyOperation operation) {
        String text = request.headers().get(ONCE);
        if (text == null || !(operation instanceof KeyOperation.Command command)) {
            return operation;
        }
        String[] numbers = text.split("/", -1);
        if (numbers.length < 2 || numbers.length > 3) {
            throw new BadRequest("invalid " + ONCE + " header: " + text, "use SESSION/NUMBER, such as 17/1 for"
                    + " the first command of session 17");
        }
        long number = RestRequest.number(ONCE, numbers[1], 1, Long.MAX_VALUE);
        long acknowledged = numbers.length == 2 ? number - 1 : RestRequest.number(ONCE, numbers[2], 0, number - 1);
        try {
            return new KeyOperation.Once(
                    new Sessions.Once(RestRequest.number(ONCE, numbers[0], 1, Long.MAX_VALUE), number, acknowledged),
                    command);
        } catch (IllegalArgumentException e) {
            throw new BadRequest(ONCE + ": " + e.getMessage(), "acknowledge earlier commands before you send more");
        }
    }

    static Bytes key(String text) {
        Bytes key = Bytes.ofUtf8(text);
        if (key.length() < 1 || key.length() > KeyOperation.MAX_KEY) {
            throw new BadRequest("invalid key length: " + key.length() + " bytes",
                    "use a key of 1 to " + KeyOperation.MAX_KEY + " bytes of UTF-8");
        }
        return key;
    }

    /** Null when the method does not fit the action. */
    private KeyOperation operation(RestRequest request, Bytes key, String action, OptionalLong expected) {
        switch (action + " " + request.method()) {
            case " GET" :
                return new KeyOperation.Read(key, readKind(request.query().get("read")));
            case " PUT" :
                return new KeyOperation.Put(key, request.body(), expected);
            case " DELETE" :
                return new KeyOperation.Delete(key, expected);
            case "append POST" :
                return new KeyOperation.Append(key, request.body());
            case "increment POST" :
                String text = request.body().utf8().strip();
                return new KeyOperation.Increment(key,
                        text.isEmpty() ? 1 : RestRequest.number("the body", text, Long.MIN_VALUE, Long.MAX_VALUE));
            default :
                return null;
        }
    }

    private ReadKind readKind(String wanted) {
        if (wanted == null) {
            return config.reads();
        }
        for (ReadKind kind : ReadKind.values()) {
            if (kind.text().equals(wanted)) {
                return kind;
            }
        }
        throw new BadRequest("invalid parameter read=" + wanted, "use log, index, lease, follower or stale");
    }

    private FullHttpResponse mark(FullHttpResponse response) {
        response.headers().set("Longhaul-Node", config.id());
        term.get().ifPresent(now -> response.headers().set("Longhaul-Term", now));
        return response;
    }

    private void readStale(Bytes key, Consumer<FullHttpResponse> sink) {
        boolean taken = inbox.offer(new Work.StaleRead(key, result -> {
            FullHttpResponse response = OperationAnswers.response(Optional.empty(), result);
            response.headers().set("Longhaul-Stale", "true");
            sink.accept(OperationAnswers.read(response, STALE));
        }));
        if (!taken) {
            sink.accept(RestAnswer.tryAgain("too busy"));
        }
    }
}
