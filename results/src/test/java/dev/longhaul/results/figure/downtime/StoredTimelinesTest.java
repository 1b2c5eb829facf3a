package dev.longhaul.results.figure.downtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The timelines of runs that a release recorded. */
class StoredTimelinesTest {
    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final double SECOND = 1e9;

    static List<Path> storedRuns() throws IOException {
        try (Stream<Path> all = Files.walk(RESOURCES)) {
            return all.filter(folder -> Files.exists(folder.resolve("run.json"))).sorted().toList();
        }
    }

    private static Run read(String folder) throws IOException {
        return RunReader.read(RESOURCES.resolve(folder));
    }

    @ParameterizedTest
    @MethodSource("storedRuns")
    void everyFailedProbeIsInOneOutageOrInTheBackground(Path stored) throws IOException {
        Run run = RunReader.read(stored);
        long accounted = run.trials().stream().map(TrialRecord::cell).distinct()
                .flatMap(cell -> Timelines.of(run).of(cell).stream())
                .mapToLong(one -> one.background().hits() + one.outages().stream().mapToLong(Outage::failed).sum())
                .sum();

        // A tolerance search measures its own outages.
        List<String> searches = run.trials().stream().filter(trial -> trial.kind() == TrialKind.TOLERANCE)
                .map(TrialRecord::trial).toList();
        assertEquals(run.probes().stream().filter(probe -> !searches.contains(probe.trial()))
                .filter(probe -> counts(probe) && probe.result() == Probe.Result.FAILED).count(), accounted);
    }

    /** The deletes of runs that recorded no reasons have no downtime. */
    private static boolean counts(Probe probe) {
        return probe.measuresService() || probe.kind().occasional() && !probe.reason().isEmpty();
    }

    /** A region had one or two successes between two failovers, and at the lowest rate sometimes none. */
    @ParameterizedTest
    @CsvSource({"rate-1, 2.79", "rate-0.25, 7.33"})
    void eachFailoverHasItsOwnOutageAtALowProbeRate(String name, double longestSeconds) throws IOException {
        Run run = read("slow-probes/" + name);
        List<Wait> downtimes = run.trials().stream().filter(trial -> trial.kind().awaitsWrites())
                .map(trial -> Timelines.of(run).of(trial).longest().orElseThrow()).toList();

        assertTrue(downtimes.stream().allMatch(Wait::over));
        assertEquals(longestSeconds, downtimes.stream().mapToLong(Wait::most).max().orElseThrow() / SECOND, 0.01);
    }

    @Test
    void aPauseOfTheProbesIsNoDowntime() throws IOException {
        Run run = read("probe-pause");
        Downtime downtime = Timelines.of(run).of(run.trials().get(0));

        assertEquals(0.19, downtime.worst(false).orElseThrow().downtime().longest() / SECOND, 0.01);
        assertTrue(downtime.outages().stream().allMatch(outage -> outage.length().most() < 2 * SECOND));
    }

    @Test
    void anOutageAfterTheHealThatOutlastsTheProbesIsALowerBound() throws IOException {
        Run run = read("stored-runs/outage-after-heal");
        Downtime.Region worst = Timelines.of(run).of(run.trials().get(0)).worst(true).orElseThrow();

        assertTrue(worst.worst().orElseThrow().is(Cause.Type.HEAL));
        assertEquals(4, worst.downtime().censored().max().orElseThrow() / SECOND, 0.6);
    }

    @Test
    void aScenarioShowsIsolatedRegionsBesideItsDowntimeAndCountsElections() throws IOException {
        String title = Report.headline(Analysis.of(read("stored-runs/disk-fault")));

        assertTrue(title.startsWith("Longest write downtime 2.44 s"), title);
        assertTrue(title.contains("ap-northeast-1 waited 4.33 s while isolated; 2 elections"), title);
    }

    @Test
    void anElectionThatTheSameNodeWinsCounts() throws IOException {
        Run run = read("stored-runs/disk-fault");
        RunEvent.RoleChanged won = run.events().stream().filter(RunEvent.RoleChanged.class::isInstance)
                .map(RunEvent.RoleChanged.class::cast).filter(change -> change.role() == Role.Leader)
                .max(Comparator.comparingLong(RunEvent::t)).orElseThrow();
        RunEvent again = new RunEvent.RoleChanged(won.t() + 1, won.cluster(), won.trial(), won.node(), Role.Leader,
                won.term() + 1);

        assertEquals(3, ScenarioFigures.of(Analysis.of(
                run.withEvents(Stream.concat(run.events().stream(), Stream.of(again)).toList())).figures()).get(0)
                .elections());
    }

    @Test
    void theOutageOfAnAbortedTrialIsNotUnexplained() throws IOException {
        Run whole = read("stored-runs/shard");
        TrialRecord last = whole.trials().get(whole.trials().size() - 1);
        Run run = whole.withTrials(whole.trials().stream().filter(trial -> trial != last).toList())
                .withFaults(whole.faults().stream().filter(fault -> !fault.trial().equals(last.trial())).toList());

        assertTrue(Timelines.of(whole).of(last).worst(true).orElseThrow().downtime().longest() > SECOND / 2);
        assertFalse(Timelines.of(run).of(last.cell()).stream().flatMap(timeline -> timeline.outages().stream())
                .anyMatch(outage -> outage.span().from() > last.t()));
    }
}
