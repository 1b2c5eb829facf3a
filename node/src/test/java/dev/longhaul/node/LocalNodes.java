package dev.longhaul.node;

import dev.longhaul.raft.ServerId;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.awaitility.Awaitility;

/** Nodes in this JVM, on ephemeral ports, with a {@link Relay} on each directed way between them. */
final class LocalNodes implements AutoCloseable {
    private final Path directory;
    private final String[] flags;
    private final Map<List<Integer>, Relay> relays = new HashMap<>();
    private Running[] nodes;
    private final int first;
    /** Those that joined later: where the others reach them. */
    private final Map<Integer, Address> joined = new HashMap<>();
    private final Map<Integer, List<String>> joining = new HashMap<>();
    /** What the nodes say, with the id of each. */
    final List<String> remarks = new CopyOnWriteArrayList<>();
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    LocalNodes(Path directory, int count, String... flags) throws IOException {
        this(directory, flags, count);
        for (int id = 0; id < count; id++) {
            start(id);
        }
    }

    /** None is started. */
    LocalNodes(Path directory, String[] flags, int count) throws IOException {
        this.directory = directory;
        this.flags = flags;
        this.nodes = new Running[count];
        this.first = count;
        each(count, (from, to) -> relays.put(List.of(from, to), new Relay()));
        if (count == 1) {
            relays.put(List.of(0, 0), new Relay());
        }
    }

    /** A node of this program, or of the released one. */
    interface Running {
        Address peerAddress();

        Address restAddress();

        void close() throws IOException;
    }

    private record Present(StartedNode node) implements Running {
        @Override
        public Address peerAddress() {
            return node.peerAddress();
        }

        @Override
        public Address restAddress() {
            return node.restAddress();
        }

        @Override
        public void close() throws IOException {
            node.close();
        }
    }

    private interface Pair {
        void accept(int from, int to) throws IOException;
    }

    private static void each(int count, Pair pair) throws IOException {
        for (int from = 0; from < count; from++) {
            for (int to = 0; to < count; to++) {
                if (from != to) {
                    pair.accept(from, to);
                }
            }
        }
    }

    void start(int id) throws IOException {
        start(id, flags);
    }

    /** With other flags than the rest. */
    void start(int id, String... own) throws IOException {
        List<String> args = arguments(id);
        args.addAll(Arrays.asList(own));
        args.addAll(joining.getOrDefault(id, List.of()));
        NodeConfig config = new ConfigReader(Flags.read(args.toArray(String[]::new))).toConfig();
        started(id, new Present(StartedNode.start(config, why -> {
            throw new AssertionError(why);
        }, new Remarks(text -> remarks.add(id + ": " + text)), false)));
    }

    /** Another program takes the place of a node; it is given the arguments of its start. */
    void start(int id, Function<List<String>, Running> program) {
        started(id, program.apply(arguments(id)));
    }

    /** A further node, which asks a running one to join the cluster; {@link #start} starts it again. */
    void join(int id, String... more) throws IOException {
        if (id >= nodes.length) {
            nodes = Arrays.copyOf(nodes, id + 1);
        }
        joined.put(id, new Address("127.0.0.1", Ports.free()));
        joining.put(id, List.of(more));
        start(id);
    }

    private List<String> arguments(int id) {
        boolean joins = joined.containsKey(id);
        return new ArrayList<>(
                List.of(Integer.toString(id), "--listen", joins ? joined.get(id).toString() : "127.0.0.1:0", "--rest",
                        "127.0.0.1:0", joins ? "--join" : "--peers", joins ? anyRest() : peers(id), "--data-dir",
                        directory.resolve("node-" + id).toString(), "--seed", "1"));
    }

    private String anyRest() {
        return Arrays.stream(nodes).filter(Objects::nonNull).findFirst().orElseThrow().restAddress().toString();
    }

    private void started(int id, Running node) {
        nodes[id] = node;
        for (int from = 0; from < first; from++) {
            if (relay(from, id) != null) {
                relay(from, id).target(nodes[id].peerAddress());
            }
        }
    }

    private String peers(int id) {
        // its own too is right: who joins later is told it
        IntFunction<String> address = peer -> relay(peer == id ? (id + 1) % first : id, peer).address().toString();
        List<String> peers = new ArrayList<>();
        for (int peer = 0; peer < first; peer++) {
            peers.add(peer + "=" + address.apply(peer));
        }
        return String.join(",", peers);
    }

    void stop(int id) throws IOException {
        nodes[id].close();
        nodes[id] = null;
    }

    Relay relay(int from, int to) {
        return relays.get(List.of(from, to));
    }

    Address peerAddress(int id) {
        return nodes[id].peerAddress();
    }

    Address rest(int id) {
        return nodes[id].restAddress();
    }

    /** Asks again, as the answer says, when the leader was lost meanwhile: on a busy machine that happens. */
    HttpResponse<String> read(int id, String target) {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> get(id, target),
                answer -> answer.statusCode() < 500);
    }

    HttpResponse<String> send(int id, String method, String target, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + rest(id) + target))
                .timeout(Duration.ofSeconds(40)).method(method, HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError("node " + id + " does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    HttpResponse<String> get(int id, String target) {
        return send(id, "GET", target, "");
    }

    /** The text of a field of {@code /status}. */
    String status(int id, String field) {
        return get(id, "/status").body().replaceAll(".*\"" + field + "\":(\"[^\"]*\"|[^,}]*).*", "$1").replace("\"",
                "");
    }

    int awaitLeader() {
        return Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(60)).until(this::leader,
                leader -> leader >= 0);
    }

    /** The leader on which all running nodes agree; -1 when there is none. */
    int leader() {
        String agreed = null;
        for (int id = 0; id < nodes.length; id++) {
            if (nodes[id] != null) {
                String leader = status(id, "leader");
                if (leader.equals("null") || agreed != null && !agreed.equals(leader)) {
                    return -1;
                }
                agreed = leader;
            }
        }
        return new ServerId(Integer.parseInt(agreed)).value();
    }

    @Override
    public void close() throws IOException {
        for (Running node : nodes) {
            if (node != null) {
                node.close();
            }
        }
        for (Relay relay : relays.values()) {
            relay.close();
        }
    }
}
