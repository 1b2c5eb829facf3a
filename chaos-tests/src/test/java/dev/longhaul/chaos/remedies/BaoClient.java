package dev.longhaul.chaos.remedies;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** An application's client of its local node, with the retry and redirect rules of OpenBao's Go client (api 2.7.1). */
final class BaoClient {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> nodes;
    private final int local;

    /** The Go client's MaxRetries and Timeout, and how long the application repeats a call that failed. */
    enum Policy {
        NO_RETRIES(0, 60, 0),
        DEFAULT_RETRIES(2, 60, 0),
        SIX_RETRIES(6, 60, 0),
        REPEATED_CALL(0, 3, 30);

        private final int retries;
        private final long timeout;
        private final long repeatFor;

        Policy(int retries, int timeoutSeconds, int repeatSeconds) {
            this.retries = retries;
            this.timeout = Duration.ofSeconds(timeoutSeconds).toNanos();
            this.repeatFor = Duration.ofSeconds(repeatSeconds).toNanos();
        }
    }

    /** The body is JSON with single quotes. */
    record Request(String method, String path, String token, String body) {}

    /** Status 0 stands for a transport error or a timeout. */
    record Response(int status, String body, Optional<String> location) {
        boolean ok() {
            return status / 100 == 2;
        }

        boolean retryable() {
            return status == 0 || status == 412 || status == 429 || status >= 500 && status != 501;
        }

        String at(String pointer) throws IOException {
            return JSON.readTree(body).requiredAt(pointer).asText();
        }
    }

    /** @param nodes the address of each node, over the links of this client's region */
    BaoClient(List<String> nodes, int local) {
        this.nodes = nodes;
        this.local = local;
    }

    Response call(Request request, Policy policy) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            long deadline = System.nanoTime() + policy.timeout;
            Response response = retry(local, request, policy.retries, deadline);
            if (response.status() == 307) {
                // The Go client follows one redirect, and sends all further retries to its target (host n0, n1, ...).
                String host = URI.create(response.location().orElseThrow()).getHost();
                response = retry(Integer.parseInt(host.substring(1)), request, policy.retries, deadline);
            }
            if (!response.retryable() && response.status() != 307 || System.nanoTime() - start >= policy.repeatFor) {
                return response;
            }
            Thread.sleep(1000);
        }
    }

    private Response retry(int node, Request request, int retries, long deadline) throws InterruptedException {
        Response response = send(node, request, deadline);
        for (int retry = 1; retry <= retries && response.retryable(); retry++) {
            Duration wait = Duration.ofMillis(retry * ThreadLocalRandom.current().nextLong(1000, 1500));
            if (wait.toNanos() >= deadline - System.nanoTime()) {
                break;
            }
            Thread.sleep(wait.toMillis());
            response = send(node, request, deadline);
        }
        return response;
    }

    private Response send(int node, Request request, long deadline) throws InterruptedException {
        HttpRequest sent = HttpRequest.newBuilder(URI.create("http://" + nodes.get(node) + "/v1/" + request.path()))
                .method(request.method(), BodyPublishers.ofString(request.body().replace('\'', '"')))
                .header("X-Vault-Token", request.token())
                .timeout(Duration.ofNanos(Math.max(1, deadline - System.nanoTime()))).build();
        try {
            HttpResponse<String> response = http.send(sent, BodyHandlers.ofString());
            return new Response(response.statusCode(), response.body(), response.headers().firstValue("Location"));
        } catch (IOException failed) {
            return new Response(0, failed.toString(), Optional.empty());
        }
    }
}
