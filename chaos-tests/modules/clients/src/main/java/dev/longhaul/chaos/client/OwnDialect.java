package dev.longhaul.chaos.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.workload.Workload;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;

/** That of Longhaul's own node: its REST interface. Keys need no escaping: {@link Workload} admits none that would. */
public final class OwnDialect implements HttpDialect {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public FullHttpRequest request(Call call, int node) {
        if (call instanceof Call.Write write) {
            return limited(change(write, "/kv/" + write.key()), write.remaining());
        }
        if (call instanceof Call.Get get) {
            String path = "/kv/" + get.key() + (get.stale() ? "?stale=true" : "");
            return limited(request(HttpMethod.GET, path, Unpooled.EMPTY_BUFFER), get.remaining());
        }
        return request(HttpMethod.GET, "/status", Unpooled.EMPTY_BUFFER);
    }

    private static FullHttpRequest change(Call.Write write, String path) {
        if (write instanceof Call.Put put) {
            return request(HttpMethod.PUT, path, bytes(put.value()));
        } else if (write instanceof Call.PutIf put) {
            FullHttpRequest request = request(HttpMethod.PUT, path, bytes(put.value()));
            request.headers().set(HttpHeaderNames.IF_MATCH, "\"" + put.version() + "\"");
            return request;
        } else if (write instanceof Call.Append append) {
            return request(HttpMethod.POST, path + "/append", bytes(append.value()));
        } else if (write instanceof Call.Add add) {
            return request(HttpMethod.POST, path + "/increment", bytes(add.number()));
        } else if (write instanceof Call.Delete) {
            return request(HttpMethod.DELETE, path, Unpooled.EMPTY_BUFFER);
        }
        throw new AssertionError("unhandled " + write);
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
    }

    private static FullHttpRequest limited(FullHttpRequest request, long remaining) {
        request.headers().set("Longhaul-Timeout-Ms", Math.max(1, remaining / 1_000_000));
        return request;
    }

    private static FullHttpRequest request(HttpMethod method, String path, ByteBuf body) {
        FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, method, path, body);
        request.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
        return request;
    }

    @Override
    public Answer answer(Call call, int node, FullHttpResponse response) {
        int status = response.status().code();
        String body = response.content().toString(StandardCharsets.UTF_8);
        if (call instanceof Call.Status) {
            return ofStatus(status, body);
        }
        long term = number(response.headers().get("Longhaul-Term"), 0);
        int leader = (int) number(response.headers().get("Longhaul-Leader"), Belief.NOBODY);
        long tag = number(tag(response.headers().get("ETag")), 0);
        if (!(call instanceof Call.Write)) {
            return new Answer(kind(status), term, leader, tag, body);
        }
        boolean told = status == 200 || status == 409 || status == 412;
        JsonNode said = told ? json(body) : JSON.missingNode();
        return new Answer(kind(status), term, leader, tag == 0 ? said.path("version").asLong(0) : tag,
                said.path("value").asText(""));
    }

    /** Any other 4xx was certainly not done, the rest may have been. */
    static Kind kind(int status) {
        return switch (status) {
            case 200 -> Kind.DONE;
            case 404 -> Kind.ABSENT;
            case 409, 412 -> Kind.CONFLICT;
            case 307, 503 -> Kind.NOT_LEADER;
            default -> status >= 400 && status < 500 ? Kind.REFUSED : Kind.UNKNOWN;
        };
    }

    private static Answer ofStatus(int status, String body) {
        JsonNode said = json(body);
        int leader = said.path("leader").isIntegralNumber() ? said.path("leader").asInt() : Belief.NOBODY;
        return new Answer(kind(status), said.path("current_term").asLong(), leader, 0, body);
    }

    private static String tag(String header) {
        return header == null ? null : header.replace("\"", "");
    }

    /** A missing node if it is none. */
    private static JsonNode json(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException notJson) {
            return JSON.missingNode();
        }
    }

    private static long number(String text, long otherwise) {
        if (text == null) {
            return otherwise;
        }
        try {
            return Long.parseLong(text.trim());
        } catch (NumberFormatException notANumber) {
            return otherwise;
        }
    }
}
