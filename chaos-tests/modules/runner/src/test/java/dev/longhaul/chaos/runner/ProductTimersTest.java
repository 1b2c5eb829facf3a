package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.animation.FilmPages;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A simulated run of a product runs the built-in node with the product's timers, and says so. */
class ProductTimersTest {
    private static final String NOTICE = "built-in Raft node with the election timers of etcd.";

    @TempDir
    private Path folder;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    private Finished run(Map<String, String> properties) throws IOException {
        Path file = Files.writeString(folder.resolve("play.yaml"), """
                title: etcd loses its leader
                world: azure-eu-3
                system: etcd
                schedule:
                  - {at: 5s, fault: kill, target: leader, for: 20s}
                """);
        return new Experiment(new RunProperties(properties).scenario(file, 1),
                new PrintStream(console, true, StandardCharsets.UTF_8)).run(folder.resolve("runs"));
    }

    @Test
    void everyOutputSaysThatTheProductDidNotRun() throws IOException {
        Finished finished = run(Map.of("cluster", "simulated"));

        assertEquals(ExitCode.AS_WANTED, finished.exit());
        String printed = console.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
        assertTrue(printed.contains(NOTICE) && printed.contains(
                "timers-of-etcd 900-1900/100 ms imitates --heartbeat-interval=100 --election-timeout=1000"), printed);
        Run run = RunReader.read(finished.directory());
        assertEquals(List.of("Built-in Raft node, simulated with the election timers of etcd"),
                run.header().systems().stream().map(SystemRecord::title).toList());
        assertEquals("azure-eu-3 timers-of-etcd 900-1900/100", run.trials().get(0).cell().label());
        assertTrue(Files.readString(finished.report()).contains(NOTICE));
        assertTrue(Files.readString(finished.directory().resolve("report.md")).contains("not measurements of etcd"));
        assertTrue(FilmPages.page(run, run.trials().get(0).trial()).contains("built-in node with the timers of etcd"));
        assertFalse(Files.exists(finished.directory().resolve(PageFiles.DECISION)), "no product is judged");

        for (String file : List.of("run.json", "trials.ndjson")) {
            Path older = finished.directory().resolve(file);
            String text = Files.readString(older);
            assertTrue(text.contains("timers_of"), file);
            Files.writeString(older, text.replaceAll(",\\s*\"timers_of\" ?: ?\"etcd\"", ""));
            assertFalse(Files.readString(older).contains("timers_of"), file);
        }
        assertEquals(run, RunReader.read(finished.directory()), "a directory without the key is read the same way");
    }

    @Test
    void aDescriptorMayHaveTheNameOfAnImitationUnlessBothAreInOneRun() throws IOException {
        Path file = Files.copy(Path.of("systems/longhaul-paxos.yaml"), folder.resolve("timers-of-etcd.yaml"));
        RunProperties both = new RunProperties(Map.of("cluster", "simulated", "systems", "etcd," + file));

        Run run = LeaderPartitions.run(folder, """
                topology: three-az
                system: %s
                schedule:
                  - {at: 1s, fault: kill, target: node 0, for: 1s}
                """.formatted(file), Map.of("cluster", "simulated"));

        assertEquals("timers-of-etcd", run.trials().get(0).cell().system());
        assertFalse(run.trials().get(0).cell().own());
        assertFalse(Files.readString(run.directory().resolve(PageFiles.REPORT)).contains(NOTICE));
        String message = assertThrows(BadChoice.class, () -> both.run(1)).getMessage();
        assertTrue(message.contains("the simulation of etcd has the same name"), message);
    }

    @Tag("long")
    @Test
    void theTitleNamesTheImitatedProductInWords() throws IOException {
        RunProperties properties = new RunProperties(Map.of("cluster", "simulated", "systems", "etcd", "regions",
                "three-az", "trials", "3"));

        String title = Report
                .headline(new Experiment(properties.run(1), new PrintStream(console)).run(folder).analysis());

        assertTrue(title.startsWith("900-1900/100 ms election timeouts with simulated etcd timers work"), title);
    }

    @Test
    void eachProductHasItsOwnTimerAndSetting() {
        RunConfig selection = new RunProperties(Map.of("cluster", "simulated", "systems", "etcd,openbao", "regions",
                "three-az", "timeouts", "2000-4000")).run(1);

        assertEquals(List.of("three-az timers-of-etcd 1800-3800/200", "three-az timers-of-openbao 2000-4000/200"),
                Plan.of(selection).cells().stream().map(cell -> cell.cell().label()).toList());
    }

    @Test
    void aSimulatedOpenBaoLeaderHasTheLeaderLease() throws IOException {
        Run run = LeaderPartitions.run(folder, """
                topology: three-az
                system: openbao
                schedule:
                  - {at: 1s, fault: cut_off, target: leader, for: 3s}
                """, Map.of("cluster", "simulated"));

        assertEquals(FollowerTimer.LAST_CONTACT, run.header().systems().get(0).timer());
        assertEquals(2.25e9, LeaderPartitions.stepDowns(run).get(0).orElseThrow(), 0.26e9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"patroni", "galera", "zookeeper", "openbao-postgres"})
    void aProductWithoutARaftTimerIsRefused(String product) {
        RunProperties properties = new RunProperties(Map.of("cluster", "simulated", "systems", product));

        String message = assertThrows(BadChoice.class, () -> properties.run(1)).getMessage();

        assertTrue(message.contains(product + " cannot be simulated") && message.contains("-Dcluster=containers"),
                message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"disk_stall, for: 30s|-Dcluster=containers",
            "disk_full, for: 30s|-Dcluster=containers", "disk_slow, delay: 1s, for: 30s|-Dcluster=containers",
            "reset, every: 1s, for: 30s|-Dcluster=containers", "power_cut, for: 30s|Only the built-in node",
            "clock_rate, factor: 2, for: 30s|Only the built-in node"})
    void aFaultThatTheTimersDoNotModelCannotPass(String fault, String cure) {
        String message = assertThrows(BadChoice.class, () -> LeaderPartitions.run(folder, """
                system: openbao
                topology: us-eu-ap
                schedule:
                  - {at: 2s, target: leader, fault: %s}
                """.formatted(fault), Map.of("cluster", "simulated", "objective.rto", "20s"))).getMessage();

        assertTrue(message.contains("do not model " + fault.split(",")[0]) && message.contains(cure), message);
    }

    @Test
    void anUnmodeledFaultIsRefusedIfNamedAndOtherwiseSkipped() {
        Function<String, RunConfig> faults = words -> new RunProperties(Map.of("cluster", "simulated", "systems",
                "etcd", "regions", "three-az", "faults", words)).run(1);

        for (String words : List.of("kill,disk_stall", "random")) {
            assertTrue(assertThrows(BadChoice.class, () -> faults.apply(words)).getMessage().contains("do not model"));
        }
        List<FaultKind> each = Plan.of(faults.apply("each")).cells().get(0).rounds().round(0).stream()
                .flatMap(schedule -> schedule.steps().stream()).map(step -> step.fault().kind()).toList();
        assertTrue(each.contains(FaultKind.PAUSE) && each.stream().allMatch(FaultKind::isModeledByTimers));
    }

    @Test
    void aDecisionStillNeedsTheRealProducts() {
        RunProperties properties = new RunProperties(Map.of("cluster", "simulated"));

        String message = assertThrows(BadChoice.class, () -> properties.decision(1)).getMessage();

        assertTrue(message.contains("etcd needs containers"), message);
    }
}
