package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.HistoryLine;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.RunLines;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.RunDirectories;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges simulated shards, and the parts of stored runs. */
public class MergeTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    public static Map<String, String> properties(String... given) {
        Map<String, String> all = new TreeMap<>(Map.of("cluster", "simulated", "regions", "single-zone", "timeouts",
                "150-300", "suites", "TimeToLeader", "faults", "kill", "trials", "6", "client.rate", "5"));
        Stream.of(given).forEach(property -> all.put(property.split("=")[0], property.split("=")[1]));
        return all;
    }

    private Path run(String... given) throws IOException {
        return new Experiment(new RunProperties(properties(given)).run(System.nanoTime()),
                new PrintStream(OutputStream.nullOutputStream())).run(folder).directory();
    }

    private Run merge(Path... parts) throws IOException {
        Path merged = Files.createTempDirectory(folder, "merged");
        ExitCode exit = new Merge(List.of(parts), new PrintStream(console)).writeTo(merged, Optional.empty());
        assertThat(RunReader.header(merged).exitCode()).isEqualTo(exit.code());
        return RunReader.read(merged);
    }

    private static Path edit(Path run, String parent, String key, String value) throws IOException {
        JsonNode header = JSON.readTree(run.resolve("run.json").toFile());
        ((ObjectNode) header.at(parent)).put(key, value);
        if (key.equals("image")) {
            ((ObjectNode) header.at(parent)).putArray("images").addObject().put("name", value).put("id", "")
                    .put("substitute", false);
        }
        JSON.writeValue(run.resolve("run.json").toFile(), header);
        return run;
    }

    private static List<String> listing(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted().map(file -> file + " " + file.toFile().lastModified()).toList();
        }
    }

    @Tag("long")
    @Test
    void onlyTheMergedPageSuggestsAddingTrials() throws IOException {
        Path shard = run("shard=1/2", "systems=longhaul-paxos", "timeouts=default");
        Run merged = merge(shard, run("shard=2/2", "systems=longhaul-paxos", "timeouts=default"));

        assertThat(shard.resolve("report.html")).content().doesNotContain("To add trials");
        assertThat(merged.directory().resolve("report.html")).content().contains("To add trials", "merge that run");
    }

    @Tag("long")
    @Test
    void unlikeHostsAreListedAndNoTrialCountsTwice() throws IOException {
        Path first = edit(run("shard=1/2", "author=Ada"), "/machine", "host", "alpha");
        Path second = edit(edit(run("shard=2/2", "author=Ada"), "/machine", "host", "beta"), "/machine", "cores", "96");
        edit(first, "/systems/0", "image", "longhaul/node:6025a4e2d773 (f2d241f3a525)");
        edit(second, "/systems/0", "image", "longhaul/node:072599ddd8d6 (5942d28b02e7)");
        List<String> before = listing(first);
        Run merged = merge(second, first, first, run("shard=2/2"));
        assertThat(merged.trials()).extracting(TrialRecord::trial).containsExactly("h1p1-t1", "h1p1-t2", "h1p1-t3",
                "h2p2-t1", "h2p2-t2", "h2p2-t3");
        assertThat(merged.probes()).isNotEmpty()
                .hasSize(RunReader.read(first).probes().size() + RunReader.read(second).probes().size());
        assertThat(merged.header().cells().get(0).trials()).isEqualTo(Map.of(TrialKind.KILL, 6));
        assertThat(merged.header().exitCode()).isZero();
        assertThat(Files.readString(merged.directory().resolve("record.html"))).contains("Ada")
                .containsPattern("alpha,[^<]*shard.1/2").containsPattern("beta,[^<]*96.cores[^<]*shard.2/2");
        assertThat(listing(first)).isEqualTo(before);
        assertThat(new RunDirectories(folder).all()).as("runs without a suffix").isEmpty();
        assertThatThrownBy(() -> merge(merged.directory(), first)).hasMessageContaining("already combines");
    }

    @Test
    void missingAndInterruptedShardsLeaveTheResultOpen() throws IOException {
        Run merged = merge(run("shard=2/3"));
        assertThat(List.of(console.toString(), Files.readString(merged.directory().resolve("report.html"))))
                .allMatch(text -> text.contains("Missing shards: 1/3, 3/3."));
        assertThat(Analysis.of(merged).exitCode()).isEqualTo(2);
        Path interrupted = edit(run("shard=1/1"), "", "status", "interrupted");
        assertThat(merge(interrupted).header().exitCode()).isEqualTo(2);
        assertThat(merge(interrupted, run("shard=1/1")).header().exitCode()).isZero();
    }

    @Test
    void aRepeatedShardDoesNotHideAViolation() throws IOException {
        Path safe = run("shard=1/3");
        Path unsafe = edit(run("shard=1/3"), "", "status", "interrupted");
        for (int node : List.of(0, 1)) {
            Files.writeString(unsafe.resolve("events.ndjson"), """
                    {"event":"role_changed","t":9,"cluster":"c1","trial":"t1","node":%d,"role":"Leader","term":99}
                    """.formatted(node), StandardOpenOption.APPEND);
        }
        edit(unsafe, "/lines", "events.ndjson", "" + Files.readAllLines(unsafe.resolve("events.ndjson")).size());
        assertThat(merge(safe, unsafe).header().exitCode()).isEqualTo(1);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"client.rate=6, -Dclient.rate=6", "timeouts=300-600, list of configurations", "trials=5, -Dtrials",
            "shard=2/4, number of shards", "objective.rto=5s, objectives"})
    void unlikeSettingsAreRefused(String property, String message) {
        assertThatThrownBy(() -> merge(run("shard=1/5"), run("shard=2/5", property)))
                .isInstanceOf(RunFormatException.class).hasMessageContaining(message);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"/systems/0, version", "/systems/0, image", "/versions, digest etcd", "/versions, longhaul"})
    void unlikeVersionsAreRefused(String parent, String key) {
        assertThatThrownBy(
                () -> merge(edit(run("shard=1/6"), parent, key, "old"), edit(run("shard=2/6"), parent, key, "new")))
                .isInstanceOf(RunFormatException.class).hasMessageContaining("('old' and 'new')");
    }

    @Test
    void skippedTrialsAddUp() throws IOException {
        Path[] parts = {run("shard=1/6"), run("shard=2/6")};
        for (Path part : parts) {
            Path header = part.resolve("run.json");
            Files.writeString(header, Files.readString(header).replace("\"left_out\" : [ ]", """
                    "left_out": [{"kind": "kill", "trials": 2, "why": "no time", "cause": "no_time"}]"""));
        }
        assertThat(merge(parts).header().cells().get(0).leftOut()).extracting(RunHeader.LeftOut::trials)
                .containsExactly(4);
    }

    @Tag("long")
    @Test
    void shardsPlayTheSchedulesOfTheWholePlan() throws IOException {
        List<Path> runs = new ArrayList<>();
        for (String part : List.of("seed=1", "shard=1/2", "shard=2/2")) {
            runs.add(run("suites=Safety", "faults=random", "trials=2", part));
        }
        assertThat(merge(runs.get(1), runs.get(2)).directory().resolve("schedules").toFile().list()).hasSize(2)
                .containsExactlyInAnyOrder(runs.get(0).resolve("schedules").toFile().list());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"products", "timeouts"})
    void splittingAStoredRunAndMergingItReproducesItsFigures(String name) throws IOException {
        Run stored = RunReader.read(Path.of("../results/src/test/resources/stored-runs", name));
        // On a slow host, the check of t17 in "products" reaches its time limit, so its result varies.
        Run whole = RunReader
                .read(copy(stored, "whole", line -> !(line instanceof HistoryLine && line.trial().equals("t17"))));
        Report.write(Analysis.of(whole), folder);
        Run merged = merge(half(whole, 1), half(whole, 2));
        assertThat(merged.trials()).hasSameSizeAs(whole.trials());
        assertThat(figures(merged.directory())).isEqualTo(figures(folder));
    }

    private static String figures(Path run) throws IOException {
        ObjectNode metrics = (ObjectNode) JSON.readTree(run.resolve("metrics.json").toFile());
        metrics.remove("run");
        return metrics.toPrettyString().replaceAll("h1p\\d-", "");
    }

    private Path copy(Run whole, String name, Predicate<RunLine> keep) throws IOException {
        Path part = folder.resolve(name);
        try (RunWriter writer = new RunWriter(part, whole.header())) {
            RunLines.forEach(whole.directory(), whole.header(), line -> {
                if (keep.test(line)) {
                    writer.accept(line);
                }
            });
            writer.end();
            writer.header(whole.header());
        }
        return part;
    }

    /** Writes every second cluster as a shard. The first shard gets the planned counts. */
    private Path half(Run whole, int number) throws IOException {
        Path part = copy(whole, "part" + number, line -> Math.floorMod(line.cluster().hashCode(), 2) == number - 1);
        ObjectNode header = (ObjectNode) JSON.readTree(part.resolve("run.json").toFile());
        header.withObject("/settings").put("shard", number + "/2");
        header.putArray("earlier_runs");
        if (number == 2) {
            header.path("cells").forEach(cell -> {
                ((ObjectNode) cell).putObject("trials");
                ((ObjectNode) cell).putArray("left_out");
            });
        }
        JSON.writeValue(part.resolve("run.json").toFile(), header);
        return part;
    }

    @Test
    void aFailedMergeLeavesNothingAndAKilledOneCanBeRepeated() throws IOException {
        Path first = run("shard=1/2", "trials=2");
        Path second = run("shard=2/2", "trials=2");
        Path merged = folder.resolve("merged");
        Merge merge = new Merge(List.of(first, second), new PrintStream(console));
        Path away = Files.move(second.resolve("history.ndjson"), folder.resolve("away"));

        assertThatThrownBy(() -> merge.writeTo(merged, Optional.empty())).hasMessageContaining("history.ndjson");
        assertThat(folder).isDirectoryNotContaining("glob:**merged*");

        Files.move(away, second.resolve("history.ndjson"));
        Path killed = Files.createDirectory(folder.resolve(".merged.new"));
        Files.createFile(killed.resolve("run.lock"));
        Files.writeString(killed.resolve("probes.ndjson.gz"), "half");
        assertThat(merge.writeTo(merged, Optional.empty())).isEqualTo(ExitCode.AS_WANTED);
        assertThat(RunReader.read(merged).trials()).hasSize(2);
        assertThat(merged).isDirectoryNotContaining("glob:**.gz");
        assertThat(killed).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"trials.ndjson", "probes.ndjson", "history.ndjson"})
    void aFileThatWasAppendedTwiceIsRefused(String name) throws IOException {
        Path shard = run("shard=1/2", "trials=2");
        Path file = shard.resolve(name);
        Files.writeString(file, Files.readString(file).repeat(2));

        assertThatThrownBy(() -> merge(shard)).hasMessageContaining(name).hasMessageContaining("Copy");
    }
}
