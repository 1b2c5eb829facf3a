package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.Merge;
import dev.longhaul.chaos.runner.MergeTest;
import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TwinRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code merge} and {@code -Dadd} keep of an earlier run, and what they say about the rest. */
class CombinedRunsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SITES = """
            title: Three sites
            nodes: [fra, ams, waw]
            source: assumed
            roundTrips: {fra: {ams: 8, waw: 20}, ams: {waw: 24}}
            local: {roundTrip: 0.3, source: assumed}
            """;
    private static final String EXPOSURE = """
            disturbances: [{kind: silence, length: 3s, count: 900, in: 30d, source: monitoring}]
            failures: {leaderKill: 4, source: assumed}
            observed: {elections: 14, in: 90d, timeouts: default, source: logs}
            """;

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private int seed;

    private Path run(String... given) throws IOException {
        Map<String, String> properties = MergeTest.properties("trials=1", "client.rate=0.5", "seed=" + ++seed);
        Stream.of(given).forEach(property -> properties.put(property.split("=")[0], property.split("=")[1]));
        // Only a run that does not ask for the simulated backend simulates its configurations afterwards.
        if (properties.containsKey("twin")) {
            properties.remove("cluster");
        }
        RunConfig config = new RunProperties(properties).run(1);
        return new Experiment(config, new PrintStream(console), () -> BackendFactory.open("simulated", config.images()))
                .run(folder).directory();
    }

    private Path merge(Path... parts) throws IOException {
        Path merged = Files.createTempDirectory(folder, "merged");
        new Merge(List.of(parts), new PrintStream(console)).writeTo(merged, Optional.empty());
        return merged;
    }

    private Path combine(String how, Path earlier, String... later) throws IOException {
        return how.equals("merge")
                ? merge(earlier, run(later))
                : run(Stream.concat(Stream.of(later), Stream.of("add=" + earlier)).toArray(String[]::new));
    }

    private String sites(String exposure) throws IOException {
        return "regions=" + Files.writeString(Files.createTempDirectory(folder, "host").resolve("sites.yaml"),
                SITES + exposure);
    }

    private static Path edit(Path run, Consumer<ObjectNode> change) throws IOException {
        ObjectNode header = (ObjectNode) JSON.readTree(run.resolve("run.json").toFile());
        change.accept(header);
        JSON.writeValue(run.resolve("run.json").toFile(), header);
        return run;
    }

    private void assertSaid(Path run, String... texts) throws IOException {
        assertThat(console.toString().replaceAll("\\s+", " ")).contains(texts);
        assertThat(Files.readString(run.resolve("report.md")).replace("\\", "")).contains(texts);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"merge", "add"})
    void differentBuildsAreAcceptedWithAWarning(String how) throws IOException {
        assertThat(combine(how, run()).resolve("report.md")).content().doesNotContain("different builds");
        Path old = edit(run(), header -> ((ObjectNode) header.get("versions")).remove("build"));
        Path both = combine(how, old, "author=Ada");
        assertSaid(both, "different builds of Longhaul (an earlier build and build ");
        assertThat(both.resolve("record.html")).content().contains(RunReader.header(run()).versions().get("build"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"merge", "add"})
    void aLaterRunWithoutAnExposureKeepsTheEarlierOne(String how) throws IOException {
        Path earlier = run(sites(EXPOSURE));
        Path both = combine(how, earlier, sites(""));
        assertThat(RunReader.header(both).worlds()).isEqualTo(RunReader.header(earlier).worlds());
        assertSaid(both, "has no 'disturbances'", "has no 'failures'", "has no 'observed'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"merge", "add"})
    void aReplacedExposureIsNamed(String how) throws IOException {
        Path both = combine(how, run(sites(EXPOSURE)), sites(EXPOSURE.replace("900", "9")));
        assertThat(RunReader.header(both).worlds().get(0).disturbances())
                .allMatch(series -> series.bins().get(0).count() < 10);
        assertSaid(both, "differ in 'disturbances' of the topology sites");
        assertThat(console.toString()).doesNotContain("'failures'");
    }

    @ParameterizedTest
    @CsvSource({"pause, a.rec, 2", "silence, a.rec, 1", "pause, monitoring, 1"})
    void recordingsAndListedDisturbancesReplaceEachOtherOnlyAtOnePlace(String kind, String source, long sources)
            throws IOException {
        Path both = merge(run(sites(EXPOSURE)),
                run(sites(EXPOSURE.replace("silence", kind).replace("monitoring", source).replace("900", "9"))));
        assertThat(RunReader.header(both).worlds().get(0).disturbances().stream()
                .map(series -> series.kind() + " " + series.source()).distinct().count()).isEqualTo(sources);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"merge", "add"})
    void aViolationInAnySimulationSurvives(String how) throws IOException {
        for (boolean first : List.of(true, false)) {
            Path unsafe = run("twin=on");
            Path twins = unsafe.resolve("twins.ndjson");
            Files.writeString(twins, Files.readString(twins).replace("\"violations\":[]", "\"violations\":[\"x\"]"));
            Run both = RunReader.read(combine(how, unsafe, "twin=on", "seed=" + (first ? 100 : 0)));
            assertThat(both.twins()).extracting(TwinRecord::cluster).hasSize(2).doesNotHaveDuplicates();
            assertThat(both.header().exitCode()).isEqualTo(1);
        }
    }

    @Test
    void addingKeepsTheFailuresFactsAndHostOfTheEarlierRun() throws IOException {
        Path earlier = edit(run(), header -> {
            header.put("status", "failed").putArray("harness_failures").addObject().put("where", "single-zone 150-300")
                    .put("cause", "the proxy did not answer").put("retried", false);
            ((ObjectNode) header.get("backend_facts")).put("client_programs_started_again", "3 times");
            ((ObjectNode) header.get("machine")).put("memory", "1 MiB");
        });
        Path both = combine("add", earlier);
        RunHeader header = RunReader.header(both);
        assertSaid(both, "did not finish (failed)");
        assertThat(both.resolve("report.md")).content().contains("the proxy did not answer");
        assertThat(header.backendFacts()).containsValue("3 times");
        assertThat(header.earlierRuns().get(0).machine()).containsValue("1 MiB");
        assertThat(header.exitCode()).isZero();
    }

    @Test
    void addingNamesTheInputsThatNoLongerApply() throws IOException {
        assertSaid(combine("add", run("objective.rto=5s", "author=Ada", "shard=1/1")), "'-Dobjective.rto=5s'",
                "the author Ada", "only shard 1/1");
    }

    @Test
    void mergingKeepsWhatWasAttachedToAnyPart() throws IOException {
        Path first = run("author=Ada");
        Path second = run("baseline=" + first);
        Documented.write(first, List.of(new Documented("A", "old", Map.of()), new Documented("B", "old", Map.of())));
        Documented.write(second, List.of(new Documented("B", "new", Map.of())));
        Path merged = merge(first, second);
        assertThat(RecordInputs.read(merged)).matches(inputs -> inputs.author().equals("Ada"))
                .matches(inputs -> inputs.baseline().isPresent());
        assertThat(Documented.read(merged)).extracting(Documented::source).containsExactly("old", "new");
        assertSaid(merged, "differ in the documented figures of B");
    }

    @Test
    void theReportNamesAnAttemptThatWasLeftOut() throws IOException {
        Path repeated = run("seed=1");
        assertThat(merge(run("seed=1"), repeated).resolve("report.md")).content().contains("is left out, because");
    }
}
