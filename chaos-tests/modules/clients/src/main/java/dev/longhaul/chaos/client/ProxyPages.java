package dev.longhaul.chaos.client;

import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Tells a proxy's own 503 from one that it passes on, because only the former shows that it has found no server. */
final class ProxyPages {
    /** The default texts of HAProxy, Envoy (two), Traefik, and nginx. */
    private static final List<String> NO_SERVER = List.of("No server is available to handle this request",
            "no healthy upstream", "upstream connect error", "no available server", "<center>nginx");

    private ProxyPages() {
    }

    static boolean saysNoServer(FullHttpResponse response) {
        return response.status().equals(HttpResponseStatus.SERVICE_UNAVAILABLE)
                && NO_SERVER.stream().anyMatch(response.content().toString(StandardCharsets.UTF_8)::contains);
    }
}
