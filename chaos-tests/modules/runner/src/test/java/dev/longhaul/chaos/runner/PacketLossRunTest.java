package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Packet loss in percent, from the user's files to the run directory. */
class PacketLossRunTest {
    private static final Map<String, String> SIMULATED = Map.of("cluster", "simulated");
    private static final String PAUSE = "fault: pause, target: follower, for: 10ms";
    /** Without loss, no operation in these topologies takes this long. One retransmission timeout is longer. */
    private static final long STALLED = 200_000_000;

    @TempDir
    private Path folder;

    private RunConfig scenario(String topology, String step, Map<String, String> properties) throws IOException {
        Files.writeString(folder.resolve("offices.yaml"), """
                title: Three offices
                nodes: [fra, ams, waw]
                source: assumed
                roundTrips: {fra: {ams: 10, waw: 20}, ams: {waw: 20}}
                local: {roundTrip: 0.3, source: assumed}
                loss: {roundTrip: 19%, source: our pings}
                """);
        return new RunProperties(properties).scenario(Files.writeString(folder.resolve("play.yaml"),
                "world: " + topology + "\ntimeouts: 900-1900/100\nschedule:\n  - {at: 5s, " + step + "}\n"), 1);
    }

    private Finished run(RunConfig selection) throws IOException {
        Finished finished = new Experiment(selection, new PrintStream(OutputStream.nullOutputStream()))
                .run(folder.resolve("runs"));
        assertEquals(ExitCode.AS_WANTED, finished.exit());
        return finished;
    }

    private static long stalled(Run run, long from, long to) {
        return run.operations().stream().filter(one -> one.invoked() >= from && one.invoked() < to)
                .filter(one -> one.outcome() == Operation.Outcome.OK && one.end() - one.invoked() > STALLED).count();
    }

    @Tag("long")
    @Test
    void aRateInPercentStallsWritesUntilItIsHealedAndIsRecordedInPercent() throws IOException {
        Finished finished = run(scenario("azure-eu-3", "fault: loss, target: leader, rate: 10%, for: 60s", SIMULATED));

        Run run = RunReader.read(finished.directory());
        FaultRecord fault = run.faults().get(0);
        assertEquals(0.1, fault.loss());
        assertTrue(stalled(run, fault.inEffect(), fault.healed()) > 100);
        assertEquals(0, stalled(run, fault.healed(), Long.MAX_VALUE));
        String saved = Files.readString(finished.directory().resolve("schedules/play.yaml"));
        assertTrue(saved.contains("rate: 10%,"), saved);
        assertTrue(Files.readString(finished.report()).contains("10% packet loss"));
        assertFalse(Files.readString(finished.directory().resolve("run.json")).contains("\"loss"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            target: all, rate: 2.5%        | n0-n1, n0-n2, n1-n0, n1-n2, n2-n0, n2-n1
            target: all, every: 1s         | n0-n1, n0-n2, n1-n0, n1-n2, n2-n0, n2-n1
            between: [fra, waw], rate: 10% | n0-n2, n2-n0, c0-n2, c2-n0
            """)
    void lossCanHitAllLinksOrThoseBetweenTwoSites(String keys, String links) throws IOException {
        Run run = run(scenario("offices.yaml", "fault: loss, for: 2s, " + keys, SIMULATED)).analysis().run();

        assertTrue(run.faults().get(0).proof().contains("[" + links + "]"), run.faults().get(0)::proof);
    }

    @Test
    void aTopologysLossActsWithoutAFaultAndIsReported() throws IOException {
        Finished finished = run(scenario("offices.yaml", PAUSE, SIMULATED));

        Run run = RunReader.read(finished.directory());
        assertTrue(stalled(run, 0, run.faults().get(0).t()) > 10);
        WorldRecord topology = run.header().worlds().get(0);
        assertEquals(0.1, topology.links().get(0).loss(), 1e-9);
        assertEquals(0.1, topology.clientLinks().get(1).lossBack(), 1e-9);
        String report = Files.readString(finished.report());
        assertTrue(report.contains("Packet loss in offices") && report.contains(">19%<"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            , rate: 10             | with a percent sign
            , rate: 0.1            | with a percent sign
            , rate: 100%           | must be below 100%
            , rate: 1%, every: 1s  | not both
            ''                     | Add 'rate'
            """)
    void anAmbiguousLossIsRefused(String keys, String expected) {
        String message = assertThrows(ProfileException.class,
                () -> scenario("azure-eu-3", "fault: loss, target: leader, for: 1s" + keys, SIMULATED)).getMessage();

        assertTrue(message.contains("play.yaml:4:") && message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"offices.yaml | " + PAUSE,
            "azure-eu-3 | fault: loss, target: leader, rate: 1%, for: 1s"})
    void containersGetTheEmbeddedProxyAndToxiproxyIsRefused(String topology, String step) throws IOException {
        assertEquals(Optional.of(LinkServer.LONGHAUL),
                scenario(topology, step, Map.of("cluster", "containers")).images().links());

        String message = assertThrows(BadChoice.class, () -> scenario(topology, step, Map.of("proxy", "toxiproxy")))
                .getMessage();
        assertTrue(message.contains("Use -Dproxy=longhaul"), message);
    }
}
