package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.testdata.ComposeRun;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LiveFindingsTest {
    private final LiveFindings findings = new LiveFindings();

    private void trial(ComposeRun built) {
        Run run = built.run();
        findings.accept(run.trials().get(0), Analysis.of(run).cells().get(0).targets().worst());
    }

    private void readBack(String key, Probe.Result result) {
        findings.accept(new Probe(1, "c1", "s1", "us", Probe.Kind.READ_BACK, key, false, result, 2, 0, "", ""));
    }

    @Test
    void aSinglePointOfFailureIsReportedOnceWithItsTrial() {
        trial(new ComposeRun().stops(TrialKind.KILL, "lb"));

        assertThat(findings.take()).map(LiveFindings.Finding::text).containsExactly(
                "a single point of failure: no writes for over 15 s after the kill of lb (trial s1)");
        assertThat(findings.take()).isEmpty();
    }

    @Test
    void onlyWritesThatStayMissingAreLost() {
        trial(new ComposeRun().outage(TrialKind.KILL, "db1", 0, 2000));
        Stream.of("a", "b", "c").forEach(key -> readBack(key, Probe.Result.MISSING));
        readBack("b", Probe.Result.OK);
        readBack("c", Probe.Result.FAILED);
        readBack("d", Probe.Result.FAILED);

        assertThat(findings.take()).map(LiveFindings.Finding::text)
                .containsExactly("2 acknowledged writes lost or damaged after the kill of db1 (trial s1)");
    }
}
