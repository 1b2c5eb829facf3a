package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.verdict.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit code, the console, every page and every export give one answer, for each objective and kind of run. */
class OutputsAgreeTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path STORED = Path.of("../results/src/test/resources/stored-runs");
    private static final long HOUR = 3_600_000_000_000L;
    private static final Map<String, String> LABELS = Stream.of(Status.values())
            .collect(Collectors.toMap(Status::key, Status::label));

    /** @param name how the outputs call the objective, in lower case */
    private record Objective(String key, String name, long strict, long loose) {}

    private static final List<Objective> OBJECTIVES = List.of(new Objective("rto", "rto", 1000, HOUR),
            new Objective("rpo", "rpo", 0, HOUR), new Objective("revocation", "revocation", 1000, HOUR),
            new Objective("timeToLeader", "median time to leader", 1000, HOUR),
            new Objective("timeToFirstWrite", "time to first write", 1000, HOUR),
            new Objective("spuriousPerDay", "spurious elections", 1, 1_000_000),
            new Objective("writeFactor", "write latency", 1, 1_000_000));

    @TempDir
    private Path folder;

    /** Each pair of digits is the exit code with an objective's strict and loose limit, in the order above. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"timeouts, 30 00 22 30 30 20 30", "products, 30 00 22 30 30 20 20",
            "lost-writes, 11 11 11 11 11 11 11", "leaderless, 30 00 22 22 30 22 20",
            "compose, 33 33 33 33 33 33 33", "scenario, 30 00 22 22 22 20 22",
            "existing-cluster, 30 00 22 30 30 20 22", "data-size, 30 00 22 30 30 22 22"})
    void storedRuns(String name, String exitCodes) throws IOException {
        assertThat(exitCodes(RunReader.read(STORED.resolve(name)))).isEqualTo(exitCodes);
    }

    @Tag("long")
    @Test
    void aClusterThatCannotKeepItsLeader() throws IOException {
        Finished run = simulate(new ByteArrayOutputStream(), "regions", "us-eu-ap", "timeouts", "50-100", "suites",
                "ElectionFrequency");
        assertThat(exitCodes(run.analysis().run())).isEqualTo("33 33 33 33 33 33 33");
    }

    @Test
    void aRevocationThatComesLate() throws IOException {
        Run run = RunReader.read(STORED.resolve("leaderless"));
        TrialRecord trial = run.trials().stream().filter(one -> one.kind() == TrialKind.WRITES).findFirst()
                .orElseThrow();
        String client = run.header().worlds().get(0).clients().get(0);
        List<Access> uses = new ArrayList<>();
        for (Access.Answer answer : List.of(Access.Answer.HONOURED, Access.Answer.WITHDRAWN, Access.Answer.HONOURED,
                Access.Answer.REFUSED)) {
            long sent = trial.t() + uses.size() * 100_000_000L;
            uses.add(new Access(sent, trial.cluster(), trial.trial(), "token-1", client, 0, sent + 1, answer));
        }
        assertThat(exitCodes(run.withAccesses(uses), Safety.of(run), OBJECTIVES.get(2))).isEqualTo("30");
    }

    @Test
    void aLiveRunNamesTheMissedRtoAndWarnsOfWhatItCannotMeasure() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Finished run = simulate(out, "objective.rto", "100ms", "objective.enforce", "on", "objective.writeFactor", "3");
        String console = out.toString(StandardCharsets.UTF_8);
        assertThat(run.exit()).isEqualTo(ExitCode.OBJECTIVE_MISSED);
        assertThat(console).containsSubsequence("cannot measure -Dobjective.writeFactor", "trials run",
                "Misses an objective", "missed in 6 of 6 trials").doesNotContain("measure -Dobjective.rto");
        assertStatusesAgree(run.directory(), outputs(run.directory(), console));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"1000000, AS_WANTED, 319 ms", "1, UNKNOWN, 3.69"})
    void writeTrialsCanMeetALooseLimitOfSpuriousElections(String limit, ExitCode exit, String needed)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(simulate(out, "suites", "WriteLatency", "objective.spuriousPerDay", limit).exit()).isEqualTo(exit);
        assertThat(out.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " "))
                .doesNotContain("will not count as met").contains("spuriousPerDay needs at least " + needed);
    }

    private Finished simulate(ByteArrayOutputStream out, String... more) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of("cluster", "simulated", "regions", "single-zone",
                "timeouts", "800-1200", "suites", "TimeToLeader,ElectionFrequency", "faults", "kill", "trials", "6",
                "twin", "off", "author", "A"));
        for (int i = 0; i < more.length; i += 2) {
            properties.put(more[i], more[i + 1]);
        }
        return new Experiment(new RunProperties(properties).run(1), new PrintStream(out, true, StandardCharsets.UTF_8))
                .run(folder.resolve("runs"));
    }

    private String exitCodes(Run run) throws IOException {
        Safety safety = Safety.of(run);
        List<String> codes = new ArrayList<>();
        for (Objective objective : OBJECTIVES) {
            codes.add(exitCodes(run, safety, objective));
        }
        return String.join(" ", codes);
    }

    private String exitCodes(Run run, Safety safety, Objective objective) throws IOException {
        StringBuilder codes = new StringBuilder();
        new RecordInputs("A", "", List.of()).write(folder);
        for (long limit : List.of(objective.strict, objective.loose)) {
            ObjectNode header = (ObjectNode) JSON.readTree(run.directory().resolve("run.json").toFile());
            header.putObject("objectives").put(objective.key, limit).put("enforce", 1);
            // These runs lost no site, which only a shard may do under an enforced RTO.
            header.withObjectProperty("settings").put("shard", "1/1");
            JSON.writeValue(folder.resolve("run.json").toFile(), header);
            Analysis analysis = Analysis.of(run.withHeader(RunReader.header(folder)), safety);
            String console = Summary.ending(analysis, Report.write(analysis, folder));
            int exit = analysis.evaluation().ending(false).code();
            Map<String, String> outputs = outputs(folder, console);
            assertStatusesAgree(folder, outputs);
            assertObjectiveAgrees(objective, exit, outputs);
            codes.append(exit);
        }
        return codes.toString();
    }

    private void assertObjectiveAgrees(Objective objective, int exit, Map<String, String> outputs)
            throws IOException {
        String console = outputs.get("console");
        List<String> outcomes = JSON.readTree(folder.resolve("metrics.json").toFile()).findParents("criterion").stream()
                .filter(one -> one.get("criterion").asText().equals(objective.key) && one.get("chosen").asBoolean())
                .map(one -> one.get("outcome").asText().replace('_', ' ')).toList();
        assertThat(outcomes).isNotEmpty();
        boolean missed = outcomes.contains("missed");
        boolean open = outcomes.contains("undecided") || outcomes.contains("not measured");
        String junit = Files.readString(folder.resolve("junit.xml")).toLowerCase(Locale.ROOT);
        boolean fails = missed || junit.contains("verdict: fail");
        assertThat(exit).as(console).isEqualTo(junit.contains("safety violation") ? 1 : fails ? 3 : open ? 2 : 0);
        assertThat(junit.contains("<failure")).as(junit).isEqualTo(exit == 1 || exit == 3);
        if (exit == 0 || exit == 2) {
            assertThat(junit.contains("<error")).as(junit).isEqualTo(exit == 2);
        }
        for (String outcome : List.of("missed", "undecided", "not measured")) {
            boolean expected = outcomes.contains(outcome);
            Pattern named = Pattern.compile(objective.name + " (≤ |<= )?[\\d.,]+( \\S+){0,2}? " + outcome);
            outputs.forEach((file, text) -> assertThat(named.matcher(text.toLowerCase(Locale.ROOT)).find())
                    .as("%s says %s: %s", file, named, console).isEqualTo(expected));
            assertThat(junit.contains((outcome.equals("missed") ? "<failure" : "<error") + " message=\"objective "
                    + outcome + ": " + objective.name) || exit == 1 && expected).as(junit).isEqualTo(expected);
        }
        assertThat(JSON.readTree(folder.resolve("findings.json").toFile()).findValuesAsText("title").stream()
                .anyMatch(title -> title.matches("(?i)" + objective.name + ".* missed.*|Revoked token accepted.*")
                        || missed && objective.key.equals("rpo") && title.startsWith("Lost writes")))
                .as("a finding for " + objective.key).isEqualTo(missed);
    }

    /** Each output names the status of every configuration, and no other status. */
    private static void assertStatusesAgree(Path run, Map<String, String> pages) throws IOException {
        List<JsonNode> cells = JSON.readTree(run.resolve("metrics.json").toFile()).get("cells").valueStream().toList();
        List<String> rows = Files.readAllLines(run.resolve("summary.csv"));
        Set<String> all = new HashSet<>();
        Set<String> assessed = new HashSet<>();
        for (int i = 0; i < cells.size(); i++) {
            String status = cells.get(i).get("status").asText();
            assertThat(rows.get(i + 1)).contains("," + status + ",");
            all.add(LABELS.get(status));
            if (!cells.get(i).get("protection").asText().equals("none")) {
                assessed.add(LABELS.get(status));
            }
        }
        Map<String, String> outputs = new TreeMap<>(pages);
        outputs.put("junit.xml", Files.readString(run.resolve("junit.xml")));
        Pattern label = Pattern.compile("\\b(" + String.join("|", LABELS.values()) + ")\\b(?! if | Invalid| \\(95)");
        outputs.forEach((file, text) -> assertThat(label.matcher(text).results().map(found -> found.group(1)).toList())
                .as("%s: %s", file, pages.get("console")).containsAll(assessed).isSubsetOf(all));
    }

    /** Returns the plain text of the console and of each page, without the legend and the single safety checks. */
    private static Map<String, String> outputs(Path run, String console) throws IOException {
        Map<String, String> outputs = new TreeMap<>(Map.of("console", console));
        for (String page : List.of(PageFiles.REPORT, PageFiles.DECISION, PageFiles.RECORD, "report.md")) {
            if (!page.equals(PageFiles.DECISION) || Files.exists(run.resolve(page))) {
                outputs.put(page, Files.readString(run.resolve(page))
                        .replaceAll("(?s)Symbols\".*?</table| id=\"safety\".*?</section", "")
                        .replaceAll("<[^>]*>", " "));
            }
        }
        outputs.replaceAll((file, text) -> text.replaceAll("[\\s\\u00a0]+", " "));
        return outputs;
    }
}
