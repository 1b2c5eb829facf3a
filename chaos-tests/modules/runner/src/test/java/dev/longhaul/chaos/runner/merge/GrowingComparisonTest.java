package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.Merge;
import dev.longhaul.chaos.runner.MergeTest;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** Further systems join a comparison through -Dadd and merge, from simulations and from the runs of releases. */
class GrowingComparisonTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path STORED = Path.of("../results/src/test/resources/stored-runs");

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    private Path run(String system, String... given) throws IOException {
        Map<String, String> all = MergeTest.properties(Stream.concat(Stream.of("systems=" + system, "timeouts=default",
                "trials=1", "seed=1", "client.rate=1", "probe.rate=1"), Stream.of(given)).toArray(String[]::new));
        return new Experiment(new RunProperties(all).run(1), new PrintStream(console)).run(folder).directory();
    }

    private Path merge(Path... parts) throws IOException {
        Path merged = Files.createTempDirectory(folder, "merged");
        new Merge(List.of(parts), new PrintStream(console)).writeTo(merged, Optional.empty());
        return merged;
    }

    private static List<String> systems(Path run) throws IOException {
        return RunReader.trials(run).stream().map(trial -> trial.cell().system().replace("timers-of-", "")).toList();
    }

    private static String text(Path page) throws IOException {
        return Files.readString(page).replaceAll("<[^>]*>", " ").replaceAll("(?U)\\s+", " ");
    }

    private static Path edit(Path run, String parent, Consumer<ObjectNode> change) throws IOException {
        JsonNode header = JSON.readTree(run.resolve("run.json").toFile());
        change.accept((ObjectNode) header.at(parent));
        JSON.writeValue(run.resolve("run.json").toFile(), header);
        return run;
    }

    @Test
    void eachSystemKeepsItsOwnLoadAndCanGetMoreTrials() throws IOException {
        Path first = run("openbao");
        Path both = run("vault", "add=" + first, "client.rate=2", "objective.rto=60s");
        assertThat(text(both.resolve("report.html"))).contains("runs with different load settings, which",
                first.getFileName().toString(), "client.rate=1", "client.rate=2").doesNotContain("Earlier trials");
        assertThat(systems(run("openbao", "add=" + both, "seed=2"))).containsExactly("openbao", "vault", "openbao");
        assertThatThrownBy(() -> run("openbao", "add=" + both)).hasMessageContaining("the same seed");
    }

    @Tag("long")
    @Test
    void aMergedRunGrowsFurtherButNoTrialCountsTwice() throws IOException {
        Path first = run("openbao");
        Path three = run("etcd", "add=" + merge(first, run("vault")));
        assertThat(systems(merge(three, run("longhaul-paxos")))).containsExactlyInAnyOrder("openbao", "vault", "etcd",
                "longhaul-paxos");
        assertThat(console.toString()).doesNotContain("runs with different");
        assertThatThrownBy(() -> merge(three, first)).hasMessageContaining("already combines");
        assertThatThrownBy(() -> merge(first, run("openbao,vault"))).hasMessageContaining("for seed 1");
    }

    @Test
    void anotherHostAndDateAreWarnedOf() throws IOException {
        Path first = edit(run("etcd"), "/machine", machine -> machine.put("cores", "960"));
        edit(first, "", header -> header.put("started_at", "2020-01-02T03:04:05Z"));
        assertThat(text(run("longhaul-paxos", "add=" + first).resolve("decision.html")))
                .contains("different hosts and dates", "960 cores", "2 runs, 2020-01-02 to ");
    }

    @Test
    void aShardOfOneSystemDoesNotCompleteAnother() throws IOException {
        Path merged = merge(run("etcd", "trials=2", "shard=1/2"), run("vault", "trials=2", "shard=2/2"));
        assertThat(MergedParts.missing(RunReader.header(merged)).orElseThrow())
                .contains("2/2 of seed 1 for timers-of-etcd", "1/2 of seed 1 for timers-of-vault");
    }

    @ParameterizedTest
    @CsvSource({"regions=three-az, the topology ('single-zone' and 'three-az')",
            "objective.rto=5s, ('the defaults' and '-Dobjective.rto=5s')"})
    void theTopologyAndTheObjectivesMustAgree(String property, String message) throws IOException {
        Path first = run("etcd");
        assertThatThrownBy(() -> run("vault", "add=" + first, property)).hasMessageContaining(message);
        assertThatThrownBy(() -> merge(first, run("vault", property))).hasMessageContaining(message);
    }

    @Test
    void rttsMayDifferOnlyByLessThanTheLinksReproduce() throws IOException {
        Path first = edit(run("etcd"), "/worlds/0/links/0",
                link -> link.put("delay", link.get("delay").asLong() + 2000));
        assertThat(systems(run("etcd", "add=" + first, "seed=2"))).containsExactly("etcd", "etcd");
        edit(first, "/worlds/0/links/0", link -> link.put("delay", link.get("delay").asLong() + 300_000));
        assertThatThrownBy(() -> run("etcd", "add=" + first, "seed=2")).hasMessageContaining("the link from node 0");
    }

    @Test
    void anotherLayoutIsComparedByItsSites() throws IOException {
        RunHeader raft = RunReader.header(STORED.resolve("products"));
        Files.copy(STORED.resolve("compose/run.json"), folder.resolve("run.json"));
        assertThat(SameKind.difference(RunReader.header(folder), raft)).isEmpty();
        edit(folder, "/worlds/0/links/0", link -> link.put("delay", 7_000_000));
        assertThat(SameKind.difference(RunReader.header(folder), raft).orElseThrow())
                .contains("node 0 to 2 (7.0 ms before");
    }

    @Test
    void aSimulationNeverStandsBesideAProduct() {
        assertThatThrownBy(() -> merge(STORED.resolve("leaderless"), STORED.resolve("existing-cluster")))
                .hasMessageContaining("the backend");
    }

    @Test
    void anAddedExistingClusterDoesNotExcuseTheOthers() throws IOException {
        RunHeader both = new Addition(EarlierTrials.read(STORED.resolve("compose")),
                RunReader.header(STORED.resolve("existing-cluster")), false).header();
        assertThat(both.backend()).isEqualTo("containers");
        assertThat(both.cells()).extracting(one -> both.existingCluster(one.cell())).containsExactly(false, true);
    }

    @Tag("long")
    @Test
    void storedRunsKeepTheirFiguresAndVerdicts() throws IOException {
        Path[] parts = Stream.of("lost-writes", "compose", "existing-cluster").map(STORED::resolve)
                .toArray(Path[]::new);
        Path merged = merge(parts);
        for (Path part : parts) {
            Report.write(Analysis.of(RunReader.read(part)), folder);
            assertThat(configurations(merged)).containsAll(configurations(folder));
        }
        assertThat(text(merged.resolve("decision.html")))
                .contains("Not ranked: Three nodes on loopback (on another network)",
                        "different faults, load settings and links")
                .doesNotContain("Recommended", "2 topologies");
        assertThat(text(merged.resolve("report.html"))).contains("leader or service kill", "Except with pair");
    }

    private static List<String> configurations(Path run) throws IOException {
        List<String> all = new ArrayList<>();
        JSON.readTree(run.resolve("metrics.json").toFile()).get("cells")
                .forEach(cell -> all.add(cell.toString().replaceAll("h\\dp\\d-", "")));
        return all;
    }
}
