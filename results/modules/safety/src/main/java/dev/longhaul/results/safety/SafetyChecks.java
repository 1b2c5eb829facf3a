package dev.longhaul.results.safety;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.linearizability.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the checks of a run, key by key; each may be asked once. */
final class SafetyChecks {
    private final Run run;
    private final ObjLongConsumer<CheckResult> told;
    private final List<KeyHistory> keys;
    private final ForeignValues foreign;
    private final ProbeWrites probes;
    private final Freshness freshness;
    private final Map<String, Long> durations = new HashMap<>();
    private List<IllegalHistory> illegal = List.of();

    /** @param told takes each result, and the nanoseconds that it took */
    SafetyChecks(Run run, ObjLongConsumer<CheckResult> told) {
        this.run = run;
        this.told = told;
        keys = KeyHistory.of(run.operations());
        foreign = ForeignValues.in(run, keys);
        probes = new ProbeWrites(run.probes(), run.faults());
        freshness = new Freshness(others(), probes);
    }

    /** Clusters that are not known to be of Longhaul's own nodes; none where no other system was planned. */
    private Predicate<String> others() {
        // histories from elsewhere have no header
        if (run.header() == null || run.header().cells().stream().allMatch(planned -> planned.cell().own())) {
            return cluster -> false;
        }
        Set<String> own = run.trials().stream().filter(trial -> trial.cell().own()).map(TrialRecord::cluster)
                .collect(Collectors.toSet());
        return cluster -> !own.contains(cluster);
    }

    /** Longhaul numbers the terms of a Compose project itself, so they could never show two leaders in one term. */
    private List<RunEvent> withRealTerms() {
        if (run.header() == null || run.header().cells().stream()
                .noneMatch(planned -> run.header().has(planned.cell(), SystemTrait.HIDDEN_ELECTIONS))) {
            return run.events();
        }
        // A cluster whose first trial was interrupted could be of either kind.
        Set<String> real = run.trials().stream()
                .filter(trial -> !run.header().has(trial.cell(), SystemTrait.HIDDEN_ELECTIONS))
                .map(TrialRecord::cluster)
                .collect(Collectors.toSet());
        return run.events().stream().filter(event -> real.contains(event.cluster())).toList();
    }

    /**
     * Each check in the order of a report.
     *
     * @param limits of the search for orders; null to leave it out
     */
    List<CheckResult> run(Limits limits) {
        List<CheckResult> checks = new ArrayList<>();
        checks.add(timed(() -> ElectionSafetyCheck.check(withRealTerms(), Restores.lives(run))));
        checks.addAll(ofHistories(limits));
        Stream.of(probes.returnedDeletes(), Divergence.check(run), FillCheck.check(run))
                .filter(check -> check.examined() > 0).forEach(check -> checks.add(timed(() -> check)));
        if (!run.twins().isEmpty()) {
            checks.add(timed(() -> TwinSafety.check(run.twins())));
        }
        CheckResult simulated = SimulatorInvariants.check(run);
        if (simulated.answer() != CheckResult.Answer.UNKNOWN) {
            checks.add(timed(() -> simulated));
        }
        return hasRpo() ? ruled(checks, limits) : checks;
    }

    private boolean hasRpo() {
        return Safety.rpo(run.header()) > 0;
    }

    /** A ruling needs the violations of all checks, so no result has been told yet. */
    private List<CheckResult> ruled(List<CheckResult> checks, Limits limits) {
        long begin = System.nanoTime();
        RpoRule rule = new RpoRule(run, keys, probes, checks, history -> passes(history, left(limits, begin)));
        List<CheckResult> ruled = checks.stream().map(check -> check.ruled(rule::judge)).toList();
        illegal = illegal.stream().filter(history -> !rule.allows(history)).toList();
        ruled.forEach(check -> told.accept(check, durations.get(check.name())));
        return ruled;
    }

    private static Limits left(Limits limits, long begin) {
        if (limits == null) {
            return null;
        }
        Duration left = limits.time().minusNanos(System.nanoTime() - begin);
        return new Limits(left.isNegative() ? Duration.ZERO : left, limits.bytes());
    }

    /** A search that reaches its limits excuses nothing. */
    private boolean passes(List<Operation> history, Limits limits) {
        SafetyChecks again = new SafetyChecks(run.withOperations(history).withProbes(List.of()), (check, nanos) -> {});
        return again.ofHistories(limits).stream()
                .allMatch(check -> check.violations().isEmpty() && !(check.whole() && check.undecided() > 0));
    }

    private List<CheckResult> ofHistories(Limits limits) {
        List<CheckResult> checks = new ArrayList<>();
        checks.add(each(freshness::accept, freshness::writes));
        checks.add(timed(freshness::reads));
        if (limits != null) {
            LinearizableHistories histories = new LinearizableHistories(run, limits);
            checks.add(timed(() -> {
                foreign.own().forEach(histories::accept);
                return histories.result(foreign.told());
            }));
            illegal = histories.illegal();
        }
        DoubledEffects effects = new DoubledEffects();
        checks.add(timed(() -> {
            foreign.own().forEach(effects::accept);
            return effects.result();
        }));
        SessionGuarantees sessions = new SessionGuarantees();
        checks.add(each(sessions::accept, sessions::result));
        if (keys.stream().anyMatch(LockHolders::isLock)) {
            LockHolders locks = new LockHolders();
            checks.add(each(locks::accept, locks::result));
        }
        return checks;
    }

    private CheckResult each(Consumer<KeyHistory> check, Supplier<CheckResult> result) {
        return timed(() -> {
            keys.forEach(check);
            return result.get();
        });
    }

    private CheckResult timed(Supplier<CheckResult> check) {
        long begin = System.nanoTime();
        CheckResult result = check.get();
        durations.put(result.name(), System.nanoTime() - begin);
        if (!hasRpo()) {
            told.accept(result, durations.get(result.name()));
        }
        return result;
    }

    List<Violation> staleLocalReads() {
        return freshness.staleLocalReads();
    }

    List<IllegalHistory> illegal() {
        return illegal;
    }
}
