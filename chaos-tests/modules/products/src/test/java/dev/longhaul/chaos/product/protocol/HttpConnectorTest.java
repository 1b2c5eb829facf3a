package dev.longhaul.chaos.product.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Polls use another HTTP client than other requests, and must still return the node's own response. */
class HttpConnectorTest {
    private final HttpConnector connector = new HttpConnector(Optional.empty());
    private HttpServer node;

    @BeforeEach
    void startNode() throws IOException {
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", HttpConnectorTest::respond);
        node.createContext("/silent", exchange -> {});
        node.start();
    }

    /** Answers {@code /STATUS/N} with N copies of the request's method and token. */
    private static void respond(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/");
        byte[] body = (exchange.getRequestMethod() + exchange.getRequestHeaders().getFirst("X-Token"))
                .repeat(Integer.parseInt(path[2])).getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().add("Location", "/200/0");
            exchange.sendResponseHeaders(Integer.parseInt(path[1]), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @AfterEach
    void stopNode() {
        node.stop(0);
    }

    private HttpAnswer poll(String method, String path, long millis) throws IOException, InterruptedException {
        return connector.poll(node.getAddress(), new HttpAsked(method, path, Map.of("X-Token", "t"), ""),
                Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @CsvSource({"GET,200,1", "GET,307,1", "GET,401,1", "GET,404,1", "GET,503,0", "POST,200,1"})
    void aPollReturnsTheStatusAndTheBody(String method, int status, int copies) throws Exception {
        HttpAnswer answer = poll(method, "/" + status + "/" + copies, 30_000);

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.body()).isEqualTo((method + "t").repeat(copies));
    }

    @Test
    void aRequestWithItsOwnHostStreamsBothWaysAndTimesOut(@TempDir Path folder) throws Exception {
        node.createContext("/echo", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Site", exchange.getRequestHeaders().getFirst("Host"));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        Map<String, String> host = Map.of("Host", "kv.example");
        String text = "0123456789".repeat(30_000);

        HttpAnswer echo = connector.upload(node.getAddress(), new HttpAsked("PUT", "/echo", host, ""),
                Files.writeString(folder.resolve("backup"), text), Duration.ofSeconds(30));

        assertThat(echo.body()).isEqualTo(text);
        assertThat(echo.headers()).containsEntry("Site", List.of("kv.example"));
        assertThatThrownBy(() -> connector.poll(node.getAddress(), new HttpAsked("GET", "/silent", host, ""),
                Duration.ofMillis(50))).hasMessage("request timed out");
    }

    @Test
    void aPollHasLimitsOnSizeAndTime() {
        assertThatThrownBy(() -> poll("GET", "/200/" + HttpConnector.MOST_ANSWER, 30_000))
                .hasMessageContaining("the response is longer than");
        assertThatThrownBy(() -> poll("GET", "/silent", 50)).isInstanceOf(IOException.class);
    }
}
