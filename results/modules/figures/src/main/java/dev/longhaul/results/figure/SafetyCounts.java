package dev.longhaul.results.figure;

import dev.longhaul.results.figure.FigureSet.LostWrites;
import dev.longhaul.results.figure.run.CellClients;
import dev.longhaul.results.figure.run.StaleReads;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.TrialCheck;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the lost writes and stale reads that the safety checks found in one configuration. */
record SafetyCounts(Optional<CellClients> clients) {
    private Stream<CheckResult> checks(String name) {
        return clients.stream().flatMap(seen -> seen.safety().checks().stream())
                .filter(check -> check.name().equals(name));
    }

    LostWrites lostWrites() {
        return checks(Safety.NOTHING_LOST).findFirst()
                .map(check -> new LostWrites(check.violations().size(), check.examined() - check.undecided()))
                .orElse(new LostWrites(0, 0));
    }

    LostWrites lostWrites(Set<String> trials) {
        List<TrialCheck> checks = checks(Safety.NOTHING_LOST).flatMap(check -> check.trials().stream())
                .filter(check -> trials.contains(check.trial())).toList();
        return new LostWrites(checks.stream().mapToLong(TrialCheck::violations).sum(),
                checks.stream().mapToLong(check -> check.examined() - check.undecided()).sum());
    }

    Proportion staleReads() {
        List<StaleReads> all = clients.map(CellClients::staleReads).orElse(List.of());
        return Proportion.of(all.stream().mapToLong(reads -> reads.ages().n()).sum(),
                checks(Safety.NOTHING_STALE).mapToLong(RunTotals::decided).sum()
                        + all.stream().filter(StaleReads::local).mapToLong(StaleReads::reads).sum());
    }
}
