package dev.longhaul.results.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the workload's lost writes add to those of the probes. */
class ProbeWritesTest {
    private static final long SECOND = 1_000_000_000;

    /** An old primary and its successor acknowledge the same version, at 10 s and at 40 s. */
    private static long lostWrites(long probeSecond) {
        long due = probeSecond * SECOND;
        Run run = new Clients().done(0, "put", "a", 10 * SECOND, 10 * SECOND + 1, 7)
                .done(1, "put", "b", 40 * SECOND, 40 * SECOND + 1, 7).run().withProbes(List.of(
                        new Probe(due, "c1", "t1", "a", Probe.Kind.WRITE, "p", false, Probe.Result.OK, due, 0),
                        new Probe(60 * SECOND, "c1", "t1", "a", Probe.Kind.READ_BACK, "p", false, Probe.Result.MISSING,
                                60 * SECOND, 0)));
        return Safety.quick(run).violations().stream().filter(one -> one.kind() == Violation.Kind.LOST_WRITE).count();
    }

    @Test
    void aLossThatTheProbesShowIsNotCountedAgain() {
        assertEquals(1, lostWrites(10));
    }

    @Test
    void aLossAtAnotherTimeIsCountedToo() {
        assertEquals(2, lostWrites(25));
    }

    @Test
    void writesThatOnlyAnAbortedTrialWouldHaveReadBackAreLeftOut() {
        List<Probe> aborted = List.of(probe(1, "t1", Probe.Kind.WRITE, "early"),
                probe(2, "t1", Probe.Kind.WRITE, "forgotten"), probe(3, "t1", Probe.Kind.READ_BACK, "early"),
                probe(4, "t1", Probe.Kind.WRITE, "late"));
        List<Probe> closed = new ArrayList<>(aborted);
        closed.add(probe(5, "", Probe.Kind.READ_BACK, "early"));

        assertEquals(1, new ProbeWrites(aborted, List.of()).of(aborted.get(0)).unchecked());
        assertEquals(2, new ProbeWrites(closed, List.of()).of(aborted.get(0)).unchecked());
    }

    private static Probe probe(long second, String trial, Probe.Kind kind, String key) {
        return new Probe(second * SECOND, "c1", trial, "a", kind, key, false, Probe.Result.OK, second * SECOND, 0);
    }
}
