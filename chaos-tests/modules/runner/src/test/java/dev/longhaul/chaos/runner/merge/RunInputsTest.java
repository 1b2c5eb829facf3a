package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.Merge;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials are pooled only if the files that shaped them agree. */
class RunInputsTest {
    private static final String KILL = "  - {at: 1s, fault: kill, target: leader, for: 1s}\n";
    private static final String DRILL = "title: Leader lost\nlength: 4s\nworkload: {rate: 2}\nschedule:\n" + KILL;
    private static final PrintStream SILENT = new PrintStream(OutputStream.nullOutputStream());

    @TempDir
    private Path folder;
    private int hosts;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(Files.createDirectory(folder.resolve("host" + ++hosts)).resolve(name), text);
    }

    private Path run(String schedule, String... more) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of("cluster", "simulated", "regions", "single-zone",
                "timeouts", "150-300", "suites", "Safety", "faults", file("drill.yaml", schedule).toString(), "trials",
                "1", "twin", "off", "seed", "" + hosts));
        Stream.of(more).forEach(property -> properties.put(property.split("=")[0], property.split("=")[1]));
        return new Experiment(new RunProperties(properties).run(1), SILENT).run(folder.resolve("runs")).directory();
    }

    private static Merge merge(Path... runs) throws IOException {
        return new Merge(List.of(runs), SILENT);
    }

    @Test
    void differentSchedulesOfOneNameAreNeverPooled() throws IOException {
        Path first = run(DRILL);
        String longer = DRILL + "  - {at: 3s, fault: slow, target: follower, delay: 5 ms, for: 1s}\n";
        Path other = run(longer);

        assertThatThrownBy(() -> merge(first, other)).hasMessageContaining("differ in the schedule drill (step 2)");
        assertThatThrownBy(() -> run(longer, "add=" + first)).isInstanceOf(BadChoice.class)
                .hasMessageContaining("differ in the schedule drill (step 2)");

        ObjectMapper json = new ObjectMapper();
        ObjectNode older = (ObjectNode) json.readTree(first.resolve("run.json").toFile());
        json.writeValue(first.resolve("run.json").toFile(), older.without("inputs"));
        assertThat(merge(first, other).writeTo(folder.resolve("merged"), Optional.empty()))
                .isEqualTo(ExitCode.AS_WANTED);
        assertThatThrownBy(() -> merge(first, other, run(DRILL))).hasMessageContaining("step 2");
    }

    @Test
    void commentsLayoutAndUnitsDoNotCount() throws IOException {
        Path added = run("""
                # Reviewed on Monday.
                schedule:
                - fault: kill
                  for: 1000 ms
                  target: leader   # whoever that is
                  at: 1s
                workload: {rate: 2}
                length: 4s
                title: Leader lost
                """, "add=" + run(DRILL));

        assertThat(RunReader.trials(added)).hasSize(2);
        assertThat(RunReader.header(added).inputs()).containsOnlyKeys("the schedule drill");
    }

    private Map<String, Map<String, String>> planned(String descriptor, String step) throws IOException {
        RunConfig config = new RunProperties(Map.of("systems", file("mine.yaml", descriptor).toString(), "regions",
                "three-az", "faults", file("steps.yaml", "schedule:\n  - " + step).toString())).run(1);
        return RunInputs.digests(config, Plan.of(config));
    }

    @Test
    void descriptorsAndOperatorStepsCountWithoutTheirLabelsAndPasswords() throws IOException {
        String etcd = "like: etcd\ntitle: %s\nchange: [{from: --logger=zap, to: '%s'}]\n";
        String step = "{do: request, target: leader, ask: GET /%s, headers: {X-Token: %s}}";
        Map<String, Map<String, String>> first = planned(etcd.formatted("A", "--snapshot-count=5"),
                step.formatted("health", "first-pass"));

        assertThat(planned("# Ours\n" + etcd.formatted("B", "--snapshot-count=5"),
                step.formatted("health", "other-pass"))).isEqualTo(first);
        Map<String, Map<String, String>> changed = planned(etcd.formatted("A", "--snapshot-count=6"),
                step.formatted("version", "first-pass"));
        assertThat(first.keySet()).containsExactly("the descriptor of mine", "the schedule steps")
                .allSatisfy(input -> assertThat(changed.get(input)).isNotEqualTo(first.get(input)));
    }

    @Test
    void theReportSaysIfInputsOfAnotherHostCouldNotBeCompared() throws IOException {
        Path foreign = run(DRILL);
        Path own = run(DRILL);
        Path clean = run(DRILL, "add=" + own);
        Files.writeString(foreign.resolve("run.json"), Files.readString(foreign.resolve("run.json"))
                .replaceAll("\":(\\w{16}:\\w{16}:)", "\"another-key:$1"));
        merge(foreign, own).writeTo(folder.resolve("merged"), Optional.empty());

        assertThat(clean.resolve("report.md")).content().doesNotContain("compared in full");
        assertThat(List.of(folder.resolve("merged"), run(DRILL, "add=" + foreign)))
                .allSatisfy(run -> assertThat(run.resolve("report.md")).content().contains("compared in full"));
    }

    @Test
    void aReleasedRunIsComparedButItsPlainDigestsAreNotCopied() throws IOException {
        Path old = run(DRILL);
        String password = Digest.of("Winter-2026").released();
        Files.writeString(old.resolve("run.json"), Files.readString(old.resolve("run.json"))
                .replaceAll("\":\\w{16}:\\w{16}:", "\"")
                .replace("\"the schedule drill\"", "\"other\": {\"a\": \"" + password + "\"}, \"the schedule drill\""));

        assertThatThrownBy(() -> merge(old, run(DRILL.replace("4s", "5s")))).hasMessageContaining("drill (length)");
        assertThat(RunReader.header(run(DRILL, "add=" + old)).inputs().get("other").get("a")).doesNotContain(password);
    }
}
