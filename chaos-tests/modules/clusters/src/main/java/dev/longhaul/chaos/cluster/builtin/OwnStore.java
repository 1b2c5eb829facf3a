package dev.longhaul.chaos.cluster.builtin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.ShortText;
import dev.longhaul.chaos.container.NodeJar;
import dev.longhaul.chaos.container.Ran;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Fills a cluster of built-in nodes, and moves its data by the procedures in the node's manual. */
record OwnStore(OwnSystem system, Ground ground) implements DataStore {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_BATCH_KEYS = 256;
    private static final int MAX_BATCH_BYTES = 512 << 10;
    /** More than the 64 messages that a leader may have queued for a follower. */
    private static final int WRITES_BEYOND_LOG = 200;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration COMPACTION_TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 50;
    private static final List<String> IMAGE_PROGRAM = List.of("java", "-cp", "/longhaul/longhaul-node.jar",
            NodeJar.MAIN);
    private static final String IMAGE_BACKUP = "/tmp/longhaul-backup";

    @Override
    public int batchSize(int valueBytes) {
        return Math.max(1, Math.min(MAX_BATCH_KEYS, MAX_BATCH_BYTES / Math.max(1, valueBytes)));
    }

    /** A single value may be too large for a JSON body. */
    @Override
    public void put(int leader, Map<String, String> entries, Duration timeout) throws IOException {
        if (entries.size() == 1) {
            Map.Entry<String, String> entry = entries.entrySet().iterator().next();
            request(leader, "PUT", "/kv/" + entry.getKey(), entry.getValue(), timeout);
        } else {
            request(leader, "POST", "/kv", JSON.writeValueAsString(entries), timeout);
        }
    }

    @Override
    public boolean readsOwnCopy() {
        return true;
    }

    @Override
    public Optional<String> get(int node, String key, Duration timeout) throws IOException {
        HttpResponse<String> response = send(node, "GET", "/kv/" + key + "?stale=true", "", timeout);
        return response.statusCode() == 404 ? Optional.empty() : Optional.of(body(node, response));
    }

    @Override
    public long applied(int node, Duration timeout) throws IOException {
        return JSON.readTree(request(node, "GET", "/status", "", timeout)).path("last_applied").asLong();
    }

    @Override
    public int writesBeyondLog() {
        return WRITES_BEYOND_LOG;
    }

    @Override
    public void truncateLog(List<Integer> running) throws IOException, InterruptedException {
        List<Long> indexes = new ArrayList<>();
        for (int node : running) {
            indexes.add(JSON.readTree(request(node, "POST", "/snapshot", "", STATUS_TIMEOUT)).path("index").asLong());
        }
        for (int i = 0; i < running.size(); i++) {
            long index = indexes.get(i);
            await(running.get(i), "compact its log", COMPACTION_TIMEOUT,
                    status -> status.path("snapshot_index").asLong() >= index);
        }
    }

    @Override
    public OptionalInt snapshotsInstalled(int node) {
        return system.nodes().status(rest(node), STATUS_TIMEOUT).map(status -> status.get("snapshots_installed"))
                .map(count -> OptionalInt.of(count.asInt())).orElse(OptionalInt.empty());
    }

    /** A member that has lost its data starts with its usual command, and votes again once it has caught up. */
    @Override
    public void replace(int node, int leader, Machines machines, Duration timeout) throws IOException {
        machines.start(List.of(node));
    }

    @Override
    public void promote(int node, int leader, Duration timeout) throws IOException, InterruptedException {
        if (ground.role(node).votes()) {
            await(node, "become a voter", timeout, status -> !status.has("waits_for"));
        }
    }

    @Override
    public void backup(int leader, Path file, Duration timeout) throws IOException {
        system.nodes().download(rest(leader), "/snapshot", file, timeout);
    }

    @Override
    public void restore(Path file, Machines machines, Duration timeout) throws IOException, InterruptedException {
        List<Integer> nodes = IntStream.range(0, ground.size()).boxed().toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Void> restored : threads.invokeAll(nodes.stream().<Callable<Void>>map(node -> () -> {
                restoreNode(node, file, machines, timeout);
                return null;
            }).toList())) {
                restored.get();
            }
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException ofNode) {
                throw ofNode;
            }
            throw new ClusterFailure("cannot restore the backup: " + failed.getCause().getMessage(), failed.getCause());
        } finally {
            threads.shutdownNow();
        }
        machines.start(nodes);
    }

    private void restoreNode(int node, Path file, Machines machines, Duration timeout)
            throws IOException, InterruptedException {
        if (!system.start().image().isEmpty()) {
            machines.prepare(node, restoreCommand(IMAGE_PROGRAM, node, IMAGE_BACKUP), file, IMAGE_BACKUP, timeout);
            return;
        }
        Ran ran = ground.run(node, restoreCommand(system.start().program(), node, file.toString()), timeout);
        if (!ran.good()) {
            throw new IOException("the restore failed on node " + node + ": " + ShortText.beginning(ran.printed()));
        }
    }

    private List<String> restoreCommand(List<String> program, int node, String backup) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("restore", Integer.toString(node), "--from", backup, "--data-dir", ground.data(node)));
        return command;
    }

    private void await(int node, String goal, Duration timeout, Predicate<JsonNode> reached)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        while (system.nodes().status(rest(node), STATUS_TIMEOUT).filter(reached).isEmpty()) {
            if (System.nanoTime() - begun > timeout.toNanos()) {
                throw new IOException("node " + node + " did not " + goal + " within " + timeout.toSeconds() + " s");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private String request(int node, String method, String path, String body, Duration timeout) throws IOException {
        return body(node, send(node, method, path, body, timeout));
    }

    private HttpResponse<String> send(int node, String method, String path, String body, Duration timeout)
            throws IOException {
        return system.nodes().ask(rest(node), method, path, body, timeout)
                .orElseThrow(() -> new IOException("node " + node + " did not respond to " + method + " " + path));
    }

    private static String body(int node, HttpResponse<String> response) throws IOException {
        if (response.statusCode() / 100 != 2) {
            throw new IOException("node " + node + " responded to " + response.request().method() + " "
                    + response.uri().getPath() + " with status " + response.statusCode() + ": "
                    + ShortText.beginning(response.body()));
        }
        return response.body();
    }

    private InetSocketAddress rest(int node) {
        return ground.reached(node, system.client());
    }
}
