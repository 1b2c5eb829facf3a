package dev.longhaul.client;

import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client that finds the leader, asks again where it gets no answer, and has each write applied once all the same (thesis 6.3). One call at a time;
 * whoever wants more at once takes more clients.
 *
 * <pre>
 * try (LonghaulClient client = new LonghaulClient(List.of(URI.create("http://127.0.0.1:8081")), Duration.ofSeconds(10))) {
 *     client.put("greeting", "hello");
 *     client.increment("visits", 1);
 * }
 * </pre>
 *
 * <p>Every method throws {@link NotDoneException} when nothing was done in time, and every write {@link UnknownOutcomeException} when it may have been
 * done. Both are of this call alone: the client can be used on.
 */
public final class LonghaulClient implements AutoCloseable {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int OTHER_VERSION = 412;
    private static final byte[] NOTHING = {};

    private final ReachableNodes cluster;
    /** 0: none is open. */
    private long session;
    private long lastNumber;
    /** The cluster has no sessions, and would not know a write again: it is never asked for twice. */
    private boolean onceOnly;

    /**
     * @param nodes where some of them, or all, answer clients, for example {@code http://127.0.0.1:8081}
     * @param patience for one call
     */
    public LonghaulClient(List<URI> nodes, Duration patience) {
        if (nodes.isEmpty() || patience.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "the client needs at least one node and a timeout of at least 1 ms, but got "
                            + nodes + " and "
                            + patience);
        }
        cluster = new ReachableNodes(nodes, patience);
    }

    /** What the key holds now; empty: nothing. */
    public synchronized Optional<Versioned> get(String key) {
        HttpResponse<byte[]> response = cluster
                .ask(new ReachableNodes.Call("GET", ReachableNodes.path(key, ""), NOTHING, List.of()));
        if (response.statusCode() == NOT_FOUND) {
            return Optional.empty();
        }
        String tag = done(response).headers().firstValue("ETag").orElseThrow();
        return Optional.of(new Versioned(Long.parseLong(tag, 1, tag.length() - 1, 10), response.body()));
    }

    /** Sets the value. Returns its version. */
    public long put(String key, String value) {
        return put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Sets the value. Returns its version. */
    public long put(String key, byte[] value) {
        return number(done(write("PUT", ReachableNodes.path(key, ""), value)), "version");
    }

    /** Sets the value if the key has this version, 0 if it is absent. Returns the new version; empty: it has another, and nothing was done. */
    public OptionalLong putIf(String key, long version, byte[] value) {
        HttpResponse<byte[]> response = write("PUT", ReachableNodes.path(key, ""), value, "If-Match",
                "\"" + version + "\"");
        return response.statusCode() == OTHER_VERSION
                ? OptionalLong.empty()
                : OptionalLong.of(number(done(response), "version"));
    }

    /** Removes the key. Returns whether there was one. */
    public boolean delete(String key) {
        HttpResponse<byte[]> response = write("DELETE", ReachableNodes.path(key, ""), NOTHING);
        return response.statusCode() != NOT_FOUND && done(response).statusCode() == OK;
    }

    /** Adds to the end of the value. Returns its version. */
    public long append(String key, byte[] more) {
        return number(done(write("POST", ReachableNodes.path(key, "/append"), more)), "version");
    }

    /** Adds to a whole number. Returns the sum. */
    public long increment(String key, long delta) {
        byte[] text = Long.toString(delta).getBytes(StandardCharsets.US_ASCII);
        return number(done(write("POST", ReachableNodes.path(key, "/increment"), text)), "value");
    }

    /** Each write has a number of its own, so that the cluster knows it again; it acknowledges all before it. */
    private synchronized HttpResponse<byte[]> write(String method, String path, byte[] body, String... headers) {
        while (true) {
            if (session == 0 && !onceOnly) {
                open();
            }
            if (onceOnly) {
                return cluster.ask(new ReachableNodes.Call(method, path, body, List.of(headers), false));
            }
            List<String> all = new ArrayList<>(List.of(headers));
            all.addAll(List.of("Longhaul-Once", session + "/" + ++lastNumber));
            HttpResponse<byte[]> response = cluster.ask(new ReachableNodes.Call(method, path, body, all));
            if (response.statusCode() != ReachableNodes.GONE) {
                return response;
            }
            session = 0;
        }
    }

    private void open() {
        try {
            HttpResponse<byte[]> opened = cluster
                    .ask(new ReachableNodes.Call("POST", "/sessions", NOTHING, List.of()));
            onceOnly = opened.statusCode() == ReachableNodes.NOT_IMPLEMENTED;
            session = onceOnly ? 0 : number(done(opened), "session");
            lastNumber = 0;
        } catch (UnknownOutcomeException e) {
            // a session that nobody knows of closes by itself
            throw new NotDoneException(e.getMessage());
        }
    }

    private static HttpResponse<byte[]> done(HttpResponse<byte[]> response) {
        if (response.statusCode() != OK) {
            throw new IllegalArgumentException(
                    "the node rejected the request with status " + response.statusCode() + ": " + text(response));
        }
        return response;
    }

    private static long number(HttpResponse<byte[]> response, String field) {
        Matcher found = Pattern.compile("\"" + field + "\":(-?[0-9]+)").matcher(text(response));
        if (!found.find()) {
            throw new IllegalStateException("the response has no field '" + field + "': " + text(response)
                    + ". Check that the address belongs to a Longhaul node.");
        }
        return Long.parseLong(found.group(1));
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    /** Closes the session; if no node can be reached it closes by itself later. */
    @Override
    public synchronized void close() {
        if (session != 0) {
            try {
                cluster.ask(new ReachableNodes.Call("DELETE", "/sessions/" + session, NOTHING, List.of()));
            } catch (NotDoneException | UnknownOutcomeException e) {
                // it has no effect on anybody else
                return;
            } finally {
                session = 0;
            }
        }
    }
}
