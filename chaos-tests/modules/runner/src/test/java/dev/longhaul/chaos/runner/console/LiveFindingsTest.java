package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.StaleLeaders;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LiveFindingsTest {
    private final LiveFindings findings = new LiveFindings(null);

    private void kill(String service, List<String> stopped) {
        long length = 15_000_000_000L;
        Sample downtime = Sample.of(LongStream.empty(), LongStream.of(length));
        Cell cell = new Cell("wide", "shop", new Timeouts(length, length, length / 10), "all");
        findings.accept(
                new TrialRecord(1, "c1", "s1", cell, "containers", TrialKind.KILL, List.of(), 1, 0,
                        new TrialRecord.Phases(1, 2, 3, 4, 5, 6, 7), TrialRecord.Outcome.OK, true, "",
                        RunEvent.NO_LEADER, List.of(), List.of(), List.of()),
                List.of(), Optional.of(new FaultRow("s1", TrialKind.KILL, new FaultRow.Target(service, "us", false),
                        List.of(0), length, List.of(), List.of(), downtime, downtime,
                        stopped, 1, true, Proportion.of(0, 0), Sample.EMPTY, false, OptionalLong.empty(), 0,
                        new FaultRow.Leadership(List.of(), Sample.EMPTY, StaleLeaders.NONE), Optional.empty())));
    }

    private void readBack(String key, Probe.Result result) {
        findings.accept(new Probe(1, "c1", "s1", "us", Probe.Kind.READ_BACK, key, false, result, 2, 0, "", ""));
    }

    @Test
    void aSinglePointOfFailureIsReportedOnceWithItsTrial() {
        kill("lb", List.of("eu"));

        assertThat(findings.take()).map(LiveFindings.Finding::text).containsExactly(
                "a single point of failure: no writes for over 15 s after the kill of lb (trial s1)");
        assertThat(findings.take()).isEmpty();
    }

    @Test
    void onlyWritesThatStayMissingAreLost() {
        kill("db1", List.of());
        Stream.of("a", "b", "c").forEach(key -> readBack(key, Probe.Result.MISSING));
        readBack("b", Probe.Result.OK);
        readBack("c", Probe.Result.FAILED);
        readBack("d", Probe.Result.FAILED);

        assertThat(findings.take()).map(LiveFindings.Finding::text)
                .containsExactly("2 acknowledged writes lost or damaged after the kill of db1 (trial s1)");
    }

    @Test
    void aLostWriteIsNotBlamedOnALaterTrial() {
        kill("db1", List.of());
        readBack("a", Probe.Result.MISSING);
        assertThat(findings.take()).hasSize(1);

        kill("db2", List.of());
        readBack("a", Probe.Result.MISSING);
        assertThat(findings.take()).isEmpty();
    }
}
