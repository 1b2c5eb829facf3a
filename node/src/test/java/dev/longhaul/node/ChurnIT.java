package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.client.LonghaulClient;
import dev.longhaul.client.NotDoneException;
import dev.longhaul.client.UnknownOutcomeException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes that are killed, paused, removed and taken in again while clients count and the log is compacted: each step of a count is there once, whatever
 * happened. {@code -Dlonghaul.churn=1000} for a longer run; {@code -Dlonghaul.seed=} repeats what is done to whom.
 */
@Tag("extended")
class ChurnIT {
    private static final int FIRST = 3;
    private static final int NODES = 5;
    private static final int CLIENTS = 3;
    private static final int STEPS = Integer.getInteger("longhaul.churn", 30);
    /** Without it the clients would take the time that nodes need to start. */
    private static final long PAUSE_BETWEEN_COUNTS = 5_000_000;
    private static final int LONGEST_PAUSE_MS = 1500;
    private static final long SEED = Long.getLong("longhaul.seed", 1);

    @TempDir
    private Path temporary;
    private final Random random = new Random(SEED);
    private final NodeProcess[] nodes = new NodeProcess[NODES];
    private final boolean[] member = new boolean[NODES];
    private final int[] rest = new int[NODES];
    private final int[] listen = new int[NODES];
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.ALWAYS).connectTimeout(Duration.ofSeconds(2)).build();
    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    private volatile boolean counting = true;

    private List<String> options = List.of();

    /** Nodes start in half of the time from classes that are loaded already. */
    private void archiveClasses() throws IOException {
        Path archive = temporary.resolve("classes.jsa");
        options = List.of("-XX:ArchiveClassesAtExit=" + archive);
        start(0, "--peers", "0=127.0.0.1:" + listen[0]);
        await("a write", () -> {
            HttpResponse<String> answer = ask(0, "PUT", "/kv/k");
            return answer != null && answer.statusCode() == 200;
        });
        nodes[0].terminate();
        nodes[0].waitFor();
        delete(0);
        options = List.of("-XX:SharedArchiveFile=" + archive);
    }

    @BeforeEach
    void start() throws IOException {
        for (int id = 0; id < NODES; id++) {
            rest[id] = Ports.free();
            listen[id] = Ports.free();
        }
        archiveClasses();
        for (int id = 0; id < FIRST; id++) {
            member[id] = true;
            start(id, "--peers", String.join(",", IntStream.range(0, FIRST)
                    .mapToObj(peer -> peer + "=127.0.0.1:" + listen[peer]).toList()));
        }
    }

    @AfterEach
    void stop() {
        counting = false;
        clients.shutdownNow();
        Arrays.stream(nodes).filter(node -> node != null).forEach(NodeProcess::kill);
    }

    private void start(int id, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(Integer.toString(id), "--listen", "127.0.0.1:" + listen[id],
                "--rest", "127.0.0.1:" + rest[id], "--data-dir", temporary.resolve("node-" + id).toString(),
                "--election-timeout", "500-1000", "--segment-bytes", "65536", "--seed", Long.toString(SEED)));
        arguments.addAll(List.of(more));
        nodes[id] = new NodeProcess(options, arguments.toArray(String[]::new));
        String said = nodes[id].line();
        assertTrue(said.contains(" ready: "), said);
    }

    /** By its first command, or by the one that joins: for a node that has been a member both are right. */
    private void startAgain(int id) throws IOException {
        int other = pick(any -> member[any] && any != id);
        start(id, "--join", "127.0.0.1:" + rest[other]);
    }

    private int pick(IntPredicate which) {
        int[] those = IntStream.range(0, NODES).filter(which).toArray();
        return those[random.nextInt(those.length)];
    }

    private HttpResponse<String> ask(int id, String method, String target) {
        try {
            return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + rest[id] + target))
                    .timeout(Duration.ofSeconds(20)).method(method, HttpRequest.BodyPublishers.noBody()).build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private static void await(String what, Callable<Boolean> goal) {
        Awaitility.await(what + ", seed " + SEED).atMost(Duration.ofSeconds(120)).pollInterval(Duration.ofMillis(20))
                .until(goal);
    }

    /** Counts in a key of its own. Returns how many steps were acknowledged; beside them only those may be in the sum of which nothing is known. */
    private long count(int client) {
        List<URI> all = Arrays.stream(rest).mapToObj(port -> URI.create("http://127.0.0.1:" + port)).toList();
        long acknowledged = 0;
        long unknown = 0;
        long sum = 0;
        try (LonghaulClient longhaul = new LonghaulClient(all, Duration.ofSeconds(60))) {
            while (counting) {
                LockSupport.parkNanos(PAUSE_BETWEEN_COUNTS);
                try {
                    long next = longhaul.increment("count-" + client, 1);
                    acknowledged++;
                    assertTrue(next > sum && next >= acknowledged && next <= acknowledged + unknown, "client " + client
                            + ": " + next + " after " + sum + "; " + acknowledged + " acknowledged, " + unknown
                            + " unknown");
                    sum = next;
                } catch (UnknownOutcomeException e) {
                    unknown++;
                } catch (NotDoneException e) {
                    continue;
                }
            }
        }
        return acknowledged;
    }

    private void killOrPause(int id) throws IOException, InterruptedException {
        if (random.nextBoolean()) {
            nodes[id].kill();
            startAgain(id);
        } else {
            signal(id, "STOP");
            Thread.sleep(random.nextInt(LONGEST_PAUSE_MS));
            signal(id, "CONT");
        }
    }

    private void signal(int id, String name) throws IOException, InterruptedException {
        assertEquals(0, new ProcessBuilder("kill", "-" + name, Long.toString(nodes[id].pid())).start().waitFor());
    }

    /** Its data go with it, or stay for when it comes back. */
    private void remove(int id) throws IOException {
        await("node " + id + " leaves", () -> {
            HttpResponse<String> answer = ask(pick(any -> member[any]), "DELETE", "/members/" + id);
            return answer != null && (answer.statusCode() == 200 || answer.body().contains("no such member"));
        });
        member[id] = false;
        nodes[id].kill();
        nodes[id] = null;
        if (random.nextBoolean()) {
            delete(id);
        }
    }

    private void delete(int id) throws IOException {
        try (Stream<Path> files = Files.walk(temporary.resolve("node-" + id))) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> assertTrue(file.toFile().delete()));
        }
    }

    private void add(int id) throws IOException {
        startAgain(id);
        await("node " + id + " joins", () -> {
            HttpResponse<String> answer = ask(id, "GET", "/members");
            return answer != null && answer.body().contains("{\"id\":" + id + ",\"role\":\"voter\"");
        });
        member[id] = true;
    }

    @Test
    void everyStepIsCountedOnceWhateverHappensToTheNodes() throws Exception {
        List<Future<Long>> counts = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            int own = client;
            counts.add(clients.submit(() -> count(own)));
        }
        int changes = 0;
        for (int step = 0; step < STEPS; step++) {
            long members = IntStream.range(0, NODES).filter(id -> member[id]).count();
            if (random.nextBoolean()) {
                killOrPause(pick(id -> member[id]));
            } else if (members == NODES || members > 3 && random.nextBoolean()) {
                remove(pick(id -> member[id]));
                changes++;
            } else {
                add(pick(id -> !member[id]));
                changes++;
            }
        }
        counting = false;
        long counted = 0;
        for (Future<Long> count : counts) {
            counted += sum(count);
        }
        assertTrue(counted > STEPS, counted + " steps counted");
        System.out.println(STEPS + " steps, " + changes + " changes of members, " + counted + " counted, seed " + SEED);
    }

    private static long sum(Future<Long> count) throws InterruptedException {
        try {
            return count.get();
        } catch (ExecutionException e) {
            throw new AssertionError("seed " + SEED, e.getCause());
        }
    }
}
