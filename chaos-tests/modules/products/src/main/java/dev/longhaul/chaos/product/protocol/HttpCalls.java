package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.HttpDialect;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Dialect;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A {@link Dialect} on the connections of one transport. */
final class HttpCalls implements HttpDialect {
    private final Dialect dialect;
    private boolean allowsForwarding;

    HttpCalls(Dialect dialect) {
        this.dialect = dialect;
    }

    @Override
    public FullHttpRequest request(Call call, int node) {
        HttpAsked asked = allowsForwarding ? dialect.forwardableRequest(call) : dialect.request(call);
        ByteBuf body = Unpooled.copiedBuffer(asked.body(), StandardCharsets.UTF_8);
        FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.valueOf(asked.method()),
                asked.path(), body);
        asked.headers().forEach((name, value) -> request.headers().set(name, value));
        request.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
        return request;
    }

    @Override
    public void allowForwarding() {
        allowsForwarding = true;
    }

    @Override
    public Answer answer(Call call, int node, FullHttpResponse response) {
        HttpAnswer said = HttpAnswer.of(response.status().code(), response.content().toString(StandardCharsets.UTF_8));
        if (dialect.keepsFrom(call)) {
            said = said.withHeaders(response.headers().names().stream()
                    .collect(Collectors.toMap(name -> name, response.headers()::getAll)));
        }
        return dialect.answer(call, node, said)
                .ofHttp(response.status().code(), retryAfter(response.headers().get(HttpHeaderNames.RETRY_AFTER, "")));
    }

    /** Returns the nanoseconds of a Retry-After header, which is a number of seconds or a date. */
    static OptionalLong retryAfter(String header) {
        if (header.isEmpty()) {
            return OptionalLong.empty();
        }
        if (header.matches("\\d{1,9}")) {
            return OptionalLong.of(TimeUnit.SECONDS.toNanos(Long.parseLong(header)));
        }
        Date date = DateFormatter.parseHttpDate(header);
        return date == null
                ? OptionalLong.empty()
                : OptionalLong
                        .of(TimeUnit.MILLISECONDS.toNanos(Math.max(0, date.getTime() - System.currentTimeMillis())));
    }
}
