package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MissedRtoTest {

    private static final long SECOND = 1_000_000_000L;

    private final List<String> found = new ArrayList<>();
    private long overload;
    private final MissedRto rto = new MissedRto(10 * SECOND, List.of("a", "b", "c"), () -> overload,
            one -> found.add(one.text()));

    private void begin(TrialKind kind, String fault) {
        rto.accept(new Measurement.TrialStart(0, "c1", "t1", new Cell("w", new Timeouts(2, 3, 1), "all"), kind,
                List.of()));
        Stream.of("a", "b").forEach(client -> probe(client, 1, Probe.Result.OK));
        rto.accept(new FaultRecord(2 * SECOND, "c1", "t1", fault, "leader", List.of(0), 0, 2 * SECOND, 0, 0, ""));
    }

    private void probe(String client, int second, Probe.Result result) {
        rto.accept(new Probe(second * SECOND, "c1", "t1", client, Probe.Kind.UPDATE, "k", false, result,
                second * SECOND + 1, 0, "", result == Probe.Result.OK ? "" : "503"));
    }

    private void fail(String client, int from, int to) {
        IntStream.rangeClosed(from, to).forEach(second -> probe(client, second, Probe.Result.FAILED));
    }

    @Test
    void aMissIsReportedOnceAsSoonAsTheFailuresSpanTheRto() {
        begin(TrialKind.KILL, "kill");
        fail("b", 3, 13);
        assertThat(found).isEmpty();

        fail("b", 14, 30);
        assertThat(found).containsExactly("a missed RTO: updates from b have failed for over 10.0 s (503, trial t1)");
    }

    @Test
    void aSuccessOrAGapInTheProbesStartsAnew() {
        begin(TrialKind.KILL, "kill");
        fail("b", 3, 11);
        probe("b", 12, Probe.Result.OK);
        fail("b", 13, 20);
        fail("b", 28, 35);

        assertThat(found).isEmpty();
    }

    @Test
    void onlyTheFailuresSinceTheLastOverloadOfTheHostCount() {
        begin(TrialKind.KILL, "kill");
        fail("b", 3, 11);
        overload += SECOND;
        fail("b", 12, 22);
        assertThat(found).isEmpty();

        fail("b", 23, 23);
        assertThat(found).hasSize(1);
    }

    @Test
    void isolatedClientsAndTrialsWithoutAnRtoDoNotCount() {
        begin(TrialKind.CUT_OFF, "cut_off");
        fail("a", 3, 30);
        begin(TrialKind.TOLERANCE, "pause");
        fail("b", 3, 30);

        assertThat(found).isEmpty();
    }
}
