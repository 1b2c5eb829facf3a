package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.tool.diagnosis.Fixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a period in the logs ends, and what the advice says of logs that explain little. */
@Isolated("captures the console")
class AdviseOutagesTest {
    @TempDir
    private Path folder;
    private final List<String> files = new ArrayList<>();

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
        files.add("@/" + name);
    }

    private void copy(String incident, UnaryOperator<String> edit) throws IOException {
        try (Stream<Path> logs = Files.list(Fixture.directory(incident))) {
            for (Path log : logs.filter(file -> file.toString().endsWith(".gz")).sorted().toList()) {
                write(log.getFileName().toString().replace(".gz", ""),
                        edit.apply(String.join("\n", Fixture.text(log))));
            }
        }
    }

    private String advise() {
        return Console.run(folder, 0, "advise --runs @/out " + String.join(" ", files)).replaceAll("[\\s\\h]+", " ");
    }

    private Path written() {
        return folder.resolve("out").toFile().listFiles()[0].toPath();
    }

    private JsonNode json() throws IOException {
        assertThat(Schemas.checkDirectory(written())).containsExactly("advice.json");
        return new ObjectMapper().readTree(written().resolve("advice.json").toFile()).get("logs");
    }

    private JsonNode onlyPeriod() throws IOException {
        assertThat(json().get("elections")).hasSize(1);
        return json().at("/elections/0");
    }

    private JsonNode afterColdStart() throws IOException {
        assertThat(json().get("elections")).hasSize(2);
        return json().at("/elections/1");
    }

    /** Real logs of Vault, whose audit file could not be opened. No node accepted a write for the last 28 s. */
    @Test
    void winnersWhoseSetupFailsEndNoOutage() throws IOException {
        copy("cases/failed-setup", UnaryOperator.identity());

        assertThat(advise()).contains("in 1 period. The cluster still has none", "No timeout prevents that")
                .doesNotContain("observed", "unknown", "audit table");
        assertThat(onlyPeriod().get("cause").asText()).isEqualTo("setup");
        assertThat(onlyPeriod().get("min_length_ms").asLong()).isBetween(27_500L, 29_500L);
    }

    @Test
    void aSlowSetupIsPartOfTheOutage() throws IOException {
        copy("cases/slow-setup", UnaryOperator.identity());

        assertThat(advise()).contains("The cluster has one when the logs end", "after the win");
        assertThat(afterColdStart().get("min_length_ms").asLong()).isBetween(140_000L, 140_700L);
        assertThat(afterColdStart().get("length_ms").asLong()).isBetween(140_600L, 141_000L);
        assertThat(afterColdStart().get("setup_ms").asLong()).isEqualTo(140_090L);
    }

    @Test
    void aStandbysSetupEndsNoOutage() throws IOException {
        String lock = "2026-11-03T09:10:00.620Z [INFO]  core: acquired lock";
        copy("cases/slow-setup", text -> text.replace(lock,
                "2026-11-03T09:10:00.600Z [INFO]  core: post-unseal setup complete\n" + lock));
        advise();

        assertThat(afterColdStart().get("min_length_ms").asLong()).isGreaterThan(140_000L);
    }

    @Test
    void aSetupThatNeverEndsLastsUntilTheLogsDo() throws IOException {
        copy("cases/slow-setup", text -> text.replaceAll(".*09:12:20.660Z.*\n", ""));

        assertThat(advise()).contains("The cluster still has none");
        assertThat(afterColdStart().get("min_length_ms").asLong()).isBetween(599_000L, 600_000L);
    }

    @Test
    void aClusterWhoseFirstSetupFailsNeverHadALeader() throws IOException {
        write("a.log", """
                2026-05-01T10:00:00.000Z [INFO]  storage.raft: election won: term=3 tally=1
                2026-05-01T10:00:00.100Z [INFO]  core: acquired lock, enabling active operation
                2026-05-01T10:00:00.200Z [ERROR] core: post-unseal setup failed: error=x
                2026-05-01T10:00:30.100Z [INFO]  core: acquired lock, enabling active operation
                2026-05-01T10:00:30.200Z [ERROR] core: post-unseal setup failed: error=x
                """);

        assertThat(advise()).contains("No leader for at least 30.2 s", "still has none");
        assertThat(onlyPeriod().get("cause").asText()).isEqualTo("setup");
    }

    @Test
    void onALockAFailedSetupAndTheNextFailoverAreOnePeriod() throws IOException {
        copy("cases/lock-storage", text -> text.replace("10.394Z [INFO]  core: post-unseal setup complete",
                "10.394Z [ERROR] core: post-unseal setup failed"));
        advise();

        assertThat(json().get("elections").findValuesAsText("cause")).containsExactly("unknown", "setup");
        assertThat(json().at("/elections/1/min_length_ms").asLong()).isEqualTo(21_473 - 8_164);
    }

    @Test
    void aConsulLeaderThatCannotEstablishItselfEndsNoOutage() throws IOException {
        String at = "2026-05-01T10:%s.000Z [INFO]  agent.server.raft: %s\n";
        write("a.log", at.formatted("00:00", "election won: term=5 tally=2")
                + at.formatted("00:09", "failed to establish leadership: error=x")
                + at.formatted("00:09", "attempting to transfer leadership")
                + at.formatted("00:10", "entering follower state") + at.formatted("01:00", "snapshot complete"));
        write("b.log", at.formatted("00:00", "entering follower state")
                + at.formatted("00:11", "election won: term=6 tally=2") + at.formatted("01:00", "snapshot complete"));
        advise();

        assertThat(onlyPeriod().get("cause").asText()).isEqualTo("setup");
        assertThat(onlyPeriod().get("min_length_ms").asLong()).isGreaterThanOrEqualTo(11_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"03:16:33,500 INFO: updated leader lock during promote | 23500 | 33600",
            "03:16:33.000 UTC [7] LOG:  database system is ready to accept connections | 23000 | 33001"})
    void aPromotionEndsWhenPostgresqlServes(String line, long least, long most) throws IOException {
        copy("cases/frozen-primary", text -> text.replace("03:16:33,600", line + "\n2026-10-06 03:16:33,600"));
        advise();

        assertThat(onlyPeriod().get("min_length_ms").asLong()).isEqualTo(least);
        assertThat(onlyPeriod().get("length_ms").asLong()).isBetween(most - 1, most + 1);
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void aPrimaryThatStandsStillWithinItsLoopWasPaused(int logs) throws IOException {
        copy("cases/frozen-primary", UnaryOperator.identity());
        files.subList(logs, files.size()).clear();

        assertThat(advise()).contains("stood still for 27 s to 37 s", "CPU limits, swapping")
                .doesNotContain("longhaul record");
        assertThat(onlyPeriod().get("cause").asText()).isEqualTo("pause");
    }

    @Test
    void aPrimaryThatLoggedMeanwhileGetsNoCauseButTheNearestFacts() throws IOException {
        copy("cases/frozen-primary", text -> text.replace("03:16:47,000",
                "03:16:40,000 WARNING: Connection dropped: secret\n2026-10-06 03:16:47,000"));

        assertThat(advise()).contains("db1.log logged no progress for 37 s", "db1.log could not renew its lock")
                .doesNotContain("secret");
        assertThat(onlyPeriod().get("cause").asText()).isEqualTo("unknown");
        assertThat(onlyPeriod().get("facts").findValuesAsText("kind")).contains("silent", "lock_lost");
        assertThat(written().resolve("advice.html")).content().contains("could not renew its lock");
    }

    @Test
    void aRaftPeriodWithoutACauseListsTheNearestFacts() throws IOException {
        write("a.log", """
                2026-05-01T10:00:00.000Z [INFO]  storage.raft: election won: term=2 tally=2
                2026-05-01T10:05:20.900Z [WARN]  storage.raft: failed to contact: server-id=b time=1.19s
                2026-05-01T10:05:20.900Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down
                2026-05-01T10:05:40.000Z [INFO]  storage.raft: election won: term=6 tally=2
                """);

        assertThat(advise()).contains("unknown", "a.log missed a follower for 1.19 s", "a.log lost its quorum");
    }

    @ParameterizedTest
    @CsvSource({"900, 660", "1, 660", "5000000, 0"})
    void aRunOfNulsIsSkipped(int length, int after) throws IOException {
        copy("etcd", UnaryOperator.identity());
        List<String> lines = new ArrayList<>(Files.readAllLines(folder.resolve("n0.log")));
        lines.set(after, "\0".repeat(length) + lines.get(after));
        Files.write(folder.resolve("n0.log"), lines);

        String screen = advise();

        assertThat(screen).contains("in 27 periods");
        assertThat(screen.contains("n0.log:661. Lines may be missing there")).isEqualTo(after > 0);
        assertThat(json().get("holes")).hasSize(after > 0 ? 1 : 0);
    }

    @Test
    void aQuietLogWithAHoleDoesNotShowALeaderThroughout() throws IOException {
        String line = "2026-05-0%d 10:00:00.000000 I | mvcc: finished scheduled compaction at 5\n";
        write("a.log", line.formatted(1) + "2026-05-02 10:00:00.000000 I | raft: a1 became leader at term 1\0\0\0\0"
                + line.formatted(8));

        assertThat(advise()).contains("No election in 7 d", "a.log:2").doesNotContain("throughout");
    }

    @Test
    void aLogInUtf16WithoutAMarkIsStillRefused() throws IOException {
        Files.writeString(folder.resolve("a.log"), "2026-05-01 10:00:00.000000 I | mvcc: x", StandardCharsets.UTF_16LE);

        assertThat(Console.run(folder, 2, "advise --runs @/out @/a.log")).contains("UTF-16");
    }
}
