package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Study;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.runner.merge.EarlierTrials;
import dev.longhaul.chaos.runner.merge.Restamped;
import dev.longhaul.chaos.scheduler.Capacity;
import dev.longhaul.chaos.scheduler.Configuration;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunLines;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dadd} runs only what an earlier run lacks. */
class ContinuedRunTest {
    @TempDir
    private Path runs;

    private Finished run(String... more) throws IOException {
        Map<String, String> properties = new HashMap<>(Map.of("cluster", "simulated", "regions", "us-eu-ap", "timeouts",
                "1000-2000/100", "suites", "TimeToLeader,WriteLatency,Revocation", "faults", "kill,cut-off", "trials",
                "3",
                "client.rate", "1", "simulation", "off", "objective.enforce", "on", "seed", "1"));
        for (int i = 0; i < more.length; i += 2) {
            properties.put(more[i], more[i + 1]);
        }
        return new Experiment(new RunProperties(properties).run(1), new PrintStream(OutputStream.nullOutputStream()))
                .run(runs);
    }

    /** Returns what each valid trial hit. */
    private static List<String> coverage(Run run) {
        return run.trials().stream().filter(TrialRecord::valid).map(trial -> trial.kind() + " "
                + (trial.kind() == TrialKind.WITHDRAWAL
                        ? run.faults().stream().filter(fault -> fault.trial().equals(trial.trial())).count()
                        : trial.leader()))
                .sorted().toList();
    }

    /** Returns a copy of a run as SIGKILL would have left it after some trials. */
    private Path killedAfter(Run whole, int trials) throws IOException {
        long end = trials == 0 ? 0 : whole.trials().get(trials - 1).phases().end();
        Path directory = runs.resolve("killed" + trials);
        try (RunWriter writer = new RunWriter(directory, whole.header())) {
            RunLines.forEach(whole.directory(), whole.header(), line -> {
                if (line.t() < end) {
                    writer.accept(line);
                }
            });
        }
        Path header = directory.resolve("run.json");
        Files.writeString(header, Files.readString(header).replace("\"complete\"", "\"running\""));
        return directory;
    }

    @Tag("long")
    @Test
    void aRunThatIsKilledAfterAnyTrialIsCompletedWithTheSameFaultsAndVerdict() throws IOException {
        Finished whole = run();
        Run all = whole.analysis().run();
        assertThat(all.trials()).hasSizeGreaterThan(10);

        for (int trials = 0; trials < all.trials().size(); trials++) {
            Finished continued = run("add", killedAfter(all, trials).toString(), "seed", "" + (2 + trials));

            assertThat(coverage(continued.analysis().run())).as("after %d trials", trials).isEqualTo(coverage(all));
            assertThat(continued.analysis().run().header().cells()).isEqualTo(all.header().cells());
            assertThat(continued.exit()).isEqualTo(whole.exit());
        }
    }

    @Test
    void aCompleteRunGetsItsWholePlanAgainUnlessAConfigurationIsNew() throws IOException {
        Finished first = run("suites", "TimeToLeader", "faults", "kill");
        String add = first.directory().toString();

        assertThat(run("suites", "TimeToLeader", "faults", "kill", "add", add, "seed", "2").analysis().run().trials())
                .filteredOn(trial -> trial.kind() == TrialKind.KILL).hasSize(6);
        assertThat(run("suites", "TimeToLeader", "faults", "kill", "add", add, "seed", "2", "systems",
                "longhaul,etcd").analysis().run().trials()).filteredOn(trial -> trial.kind() == TrialKind.KILL)
                .map(trial -> trial.cell().system())
                .containsExactly("longhaul", "longhaul", "longhaul", "timers-of-etcd", "timers-of-etcd",
                        "timers-of-etcd");
    }

    private Path publishedStudy() throws Exception {
        Path stored = Files.createDirectory(runs.resolve("stored"));
        assertThat(new ProcessBuilder("tar", "-xf", "../results/example/study/run.tar.xz", "-C", stored.toString())
                .start().waitFor()).isZero();
        return stored.resolve("run");
    }

    /** Returns the example study, with the two OpenBao nodes that its PostgreSQL candidate had in that run. */
    private RunConfig exampleAddedTo(Path earlier) throws IOException {
        String text = Study.example().replace(": two-region-database",
                ": {system: two-region-database, sites: {openbao: [1, 2]}}");
        Path study = Files.writeString(runs.resolve("study.yaml"), text);
        return new RunProperties(Map.of("study", study.toString(), "add", earlier.toString())).decision(1);
    }

    private static StartingPoint startOf(RunConfig config) {
        return StartingPoint.of(config, Plan.of(config), new Capacity(1.4, 8, false),
                config.find(Settings.ADD).map(EarlierTrials::read), List.of());
    }

    @Tag("long")
    @Test
    void aStudyWhoseClientsTookNoDetoursRunsInFull() throws Exception {
        assertThat(startOf(exampleAddedTo(publishedStudy())).continues()).isFalse();
    }

    /** The stored study also predates the cuts of two links of each cluster. */
    @Tag("long")
    @Test
    void aStudyThatReachedItsDeadlinePlansOnlyItsMissingTrialsAtItsEarlierLoad() throws Exception {
        Path published = publishedStudy();
        Path stored = runs.resolve("today");
        Restamped.copy(published, stored, exampleAddedTo(published));
        RunConfig config = exampleAddedTo(stored);

        StartingPoint start = startOf(config);

        List<Configuration> candidates = start.scheduler().race().configurations();
        assertThat(start.trials(candidates.get(1))).isEqualTo(Map.of(TrialKind.KILL, 5, TrialKind.CUT_OFF, 3,
                TrialKind.REGION_LOSS, 3, TrialKind.RECOVERY, 1, TrialKind.TOLERANCE, 1, TrialKind.ROLE_FAULT, 2));
        assertThat(start.scheduler().race().hasStopped(candidates.get(2))).isTrue();
        assertThat(candidates).flatMap(one -> one.agenda().wanted()).noneMatch(step -> step.is(Stage.LOAD_CHECK));
        assertThat(new PlanText(config).whole()).contains("Plan: 32 missing trials", "ruled out");
    }
}
