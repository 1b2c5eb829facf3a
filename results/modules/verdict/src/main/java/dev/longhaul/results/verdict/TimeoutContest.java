package dev.longhaul.results.verdict;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.verdict.Contest.Basis;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the election timeouts of the built-in node for one topology. */
final class TimeoutContest {
    private final String topology;
    private final List<Assessment> all;
    private final List<Assessment> settings;
    /** The settings that pass, but whose short timeouts lack evidence. */
    private final List<Assessment> unproven;

    /** @param all the configurations of the run, in any topology */
    TimeoutContest(String topology, List<Assessment> all) {
        this.topology = topology;
        this.all = all;
        settings = all.stream().filter(one -> one.cell().world().equals(topology)).toList();
        unproven = settings.stream().filter(one -> one.isUnproven(all)).toList();
    }

    Contest decide() {
        List<Assessment> current = settings.stream().filter(one -> one.cell().earlierSettings().isEmpty()).toList();
        Optional<Assessment> best = bestOf(current);
        // Trials that a later run repeated with other settings count only where the later ones gave no verdict.
        if (best.isEmpty()) {
            best = bestOf(settings.stream().filter(this::hasNoNewerVerdict).toList());
        }
        Basis basis = best.map(this::basis).orElse(Basis.NO_CANDIDATE);
        return new Contest(topology, "", basis, settings, best.stream().toList(), unproven);
    }

    private Optional<Assessment> bestOf(List<Assessment> candidates) {
        List<Assessment> proven = candidates.stream().filter(one -> one.yieldsTo(all).isEmpty()).toList();
        List<Assessment> passing = proven.stream().filter(Assessment::passes).toList();
        if (Assessment.haveForecasts(passing)) {
            return passing.stream().min(Comparator.comparingDouble(Assessment::yearlyDowntime));
        }
        List<Assessment> flawless = proven.stream().filter(one -> one.evaluation().deciding().isEmpty()).toList();
        List<Assessment> withinObjectives = proven.stream().filter(TimeoutContest::hasNoUnmetObjective).toList();
        return firstInTuningOrder(flawless).or(() -> firstInTuningOrder(withinObjectives))
                .or(() -> firstInTuningOrder(proven));
    }

    private static boolean hasNoUnmetObjective(Assessment setting) {
        return setting.evaluation().objectives().stream().noneMatch(RunEvaluation::unmet);
    }

    private static Optional<Assessment> firstInTuningOrder(List<Assessment> candidates) {
        Optional<Evaluation> first = TimeoutOrder.best(candidates.stream().map(Assessment::evaluation).toList());
        return first.flatMap(best -> candidates.stream().filter(one -> one.evaluation() == best).findFirst());
    }

    private boolean hasNoNewerVerdict(Assessment earlier) {
        Cell newer = earlier.cell().withSystem(EarlierVariant.base(earlier.cell().system()));
        return all.stream().noneMatch(one -> one.cell().equals(newer) && one.status() != Status.UNKNOWN);
    }

    private Basis basis(Assessment best) {
        if (best.isBelowUntestedBaseline(all)) {
            return Basis.UNTESTED_BASELINE;
        }
        if (!unproven.isEmpty()) {
            return Basis.PROVEN_TIMEOUTS;
        }
        List<Assessment> passing = settings.stream().filter(Assessment::passes).toList();
        return Assessment.haveForecasts(passing) ? Basis.YEARLY_DOWNTIME : Basis.TUNING_ORDER;
    }
}
