package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in this JVM, over real sockets. */
class ClusterTest {
    /** For tests that need one leader throughout. With short timeouts, a stall of the host causes an election. */
    private static final List<String> STABLE = List.of("--election-timeout", "2000-3000", "--heartbeat", "100");

    @TempDir
    private Path temporary;

    private LocalNodes open(String... flags) throws IOException {
        return open(List.of("--election-timeout", "300-600"), flags);
    }

    private LocalNodes open(List<String> timing, String... flags) throws IOException {
        return new LocalNodes(temporary, 3, Stream.concat(timing.stream(), Stream.of(flags)).toArray(String[]::new));
    }

    /** On a busy machine a leader may be lost just then: a client that is told to try again does, or that puts the same once more. */
    private static void put(LocalNodes nodes, int id, String path, String value) {
        HttpResponse<String> put = Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(30))
                .until(() -> nodes.send(id, "PUT", path, value), answer -> answer.statusCode() < 500);
        assertEquals(200, put.statusCode(), put.body());
    }

    @Tag("long")
    @Test
    void aWriteAtOneNodeIsReadAtEveryOther() throws IOException {
        try (LocalNodes nodes = open()) {
            nodes.awaitLeader();
            for (int id = 0; id < 3; id++) {
                put(nodes, id, "/kv/k", "from " + id);
                assertEquals("from " + id, nodes.read((id + 1) % 3, "/kv/k").body());
                assertEquals("" + (id + 1) % 3,
                        nodes.read((id + 1) % 3, "/kv/k").headers().firstValue("longhaul-node").get());
            }
            String large = "x".repeat(KeyOperation.MAX_VALUE);
            int follower = (nodes.awaitLeader() + 1) % 3;
            put(nodes, follower, "/kv/large", large);
            assertEquals(large, nodes.read(follower, "/kv/large").body());
        }
    }

    /** Each node answers each kind of read, and says which it was; a leader that is lost just then is no fault of the read. */
    @Tag("extended")
    @Test
    void aReadIsMadeSureOfAsTheClientWants() throws IOException {
        try (LocalNodes nodes = open("--reads", "lease")) {
            nodes.awaitLeader();
            put(nodes, 0, "/kv/k", "v");
            for (int id = 0; id < 3; id++) {
                int asked = id;
                for (String kind : List.of("log", "index", "lease", "follower", "stale")) {
                    Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> {
                        HttpResponse<String> read = nodes.get(asked, "/kv/k?read=" + kind);
                        String how = read.headers().firstValue("longhaul-read").orElse("");
                        boolean leads = nodes.leader() == asked;
                        return read.body().equals("v") && how.equals(kind.equals("follower") && leads ? "index" : kind);
                    });
                }
            }
        }
    }

    @Tag("extended")
    @Test
    void aNodeWhoseDataAreGoneSaysSoWhenItRejoins() throws IOException {
        try (LocalNodes nodes = open()) {
            int lost = (nodes.awaitLeader() + 1) % 3;
            put(nodes, lost, "/kv/k", "v");
            nodes.stop(lost);
            nodes.start(lost);
            nodes.awaitLeader();
            assertEquals(List.of(), nodes.remarks);
            nodes.stop(lost);
            Files.move(temporary.resolve("node-" + lost), temporary.resolve("gone"));
            nodes.start(lost);
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !nodes.remarks.isEmpty());
            String said = nodes.remarks.get(0);
            assertTrue(said.startsWith(lost + ": --data-dir " + temporary.resolve("node-" + lost) + " was empty"),
                    said);
        }
    }

    @Tag("extended")
    @Test
    void aNodeWithOtherMembersIsToldThatAllNeedTheSame() throws IOException {
        List<String> said = new CopyOnWriteArrayList<>();
        try (LocalNodes nodes = open()) {
            nodes.awaitLeader();
            NodeConfig fourth = new ConfigReader(Flags.read(new String[]{"3", "--listen", "127.0.0.1:0", "--rest",
                    "127.0.0.1:0", "--data-dir", temporary.resolve("node-3").toString(), "--peers", "0="
                            + nodes.peerAddress(0) + ",1=" + nodes.peerAddress(1) + ",2=" + nodes.peerAddress(2)
                            + ",3=127.0.0.1:1"}))
                    .toConfig();
            RunningNode node = new RunningNode(fourth, said::add, new Remarks(said::add), false);
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !said.isEmpty());
            node.close();
            assertTrue(said.get(0).contains("closes them immediately") && said.get(0).contains("same IDs in --peers"),
                    said::toString);
            assertTrue(nodes.remarks.stream().anyMatch(text -> text.contains("node 3 tried to connect")),
                    nodes.remarks::toString);
        }
    }

    @Tag("long")
    @Test
    void aFollowerRedirectsWhenToldTo() throws IOException {
        try (LocalNodes nodes = open(STABLE, "--follower", "redirect")) {
            int leader = nodes.awaitLeader();
            int follower = (leader + 1) % 3;
            Awaitility.await().until(
                    () -> nodes.send(follower, "PUT", "/kv/k?x=1", "v").headers().firstValue("location").isPresent());
            HttpResponse<String> redirected = nodes.send(follower, "PUT", "/kv/k?x=1", "v");
            assertEquals(307, redirected.statusCode());
            assertEquals("" + leader, redirected.headers().firstValue("longhaul-leader").get());
            assertEquals("http://" + nodes.rest(leader) + "/kv/k?x=1",
                    redirected.headers().firstValue("location").get());
        }
    }

    @Tag("long")
    @Test
    void aStoppedNodeComesBackWithWhatItHadAndCatchesUp() throws IOException {
        try (LocalNodes nodes = open(STABLE)) {
            int first = nodes.awaitLeader();
            put(nodes, first, "/kv/a", "1");
            nodes.stop(first);
            int second = Awaitility.await().atMost(Duration.ofSeconds(30)).until(nodes::leader,
                    leader -> leader >= 0 && leader != first);
            put(nodes, second, "/kv/b", "2");
            // Its timer expires long before the others would start an election.
            nodes.start(first, "--election-timeout", "300-600");
            Awaitility.await().atMost(Duration.ofSeconds(20))
                    .until(() -> nodes.get(first, "/kv/b?stale=true").statusCode() == 200);
            assertEquals("1", nodes.get(first, "/kv/a?stale=true").body());
            assertEquals(second, nodes.awaitLeader(), "the returned node did not disturb");
        }
    }

    @Tag("extended")
    @Test
    void aDirectionThatStopsLeavesTheOthersUntouched() throws IOException {
        try (LocalNodes nodes = open(STABLE)) {
            int leader = nodes.awaitLeader();
            int cut = (leader + 1) % 3;
            int other = (leader + 2) % 3;
            nodes.relay(cut, other).stop();
            nodes.relay(other, cut).stop();
            assertEquals("{\"peer\":" + other + ",\"round_trip_ns\":[],\"lost\":2}",
                    nodes.send(cut, "POST", "/probe/" + other + "?count=2&timeout_ms=200", "").body());
            for (int[] pair : new int[][]{{leader, cut}, {leader, other}, {cut, leader}, {other, leader}}) {
                String probe = nodes.send(pair[0], "POST", "/probe/" + pair[1] + "?count=3", "").body();
                assertTrue(
                        probe.matches(
                                "\\{\"peer\":" + pair[1] + ",\"round_trip_ns\":\\[[0-9]+,[0-9]+,[0-9]+],\"lost\":0}"),
                        probe);
            }
            put(nodes, cut, "/kv/k", "v");
            assertEquals("" + leader, nodes.status(other, "leader"));
        }
    }

    @Tag("long")
    @Test
    void aLeaderThatIsNotHeardIsReplacedAndOneThatHearsNobodyStepsDown() throws IOException {
        try (LocalNodes nodes = open()) {
            int deaf = nodes.awaitLeader();
            nodes.relay((deaf + 1) % 3, deaf).stop();
            nodes.relay((deaf + 2) % 3, deaf).stop();
            Awaitility.await().atMost(Duration.ofSeconds(20))
                    .until(() -> !nodes.status(deaf, "state").equals("Leader"));
            int next = (deaf + 1) % 3;
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> nodes.send(next, "PUT", "/kv/k", "v",
                    "Longhaul-Timeout-Ms", "1000").statusCode() == 200);
            nodes.relay((deaf + 1) % 3, deaf).resume();
            nodes.relay((deaf + 2) % 3, deaf).resume();
            nodes.awaitLeader();
        }
    }

    @Tag("long")
    @Test
    void withoutAMajorityAWriteTimesOutAndSaysThatItsOutcomeIsUnknown() throws IOException {
        try (LocalNodes nodes = open(STABLE, "--protection", "none")) {
            int leader = nodes.awaitLeader();
            nodes.stop((leader + 1) % 3);
            nodes.stop((leader + 2) % 3);
            HttpResponse<String> put = nodes.send(leader, "PUT", "/kv/k", "v", "Longhaul-Timeout-Ms", "200");
            assertEquals(504, put.statusCode());
            assertTrue(put.body().startsWith("{\"error\":\"unknown outcome: the request timed out\""), put.body());
            assertTrue(put.body().contains("the write may still take effect"), put.body());
            HttpResponse<String> get = nodes.send(leader, "GET", "/kv/k", "", "Longhaul-Timeout-Ms", "200");
            assertEquals(504, get.statusCode());
            assertTrue(get.body().contains("retry the read"), get.body());
        }
    }

    @Test
    void withoutALeaderAClientIsToldToTryAgain() throws IOException {
        try (LocalNodes nodes = open()) {
            int leader = nodes.awaitLeader();
            nodes.stop((leader + 1) % 3);
            nodes.stop((leader + 2) % 3);
            Awaitility.await().atMost(Duration.ofSeconds(20))
                    .until(() -> nodes.status(leader, "leader").equals("null"));
            HttpResponse<String> put = nodes.send(leader, "PUT", "/kv/k", "v");
            assertEquals(503, put.statusCode());
            assertEquals("1", put.headers().firstValue("retry-after").get());
            assertTrue(put.body().startsWith("{\"error\":\"no leader\""), put.body());
        }
    }

    @Tag("extended")
    @Test
    void concurrentIncrementsAllCount() throws IOException {
        try (LocalNodes nodes = open()) {
            nodes.awaitLeader();
            List<CompletableFuture<Integer>> all = IntStream.range(0, 60)
                    .mapToObj(i -> CompletableFuture
                            .supplyAsync(() -> nodes.send(i % 3, "POST", "/kv/n/increment", "").statusCode()))
                    .toList();
            List<Integer> answers = all.stream().map(CompletableFuture::join).toList();
            int done = Collections.frequency(answers, 200);
            int unknown = Collections.frequency(answers, 504);
            int sum = Integer.parseInt(nodes.read(0, "/kv/n").body());
            assertTrue(done > 0 && done <= sum && sum <= done + unknown, () -> sum + " after " + answers);
        }
    }

    @Tag("long")
    @Test
    void eventsArriveAsTheyHappenWithTheirOwnTime() throws IOException {
        try (LocalNodes nodes = open(STABLE)) {
            int leader = nodes.awaitLeader();
            int follower = (leader + 1) % 3;
            try (EventReader events = new EventReader(nodes.rest(follower), 0)) {
                long stopping = System.nanoTime();
                nodes.stop(leader);
                String line = events.next();
                while (!line.contains("\"type\":\"leader\"") || line.contains("\"leader\":" + leader + ",")
                        || line.contains("null")) {
                    line = events.next();
                }
                long at = Long.parseLong(line.replaceAll(".*\"at\":([0-9]+).*", "$1"));
                assertTrue(at > stopping && at <= System.nanoTime(), line);
            }
        }
    }

    @Tag("long")
    @Test
    void theMonitorShowsWhoLeadsAndWhoCannotBeReached() throws IOException {
        try (LocalNodes nodes = open(STABLE)) {
            int leader = nodes.awaitLeader();
            int down = (leader + 1) % 3;
            Address gone = nodes.rest(down);
            nodes.stop(down);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            Address follower = nodes.rest((leader + 2) % 3);
            new Monitor(List.of(nodes.rest(leader), gone, follower),
                    new PrintStream(bytes, true, StandardCharsets.UTF_8)).print();
            List<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().toList();
            assertEquals(4, lines.size());
            assertTrue(
                    lines.get(1).matches(
                            nodes.rest(leader) + " +" + leader + " +Leader +[0-9]+ +" + leader + " +[0-9]+ +0"),
                    lines.get(1));
            assertTrue(lines.get(2).matches(gone + " +- +unreachable +- +- +- +-"), lines.get(2));
            assertTrue(lines.get(3).contains("Follower"), lines.get(3));
        }
    }

    /** The election timeout is so long that without a transfer nobody could lead when the old leader has just stopped. */
    @Tag("extended")
    @Test
    void aLeaderThatIsToldToStopHandsItsLeadershipOnFirst() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 3, "--election-timeout", "3000-4000")) {
            int leader = nodes.awaitLeader();
            // the versions that the others tell are those of the present program
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(
                    () -> nodes.get(leader, "/status").body().matches(".*\"versions\":\\{\"[0-2]\":3,\"[0-2]\":3}.*"));
            nodes.stop(leader);
            assertTrue(nodes.leader() != leader && nodes.leader() >= 0, () -> "node " + leader + " led");
        }
    }

    @Tag("long")
    @Test
    void leadershipIsHandedToWhoIsNamed() throws IOException {
        try (LocalNodes nodes = open(STABLE)) {
            int leader = nodes.awaitLeader();
            int next = (leader + 1) % 3;
            Awaitility.await().atMost(Duration.ofSeconds(30))
                    .until(() -> nodes.send(leader, "POST", "/leader?to=" + next, "").body()
                            .equals("{\"leader\":" + next + "}") || nodes.leader() == next);
            assertEquals(409, nodes.send(next, "POST", "/leader?to=9", "").statusCode());
            assertEquals(405, nodes.get(next, "/leader").statusCode());
        }
    }

    @Tag("extended")
    @Test
    void trafficIsCountedPerPeer() throws IOException {
        try (LocalNodes nodes = open()) {
            int leader = nodes.awaitLeader();
            int follower = (leader + 1) % 3;
            String body = nodes.get(leader, "/status").body();
            assertTrue(body.matches(".*\"traffic\":\\{.*\"" + follower
                    + "\":\\{\"messages\":[1-9][0-9]*,\"bytes\":[1-9][0-9]*,\"dropped\":0}.*"), body);
        }
    }

    @Tag("extended")
    @Test
    void aDistanceThatTheTimeoutsDoNotFitIsSaid() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 2, "--election-timeout", "40-80")) {
            nodes.relay(0, 1).delay(30);
            nodes.relay(1, 0).delay(30);
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> nodes.remarks.size() >= 2);
            String warning = "the RTT to the nearest quorum is ";
            assertTrue(nodes.remarks.stream().allMatch(text -> text.substring(3).startsWith(warning)),
                    nodes.remarks::toString);
            String status = nodes.get(0, "/status").body();
            assertTrue(status.contains("\"round_trip_ms\":{\"1\":") && status.contains("\"warning\":\"" + warning),
                    status);
        }
    }

    /** Small segments, so that the log is compacted soon: a node that was away gets the snapshot, and all go on over restarts. */
    @Tag("extended")
    @Test
    void aNodeThatNeedsEntriesThatAreGoneGetsTheSnapshot() throws IOException {
        try (LocalNodes nodes = open("--segment-bytes", "65536")) {
            int leader = nodes.awaitLeader();
            int away = (leader + 1) % 3;
            String value = "x".repeat(5000);
            put(nodes, leader, "/kv/k0", "old");
            // nobody compacts before it knows that all others understand snapshots
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> IntStream.range(0, 3)
                    .allMatch(id -> nodes.get(id, "/status").body()
                            .matches(".*\"versions\":\\{\"[0-2]\":3,\"[0-2]\":3}.*")));
            nodes.stop(away);
            for (int i = 0; i < 60; i++) {
                put(nodes, leader, "/kv/k" + i % 20, value + i);
            }
            Awaitility.await().atMost(Duration.ofSeconds(30))
                    .until(() -> Integer.parseInt(nodes.status(leader, "snapshot_index")) > 30);
            nodes.start(away);
            Awaitility.await().atMost(Duration.ofSeconds(30))
                    .until(() -> nodes.get(away, "/kv/k19?stale=true").body().equals(value + 59));
            assertTrue(Integer.parseInt(nodes.status(away, "snapshot_index")) > 30);
            for (int id = 0; id < 3; id++) {
                nodes.stop(id);
            }
            for (int id = 0; id < 3; id++) {
                nodes.start(id);
            }
            for (int id = 0; id < 3; id++) {
                int asked = id;
                Awaitility.await().atMost(Duration.ofSeconds(60))
                        .until(() -> nodes.get(asked, "/kv/k0").body().equals(value + 40));
            }
        }
    }
}
