package dev.longhaul.results.figure.statistics;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Host stalls that are independent of the failovers must exclude long failovers no more often than short ones. */
class StalledTailTest {
    private static final int TRIALS = 2000;
    private static final long LONG = 1000 * MS;

    private final List<RunEvent> events = new ArrayList<>();

    private static Run kills(int count) {
        Drill drill = new Drill().system("store", "A store", new Timeouts(150 * MS, 300 * MS, 50 * MS));
        IntStream.range(0, count).forEach(trial -> drill.trial(TrialKind.KILL));
        return drill.run();
    }

    private void elect(FaultRecord fault, long after) {
        long t = fault.inEffect() + after;
        events.add(new RunEvent.RoleChanged(t, fault.cluster(), fault.trial(), 1, Role.Leader, 2));
        for (int node = 1; node <= 2; node++) {
            events.add(new RunEvent.Up(fault.t() - 1, fault.cluster(), fault.trial(), node));
            events.add(new RunEvent.LeaderChanged(t, fault.cluster(), fault.trial(), node, 1, 2));
        }
    }

    private void stall(FaultRecord fault, long after, long length) {
        events.add(new RunEvent.Stall(fault.inEffect() + after, fault.cluster(), fault.trial(), 1, length, "wakeup"));
    }

    private Sample reported(Run run) {
        events.sort(Comparator.comparingLong(RunEvent::t));
        return Analysis.of(run.withEvents(events)).cells().get(0).recoveries().get(0).timeToLeader();
    }

    @Test
    void theTailOfAParetoDistributionIsKept() {
        Random random = new Random(1);
        Run run = kills(TRIALS);
        long[] planted = random.doubles(TRIALS).mapToLong(u -> (long) (Math.min(8000, 150 / u) * MS)).toArray();
        for (int i = 0; i < TRIALS; i++) {
            elect(run.faults().get(i), planted[i]);
            for (long t = -1000 * MS; t < 9000 * MS; t += 100 * MS) {
                if (random.nextInt(40) == 0) {
                    stall(run.faults().get(i), t, 60 * MS);
                }
            }
        }

        Sample reported = reported(run);

        double keptOfAll = (double) reported.n() / TRIALS;
        double keptOfLong = (double) reported.observed().filter(time -> time > LONG).count()
                / LongStream.of(planted).filter(time -> time > LONG).count();
        assertTrue(keptOfAll > 0.7 && keptOfAll < 0.95, "kept " + keptOfAll);
        assertEquals(keptOfAll, keptOfLong, 0.05);
        double p95 = Sample.of(LongStream.of(planted)).quantile(0.95).orElseThrow().value();
        assertEquals(p95, reported.quantile(0.95).orElseThrow().value(), 0.1 * p95);
    }

    @ParameterizedTest
    @CsvSource({"4000, 900, 0", "0, 3000, 0", "0, 900, 1"})
    void aStallExcludesAFailoverThatItMayHaveProlonged(long from, long length, int kept) {
        Run run = kills(1);
        elect(run.faults().get(0), 5000 * MS);
        stall(run.faults().get(0), from * MS, length * MS);

        Sample reported = reported(run);

        assertEquals(kept, reported.n());
        reported.median().ifPresent(median -> assertTrue(median.error() >= length * MS));
    }
}
