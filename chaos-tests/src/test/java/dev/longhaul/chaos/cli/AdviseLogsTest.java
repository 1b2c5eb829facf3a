package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.tool.diagnosis.Fixture;
import dev.longhaul.regions.Exposure;
import dev.longhaul.regions.World;
import dev.longhaul.text.Warnings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class AdviseLogsTest {
    @TempDir
    private Path directory;
    private Path written;

    /** Runs the command, checks the size of its screen and the schema of its JSON, and returns the screen. */
    private String advise(List<Path> logs, Object... more) throws IOException {
        Warnings.clear();
        Path runs = directory.resolve("runs");
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(
                    new CommandLine(new AdviseCommand()).execute(Stream.of(logs, List.of(more), List.of("--runs", runs))
                            .flatMap(List::stream).map(Object::toString).toArray(String[]::new)))
                    .isZero();
        } finally {
            System.setOut(console);
        }
        written = runs.toFile().listFiles()[0].toPath();
        assertThat(Schemas.checkDirectory(written)).containsExactly("advice.json");
        String screen = printed.toString(StandardCharsets.UTF_8);
        assertThat(screen.lines()).hasSizeLessThanOrEqualTo(25);
        return screen;
    }

    private static String words(String screen) {
        return screen.replaceAll("\\s+", " ");
    }

    /** Advises on the real logs of one incident. */
    private String incident(String name, Object... more) throws IOException {
        try (Stream<Path> files = Files.list(Fixture.directory("cases").resolve(name))) {
            return words(advise(files.sorted().toList(), more));
        }
    }

    private List<String> column(String key) throws IOException {
        return json().get("elections").valueStream().map(period -> period.get(key).asText()).toList();
    }

    private JsonNode json() throws IOException {
        return new ObjectMapper().readTree(written.resolve("advice.json").toFile()).get("logs");
    }

    @Test
    void etcdsLogsGiveCausesSettingsAndLinesForATopology() throws IOException {
        String screen = advise(new Fixture("etcd").files());

        assertThat(screen).startsWith("No leader for ")
                .contains("in 27 periods. The cluster has one when the logs end.",
                        "election-timeout=10000 would have prevented at least 12", "For the cause 'disk'",
                        "It omits 8 periods without a spurious election.")
                .containsPattern("5000 +prevents 4 to 15 +adds up to 8 s");
        assertThat(Files.readAllLines(written.resolve("elections.csv"))).hasSize(28)
                .startsWith("time,term,old_leader,cause,gap_ms,min_gap_ms,start,outcome,length_ms,min_length_ms,down,"
                        + "setup_ms")
                .anyMatch(row -> row
                        .startsWith("2027-01-04T22:20:51.796Z,9," + Fixture.directory("etcd").resolve("n2.log")
                                + ",disk,6760,6760,"));
        assertThat(written.resolve("advice.html")).content().contains("Periods without a leader", "<svg");
        Schemas.check("scenario", written.resolve("replay.yaml"));

        Path topology = Files.writeString(directory.resolve("sites.yaml"), """
                title: t
                source: assumed
                nodes: [a, a, a]
                local: {roundTrip: 0.3, source: assumed}
                """ + screen.lines().filter(line -> line.matches(" +(observed|disturbances|- ).*"))
                .map(line -> line.substring(2)).collect(Collectors.joining("\n")));
        Exposure exposure = World.load(topology.toString()).exposure();
        assertThat(exposure.observed().get(0).elections()).isEqualTo(19);
        assertThat(exposure.disturbances()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"openbao | performance_multiplier=2 (from the logs)",
            "consul | raft_multiplier=2 (from the logs)", "patroni | retry_timeout=10 (assumed)"})
    void eachProductGetsOnlyLongerSettingsOfItsOwn(String system, String read) throws IOException {
        assertThat(advise(new Fixture(system).files())).contains(read);

        JsonNode current = json().get("settings");
        assertThat(json().get("longer")).isNotEmpty().allSatisfy(longer -> {
            assertThat(longer.get("added_failover_ms").asLong()).isPositive();
            current.properties().forEach(value -> assertThat(longer.get("values").get(value.getKey()).asLong())
                    .isGreaterThanOrEqualTo(value.getValue().asLong()));
        });
    }

    @Test
    void aMissingLogIsNamed() throws IOException {
        assertThat(words(advise(new Fixture("patroni").files().subList(0, 2))))
                .contains("in at least 9 periods", "To explain 2 periods, add the log of n2 for that time.")
                .doesNotContain("observed");
    }

    @Test
    void aMissingLeaderOfSkippedTermsIsNamedByItsAddress() throws IOException {
        assertThat(words(advise(new Fixture("consul").files().subList(0, 2))))
                .contains("add the log of 198.19.206.37:7002 ");
    }

    @Test
    void aConfigurationFileSuppliesTheSettings() throws IOException {
        Path file = Files.writeString(directory.resolve("patroni.yml"), "ttl: 20\nloop_wait: 2\nretry_timeout: 5\n");

        assertThat(advise(new Fixture("patroni").files(), file)).contains("ttl=20, loop_wait=2, retry_timeout=5");
        assertThat(written.resolve("advice.html")).content().contains("patroni.yml:3: retry_timeout: 20");
        assertThat(String.join(" ", BadUsageTest.errors("advise", file.toString(),
                new Fixture("etcd").files().get(0).toString()))).contains("the logs are of etcd, but the settings");
    }

    @Test
    void anOutageAtTheEndIsTheFirstLine() throws IOException {
        assertThat(incident("leaderless"))
                .startsWith(
                        "No leader for at least 25 s of 41.2 s, in 1 period."
                                + " The cluster still has none when the logs end.")
                .doesNotContain("observed");
        assertThat(json().get("leader_at_end").asText()).isEqualTo("false");
        assertThat(column("outcome")).containsExactly("ongoing");
        assertThat(column("length_ms")).containsExactly("null");
    }

    @Test
    void anOldLeadersLogAloneShowsItsLossAndNamesTheOthers() throws IOException {
        assertThat(words(advise(List.of(Fixture.directory("cases/leaderless/e1.log.gz")))))
                .contains("do not show whether there is one", "add the log of 1edc238bf90deef1 and 2cc3e309f166e25f")
                .doesNotContain("observed");
        assertThat(column("outcome")).containsExactly("unseen");
    }

    @Test
    void failoversOnALockAreCountedWithoutAMultiplier() throws IOException {
        assertThat(incident("lock-storage")).contains("in 3 periods").doesNotContain("performance_multiplier");
        assertThat(column("cause")).containsOnly("unknown");
    }

    @Test
    void stoppedFollowersAreNamed() throws IOException {
        assertThat(incident("stopped-followers")).contains("quorum", ": bao-2 and bao-3", "Stop one node at a time")
                .doesNotContain("network", "silence", "Warning");
    }

    @Test
    void noTimeoutPreventsAFullDisk() throws IOException {
        assertThat(incident("full-disk")).contains("free space").doesNotContain("prevent", "pause", "disk_stall",
                "log of");
        // Two of the five winners could not even take the lock.
        assertThat(column("cause")).hasSize(3).containsOnly("disk");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cut-site", "cut-site-pre-vote"})
    void aNeighborOfTheOldLeaderEndsNoGap(String name) throws IOException {
        assertThat(incident(name)).contains("No setting would certainly have prevented").doesNotContain("length:");
        assertThat(column("gap_ms")).containsExactly("null");
        assertThat(json().at("/elections/0/min_gap_ms").asLong()).isGreaterThan(29_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"systemd-stop", "removed-leader"})
    void aDeliberateStopIsPlanned(String name) throws IOException {
        assertThat(incident(name)).contains("observed: {elections: 0,").doesNotContain("log of");
        assertThat(column("cause")).endsWith("planned");
    }

    @Test
    void failsafeModeIsNotAdvisedIfItIsOn() throws IOException {
        assertThat(incident("failsafe")).contains("look for packet loss", "failsafe_mode is on")
                .doesNotContain("failsafe_mode: true");
    }

    @Test
    void anInitializationIsNeitherTwoNodesNorAnElection() throws IOException {
        assertThat(incident("initialized")).startsWith("No election in ").contains("logs of 1 node");
    }

    @Test
    void aRateCoversOnlyTheTimeOfAllLogs() throws IOException {
        Fixture fixture = new Fixture("openbao");
        List<Path> files = new ArrayList<>(fixture.files().subList(0, 1));
        for (Path file : fixture.files().subList(1, 3)) {
            List<String> lines = Fixture.text(file);
            files.add(Files.write(directory.resolve("n" + files.size() + ".log"),
                    lines.subList(lines.size() * 2 / 3, lines.size())));
        }

        assertThat(words(advise(files))).contains("in at least ", "periods may be missing", "n1.log");
        Instant from = Instant.parse(json().at("/observed/from").asText());
        long spurious = Fixture.diagnose("openbao", fixture.files()).stream()
                .filter(period -> period.cause().isSpurious() && Instant.EPOCH.plusNanos(period.time()).isAfter(from))
                .count();
        assertThat(json().at("/observed/elections").asLong()).isPositive().isEqualTo(spurious);
    }

    @Test
    void aCsvWithoutAHeaderIsReadAndAForeignFileIsSkipped() throws IOException {
        Path csv = Files.write(directory.resolve("export.csv"),
                Fixture.text(Fixture.directory("cases/cut-site/m1.log.gz"))
                        .stream().map(line -> "2027-01-05 15:58:23.980,\"" + line.replace("\"", "\"\"") + "\"")
                        .toList());
        Path foreign = Files.writeString(directory.resolve("nginx.log"), "2026/05/01 10:00:00 [error] no upstream\n");

        assertThat(words(advise(List.of(csv, foreign)))).contains("Skipped " + foreign);
        assertThat(column("term")).containsExactly("5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"W | etcdserver: request took too long; no line of level info",
            "I | raft: \"a1 became leader at term 7\"; cannot read",
            "[INFO] raft: Election won. Tally: 2; cannot read"})
    void logsThatCouldHideAnElectionGiveNoCount(String line, String reason) throws IOException {
        Path log = Files.write(directory.resolve("a.log"),
                List.of("2026-05-01 10:00:00.000000 " + line, "2026-05-08 10:00:00.000000 " + line));

        assertThat(words(advise(List.of(log)))).startsWith("The logs do not show whether").contains(reason)
                .doesNotContain("No election", "observed");
    }

    @Test
    void quietLogsGiveNoAdviceAndNoLineIsQuoted() throws IOException {
        Path log = Files.writeString(directory.resolve("<b>.log"), """
                2026-05-01 10:00:00.000000 I | mvcc: finished scheduled compaction at 5
                2026-05-08 10:00:00.000000 W | etcdserver: request "key: /secret/payroll" took too long
                """);

        assertThat(words(advise(List.of(log))))
                .contains("No election in 7 d", "do not justify shorter timeouts")
                .doesNotContain("payroll", "prevent");
        for (String name : List.of("advice.html", "advice.json", "elections.csv")) {
            assertThat(written.resolve(name)).content().doesNotContain("payroll");
        }
    }
}
