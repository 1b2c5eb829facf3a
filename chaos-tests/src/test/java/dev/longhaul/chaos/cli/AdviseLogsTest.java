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
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    private JsonNode json() throws IOException {
        return new ObjectMapper().readTree(written.resolve("advice.json").toFile()).get("logs");
    }

    @Test
    void etcdsLogsGiveCausesSettingsAndLinesForATopology() throws IOException {
        String screen = advise(new Fixture("etcd").files());

        assertThat(screen).contains("27 elections in 330 s", "election-timeout=10000 would have prevented at least 15",
                "For the commonest cause (disk)").containsPattern("5000 +prevents 6 to 15 +adds up to 8 s");
        assertThat(Files.readAllLines(written.resolve("elections.csv"))).hasSize(28)
                .startsWith("time,term,old_leader,cause,gap_ms,min_gap_ms")
                .contains("2027-01-04T22:20:51.796Z,9," + Fixture.directory("etcd").resolve("n2.log")
                        + ",disk,6760,6760");
        assertThat(written.resolve("advice.html")).content().contains("Elections over time", "<svg");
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
        assertThat(advise(new Fixture("patroni").files().subList(0, 2)))
                .contains("Add the log of n2 to explain 2 elections.", "not counted");
    }

    @Test
    void aMissingLeaderOfSkippedTermsIsNamedByItsAddress() throws IOException {
        assertThat(advise(new Fixture("consul").files().subList(0, 2))).contains("Add the log of 198.19.206.37:7002 ");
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
    void quietLogsGiveNoAdviceAndNoLineIsQuoted() throws IOException {
        Path log = Files.writeString(directory.resolve("<b>.log"), """
                2026-05-01 10:00:00.000000 W | etcdserver: request "key: /secret/payroll" took too long
                2026-05-08 10:00:00.000000 W | etcdserver: request "key: /secret/payroll" took too long
                """);

        assertThat(advise(List.of(log)).replaceAll("\\s+", " "))
                .contains("No election in 7 d", "do not justify shorter timeouts")
                .doesNotContain("payroll", "prevent");
        for (String name : List.of("advice.html", "advice.json", "elections.csv")) {
            assertThat(written.resolve(name)).content().doesNotContain("payroll");
        }
    }
}
