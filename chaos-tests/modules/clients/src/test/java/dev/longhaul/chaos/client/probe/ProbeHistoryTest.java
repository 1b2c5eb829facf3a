package dev.longhaul.chaos.client.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault hits the node in "us", and is healed at 20 s. The node rejoins at 30 s, and after a later fault at 90 s. */
class ProbeHistoryTest {
    private static final long SECOND = 1_000_000_000;
    private static final List<String> NODES = List.of("us", "eu", "ap");

    private final ProbeHistory history = new ProbeHistory();

    private boolean isLate(String fault, String client, long from) {
        history.add(new FaultRecord(1, "c1", "t1", fault, "leader", List.of(0), 1, 2, 20 * SECOND, 21 * SECOND, ""));
        history.rejoined(30 * SECOND);
        history.rejoined(90 * SECOND);
        return history.hadLateOutage(
                List.of(new Outage(client, Probe.Kind.WRITE, new Span(from * SECOND, (from + 3) * SECOND),
                        from * SECOND,
                        new Wait(3 * SECOND, 3 * SECOND, true), 15, Optional.empty(),
                        new Cause(Cause.Type.HEAL, "t1", 20 * SECOND, Optional.empty()), "")),
                NODES);
    }

    @ParameterizedTest
    @CsvSource({"cut_off, us, 23, false", "cut_off, us, 31, true", "cut_off, eu, 23, true", "kill, us, 23, true"})
    void onlyTheReturnOfAnIsolatedRegionNeedsNoLongerWatch(String fault, String client, long from, boolean expected) {
        assertThat(isLate(fault, client, from)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void anOutageIsRememberedUnlessOtherClustersExplainMostOfIt(long crowded, boolean expected) {
        isLate("kill", "eu", 40);
        history.crowded(List.of(new Span(40 * SECOND, (40 + crowded) * SECOND)));

        assertThat(history.hadLateOutage(List.of(), NODES)).isEqualTo(expected);
    }
}
