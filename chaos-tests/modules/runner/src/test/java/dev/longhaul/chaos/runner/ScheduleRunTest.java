package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.yaml.ProfileException;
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

/** Schedules from a person's hand to the run directory, in virtual time. */
class ScheduleRunTest {
    private static final String SCENARIO = """
            world: us-eu-ap
            timeouts: 800-1200
            schedule:
              - {at: 1s, fault: cut_off, target: leader, for: 4s}
              - {at: 2s..3s, fault: jitter, target: follower, spread: 20 ms, for: 2s}
            """;

    @TempDir
    private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("mine.yaml"), text);
    }

    private static RunProperties properties(String... namesAndValues) {
        Map<String, String> given = new HashMap<>(Map.of("cluster", "simulated"));
        for (int i = 0; i < namesAndValues.length; i += 2) {
            given.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new RunProperties(given);
    }

    private Finished run(RunConfig selection) throws IOException {
        return new Experiment(selection, new PrintStream(OutputStream.nullOutputStream())).run(folder.resolve("runs"));
    }

    @Test
    void aScenarioIsPlayedAndItsScheduleIsKeptBesideItsFaults() throws IOException {
        Finished finished = run(properties().scenario(file(SCENARIO), 5));
        assertEquals(ExitCode.AS_WANTED, finished.exit());
        String xml = Files.readString(finished.directory().resolve("junit.xml"));
        assertTrue(xml.contains("classname=\"dev.longhaul.Safety\" name=\"us-eu-ap 800-1200\""), xml);
        Run run = RunReader.read(finished.directory());
        assertEquals(List.of(TrialKind.SCHEDULE), run.trials().stream().map(trial -> trial.kind()).toList());
        assertEquals(List.of("cut_off", "jitter"), run.faults().stream().map(FaultRecord::kind).toList());
        assertTrue(run.header().command().startsWith("longhaul run ") && run.header().command().endsWith("-Dseed=5"));
        Path kept = finished.directory().resolve("schedules/mine.yaml");
        assertEquals(properties().scenario(file(SCENARIO), 5).schedules().get(0).getClass(),
                properties("regions", "us-eu-ap", "timeouts", "800-1200").scenario(kept, 5).schedules().get(0)
                        .getClass());
        assertTrue(Files.size(finished.report()) > 0);
    }

    @Tag("long")
    @Test
    void namesOfFaultsAndChanceRunAsSchedulesBesideTheOthers() throws IOException {
        Finished finished = run(properties("regions", "us-eu-ap", "timeouts", "800-1200", "faults",
                "kill,slow,deaf,random", "suites", "TimeToLeader", "trials", "1")
                .run(3));
        Run run = RunReader.read(finished.directory());
        assertEquals(3, run.trials().stream().filter(trial -> trial.kind() == TrialKind.SCHEDULE).count());
        assertEquals(1, run.trials().stream().filter(trial -> trial.kind() == TrialKind.KILL).count());
        try (var kept = Files.list(finished.directory().resolve("schedules"))) {
            assertEquals(3, kept.count());
        }
    }

    @Test
    void aScheduleThatCouldNotBePlayedLeavesTheVerdictOpen() throws IOException {
        String twice = """
                world: single-zone
                timeouts: 150-300
                schedule:
                  - {at: 1s, fault: kill, target: node 0, for: 3s}
                  - {at: 2s, fault: kill, target: node 0, for: 1s}
                """;
        assertEquals(ExitCode.UNKNOWN, run(properties().scenario(file(twice), 5)).exit());
    }

    @Test
    void propertiesGoBeforeWhatAFileSays() throws IOException {
        RunConfig selection = properties("timeouts", "150-300", "seed", "9").scenario(file(SCENARIO), 5);
        assertEquals("150-300", selection.timeouts().get(0).label());
        assertEquals(9, selection.seed());
    }

    @Test
    void aFileMaySayWhatStandsAtTheNodesAndHowTheyDiffer() throws IOException {
        RunConfig mixed = properties().scenario(
                file("election_timer: last-contact\nnode_timeouts: 0:300-400\n" + SCENARIO),
                5);
        assertEquals(List.of("--election-timer", "last-contact", "--node-timeouts", "0:300-400"),
                mixed.tuning().arguments());
        Path slower = file("node_timeouts: 0:1000-2000\n" + SCENARIO);
        String message = assertThrows(ProfileException.class, () -> properties().scenario(slower, 5)).getMessage();
        assertTrue(message.contains("mine.yaml:1:") && message.contains("Put the longest timeouts in"), message);

        Path product = file("system: etcd\n" + SCENARIO.replaceFirst("timeouts: .*\n", ""));
        RunConfig etcd = new RunProperties(Map.of()).scenario(product, 5);
        assertEquals("etcd", etcd.systems().get(0).name());
        assertEquals("containers", etcd.backend());
        String wrong = assertThrows(ProfileException.class,
                () -> properties().scenario(file("system: etdc\n" + SCENARIO), 5)).getMessage();
        assertTrue(wrong.contains("mine.yaml:1:") && wrong.contains("did you mean 'etcd'?"), wrong);
    }

    @Test
    void aFileWithoutAWorldNeedsOne() throws IOException {
        Path file = file("schedule:\n  - {at: 1s, fault: kill, target: leader, for: 1s}\n");
        String message = assertThrows(ProfileException.class, () -> properties().scenario(file, 5)).getMessage();
        assertTrue(message.contains(":1:1: the scenario has no topology"), message);
    }

    @Test
    void aFileIsCheckedAgainstTheWorldsThatAreChosen() throws IOException {
        Path file = file("schedule:\n  - {at: 1s, fault: ring, for: 1s}\n");
        assertThrows(ProfileException.class, () -> properties("faults", file.toString()).run(1));
        assertEquals(1, properties("faults", file.toString(), "regions", "global-5").run(1).schedules().size());
    }

    @Test
    void aNamedFaultThatCannotBeHadIsRefused() {
        String few = assertThrows(BadChoice.class, () -> properties("faults", "ring").run(1)).getMessage();
        assertTrue(few.contains("-Dfaults=ring: the fault 'ring' needs at least 5 nodes"), few);
        String real = assertThrows(BadChoice.class,
                () -> properties("faults", "bandwidth", "cluster", "containers", "proxy", "toxiproxy").run(1))
                .getMessage();
        assertTrue(real.contains("Use -Dproxy=longhaul") && real.contains("does not support the fault 'bandwidth'"),
                real);
    }
}
