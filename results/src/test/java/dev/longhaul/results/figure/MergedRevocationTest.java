package dev.longhaul.results.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.RunLines;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MergedRevocationTest {
    @Test
    void shardsThatNameTheirTokensAlikeAreMeasuredSeparately() {
        Run run = new Drill().trial(TrialKind.QUIET).access("token", "eu", 100, 110, Access.Answer.HONOURED)
                .access("token", "us", 200, 250, Access.Answer.WITHDRAWN)
                .access("token", "eu", 400, 410, Access.Answer.REFUSED).run();
        Run merged = run.withTrials(twice(run.trials(), TrialRecord.class))
                .withAccesses(twice(run.accesses(), Access.class));
        ClientResults clients = Analysis.of(merged).evaluation().assessments().get(0).figures().clients();
        assertEquals(2, clients.revocations().get(0).n());
    }

    private static <T extends RunLine> List<T> twice(List<T> lines, Class<T> type) {
        return Stream.of("h1p1-", "h2p2-")
                .flatMap(prefix -> lines.stream().map(line -> type.cast(RunLines.renamed(line, prefix, cell -> cell))))
                .toList();
    }
}
