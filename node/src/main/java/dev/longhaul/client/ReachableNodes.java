package dev.longhaul.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** The nodes as one client reaches them: it stays with the one that answered, and goes on to the next when that fails. */
final class ReachableNodes {
    /** No session of this client is there. */
    static final int GONE = 410;
    /** The nodes have nothing of the kind. */
    static final int NOT_IMPLEMENTED = 501;
    private static final long SHORTEST_TRY_MS = 1000;
    private static final int TRIES = 8;
    private static final long PAUSE_MS = 50;

    private final List<URI> nodes;
    private final HttpClient http;
    private final long patienceMs;
    private int current;

    /**
     * What is asked, of whichever node.
     *
     * @param mayRepeat it may be asked again though it may have been done
     */
    record Call(String method, String path, byte[] body, List<String> headers, boolean mayRepeat) {
        Call(String method, String path, byte[] body, List<String> headers) {
            this(method, path, body, headers, true);
        }
    }

    /** @param patience for one call, over all nodes that are asked */
    ReachableNodes(List<URI> nodes, Duration patience) {
        this.nodes = List.copyOf(nodes);
        this.patienceMs = patience.toMillis();
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NORMAL).connectTimeout(Duration.ofMillis(tryMs())).build();
    }

    private long tryMs() {
        return Math.min(patienceMs, Math.max(SHORTEST_TRY_MS, patienceMs / TRIES));
    }

    static String path(String key, String action) {
        return "/kv/" + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20") + action;
    }

    /**
     * Asks one node after the other until one has done or refused it.
     *
     * @throws NotDoneException when time is over and no node can have done it
     * @throws UnknownOutcomeException when time is over and one may have
     */
    HttpResponse<byte[]> ask(Call call) {
        long end = System.nanoTime() + patienceMs * 1_000_000;
        boolean maybe = false;
        String last = "no attempt was made";
        for (long left = patienceMs; left > 0; left = (end - System.nanoTime()) / 1_000_000) {
            URI node = nodes.get(current);
            try {
                HttpResponse<byte[]> response = http.send(request(node, call, Math.min(left, tryMs())),
                        HttpResponse.BodyHandlers.ofByteArray());
                if (response.statusCode() == GONE && maybe) {
                    throw new UnknownOutcomeException(call.method() + " " + call.path()
                            + ": the session was closed before a response arrived, so the outcome is"
                            + " unknown");
                }
                if (response.statusCode() < 500 || response.statusCode() == NOT_IMPLEMENTED) {
                    return response;
                }
                maybe |= response.statusCode() != 503;
                last = node + ": " + new String(response.body(), StandardCharsets.UTF_8);
            } catch (ConnectException | HttpConnectTimeoutException e) {
                last = node + " is unreachable";
            } catch (IOException e) {
                maybe = true;
                last = node + ": " + e;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                maybe = true;
                last = "interrupted";
                break;
            }
            current = (current + 1) % nodes.size();
            if (maybe && !call.mayRepeat() || !pause()) {
                break;
            }
        }
        String text = call.method() + " " + call.path() + ": did not succeed within " + patienceMs + " ms. Last error: "
                + last;
        if (maybe && !call.method().equals("GET")) {
            throw new UnknownOutcomeException(text);
        }
        throw new NotDoneException(text);
    }

    private static boolean pause() {
        try {
            Thread.sleep(PAUSE_MS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static HttpRequest request(URI node, Call call, long timeoutMs) {
        HttpRequest.Builder request = HttpRequest.newBuilder(node.resolve(call.path()))
                .method(call.method(), HttpRequest.BodyPublishers.ofByteArray(call.body()))
                .timeout(Duration.ofMillis(timeoutMs)).header("Longhaul-Timeout-Ms", Long.toString(timeoutMs));
        if (!call.headers().isEmpty()) {
            request.headers(call.headers().toArray(String[]::new));
        }
        return request.build();
    }
}
