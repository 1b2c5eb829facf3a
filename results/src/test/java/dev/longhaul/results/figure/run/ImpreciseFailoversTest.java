package dev.longhaul.results.figure.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.testdata.SyntheticRun;
import dev.longhaul.results.testdata.SyntheticTwins;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Late links spoil some leader kills of one configuration, on a host that is otherwise idle. */
class ImpreciseFailoversTest {
    private static final Run RUN = SyntheticTwins.with(SyntheticRun.of(3));
    private static final Cell CELL = RUN.trials().getFirst().cell();
    private static final List<TrialRecord> KILLS = RUN.trials().stream()
            .filter(trial -> trial.cell().equals(CELL) && trial.kind() == TrialKind.KILL && trial.valid()).toList();

    private static TrialRecord late(TrialRecord t) {
        List<PairProbe> links = t.before().stream()
                .map(p -> new PairProbe(p.a(), p.b(), p.configured(), p.configured() + 2_000_000_000L, false)).toList();
        return new TrialRecord(t.t(), t.cluster(), t.trial(), t.cell(), t.backend(), t.kind(), t.suites(), t.seed(),
                t.cap(), t.phases(), t.outcome(), t.valid(), t.reason(), t.leader(), links, links, t.traffic());
    }

    private static boolean comparesKills(int spoiled) {
        List<TrialRecord> late = KILLS.subList(0, spoiled);
        Analysis analysis = Analysis
                .of(RUN.withTrials(RUN.trials().stream().map(one -> late.contains(one) ? late(one) : one).toList()));
        CellResult result = analysis.cells().stream().filter(one -> one.cell().equals(CELL)).findFirst().orElseThrow();

        assertFalse(analysis.figures().machine().busy());
        assertFalse(result.recovery(TrialKind.KILL).orElseThrow().timeToLeader().isEmpty());
        return result.twin().orElseThrow().agreement().stream().anyMatch(one -> one.about().equals("kill"));
    }

    @Test
    void theSimulationIsComparedOnlyWithFailoversOfWhichMostWerePrecise() {
        assertEquals(List.of(true, false), List.of(comparesKills(1), comparesKills(KILLS.size() - 2)));
    }
}
