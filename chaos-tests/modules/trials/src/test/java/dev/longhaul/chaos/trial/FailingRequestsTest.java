package dev.longhaul.chaos.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Activity;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailingRequestsTest {
    private static final long FROM = 100;

    private static Probe probe(Kind kind, String site, Result result, long end, String reason) {
        return new Probe(1, "c1", "t1", site, kind, "a key", false, result, end, 0, "a secret", reason);
    }

    private static Probe failed(Kind kind, String site, String reason) {
        return probe(kind, site, Result.FAILED, FROM, reason);
    }

    private static String waitWith(Probe... probes) {
        Activity activity = new Activity();
        activity.showFailures(() -> FailingRequests.text(Stream.of(probes), FROM, List.of("eu", "us")));
        activity.awaits("all requests to succeed again", 9 * Trials.SECOND);
        return activity.text(0);
    }

    @Test
    void aWaitNamesTheKindTheSiteAndTheCommonestStatus() {
        assertThat(waitWith(probe(Kind.WRITE, "us", Result.OK, FROM, ""), failed(Kind.OLD_READ, "eu", "500"),
                failed(Kind.OLD_READ, "eu", "timeout"), failed(Kind.OLD_READ, "eu", "500")))
                .isEqualTo("all requests to succeed again (up to 9 s more)."
                        + " Failing: reads of old secrets from eu (HTTP 500)");
    }

    @Test
    void kindsThatFailAlikeAreNamedTogether() {
        assertThat(waitWith(failed(Kind.WRITE, "us", "timeout"), failed(Kind.OVERWRITE, "eu", "timeout"),
                failed(Kind.READ, "eu", "timeout"), failed(Kind.READ, "us", "timeout"),
                failed(Kind.LOGIN, "us", "503 from login[1]")))
                .endsWith("Failing: logins from us (HTTP 503 from login[1]); reads and writes from every site"
                        + " (timeout)");
    }

    @Test
    void earlierFailuresAndOpenOrSkippedProbesAreNotFailing() {
        assertThat(waitWith(probe(Kind.WRITE, "us", Result.FAILED, FROM - 1, "500"),
                probe(Kind.READ, "us", Result.FAILED, Probes.OPEN, ""),
                probe(Kind.READ, "eu", Result.SKIPPED, FROM, "")))
                .isEqualTo("all requests to succeed again (up to 9 s more)");
    }
}
