package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceTableTest {
    private static final long S = 1_000_000_000;

    @Test
    void theConsoleListsEachServiceAndTheSinglePointsOfFailure() {
        Cell cell = new Cell("wide/shop", "shop", new Timeouts(5 * S, 5 * S, S), "all");
        List<String> regions = List.of("us", "eu");
        SystemRecord shop = new SystemRecord("shop", "shop", "", "", "", "", cell.timeouts(), false,
                FollowerTimer.RESET, Map.of(), true).withServices(List.of("lb", "db"));
        RunHeader header = new RunHeader(RunHeader.FORMAT, "run", "", "", 1, "containers", "", Map.of(),
                List.of(new RunHeader.WorldRecord(cell.world(), "", regions, regions, List.of(), List.of(), Map.of(),
                        List.of(), List.of())),
                List.of(shop), List.of(), Map.of(), Map.of(), Map.of(), "complete", 0, 1, 1);
        TrialRecord trial = new TrialRecord(1, "c1", "t1", cell, "containers", TrialKind.KILL, List.of(), 1, 15 * S,
                new TrialRecord.Phases(1, 1, S, 16 * S, 16 * S, 17 * S, 17 * S), TrialRecord.Outcome.CENSORED, true, "",
                -1, List.of(), List.of(), List.of());
        FaultRecord kill = new FaultRecord(S, "c1", "t1", "kill", "node 0", List.of(0), S, S, 16 * S, 16 * S, "");
        Operation refused = new Operation(2 * S, "c1", "t1", "eu", 0, "put", "k", "v", Operation.Outcome.REFUSED, 2 * S,
                3 * S, -1, 0, 0, -1);

        String text = Summary.of(
                Analysis.of(Run.ofTrial(header, trial, List.of(), List.of(kill), List.of(), List.of(refused))));

        assertThat(text.replaceAll("[ \u00a0]+", " "))
                .contains(" lb over 15 s untested", " db untested untested", "Single point of failure: lb.", "Fail")
                .doesNotContain("5000", "leaderless");
        assertThat(header.label(cell)).isEqualTo("wide/shop");
    }
}
