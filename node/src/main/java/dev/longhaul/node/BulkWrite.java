package dev.longhaul.node;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.longhaul.raft.Bytes;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** {@code POST /kv}: writes several keys, each on its own, to save requests while data is loaded. */
final class BulkWrite {
    private static final int MAX_KEYS = 256;
    private static final JsonFactory JSON = JsonFactory.builder().disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private BulkWrite() {
    }

    static void handle(RestRequest request, Submitter submitter, OperationAnswers answers,
            Consumer<FullHttpResponse> sink) {
        if (request.headers().contains(KvApi.ONCE) || !Precondition.of(request.headers()).isEmpty()) {
            throw new BadRequest("POST /kv supports neither sessions nor conditions", "use PUT /kv/KEY");
        }
        List<KeyOperation> puts = parse(request.body());
        long timeout = Submitter.timeoutMs(request);
        // Only the network thread uses this list.
        List<Outcome> outcomes = new ArrayList<>();
        for (KeyOperation put : puts) {
            submitter.ask(put, timeout, outcome -> {
                outcomes.add(outcome);
                if (outcomes.size() == puts.size()) {
                    sink.accept(outcomes.stream().allMatch(BulkWrite::hadNoEffect)
                            ? answers.response(request, put, outcome)
                            : response(outcomes));
                }
            });
        }
    }

    private static boolean hadNoEffect(Outcome outcome) {
        return !(outcome instanceof Outcome.Completed || outcome instanceof Outcome.Unknown);
    }

    private static FullHttpResponse response(List<Outcome> outcomes) {
        long written = outcomes.stream().filter(Outcome.Completed.class::isInstance).count();
        if (written == outcomes.size()) {
            return RestAnswer.json(HttpResponseStatus.OK, out -> out.writeNumberField("keys", written));
        }
        return RestAnswer.error(HttpResponseStatus.GATEWAY_TIMEOUT, "unknown outcome: " + written + " of "
                + outcomes.size() + " writes were confirmed"
                + (outcomes.contains(Outcome.Full.INSTANCE) ? ", and the node's memory is full" : ""),
                "send the request again");
    }

    private static List<KeyOperation> parse(Bytes body) {
        Map<String, KeyOperation> puts = new LinkedHashMap<>();
        try (JsonParser in = JSON.createParser(body.array())) {
            require(in.nextToken() == JsonToken.START_OBJECT);
            for (String key = in.nextFieldName(); key != null; key = in.nextFieldName()) {
                require(in.nextToken() == JsonToken.VALUE_STRING && puts.size() < MAX_KEYS && !puts.containsKey(key));
                puts.put(key, new KeyOperation.Put(KvApi.key(key), Bytes.ofUtf8(in.getText()), OptionalLong.empty()));
            }
            require(!puts.isEmpty() && in.nextToken() == null);
        } catch (IOException notJson) {
            require(false);
        }
        return List.copyOf(puts.values());
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new BadRequest("the body is not a JSON object of 1 to " + MAX_KEYS + " distinct keys and texts",
                    "send a body such as {\"a\":\"1\",\"b\":\"2\"}");
        }
    }
}
