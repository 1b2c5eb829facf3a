package dev.longhaul.results.safety;

import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.answer.TrialCheck;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.linearizability.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/**
 * All invariants of a run.
 *
 * @param staleLocalReads reads of one node's local state ({@code stale_get}) that were older than a write acknowledged before they began:
 *            what such reads may do, and no violation
 * @param illegal why histories are not linearizable, one a trial
 */
public record Safety(List<CheckResult> checks, List<Violation> staleLocalReads, List<IllegalHistory> illegal) {
    /** The check that finds acknowledged writes that are gone. */
    public static final String NOTHING_LOST = "no acknowledged write is lost";

    /** The check that finds deleted keys again. A run lists it only if it failed. */
    public static final String DELETES_KEPT = "no deleted key returns";
    /** The check that reads a fill back after its data has moved. */
    public static final String FILL_KEPT = "no key of the fill is lost";

    /** The check that finds stale reads among the linearizable ones. */
    public static final String NOTHING_STALE = "no stale read";
    /** What the search for orders may take: most histories take milliseconds. */
    private static final Duration BUDGET = Duration.ofSeconds(40);

    /** What they find counts; that they find nothing says nothing of real nodes. */
    private static final Set<String> OF_THE_SIMULATOR = Set.of(TwinSafety.NAME, SimulatorInvariants.NAME);

    public Safety {
        checks = List.copyOf(checks);
        staleLocalReads = List.copyOf(staleLocalReads);
        illegal = List.copyOf(illegal);
    }

    /** Checks of histories with no reads of local state. */
    public Safety(List<CheckResult> checks) {
        this(checks, List.of(), List.of());
    }

    /** Checks every cluster of the run, trials that are not valid included: safety has no invalid trials; and the twins, where there are. */
    public static Safety of(Run run) {
        return of(run, Limits.ofTime(BUDGET), (check, nanos) -> {});
    }

    /**
     * @param limits of the search for orders, all histories together; what they do not suffice for is UNKNOWN
     * @param told takes each result as it is there, and the nanoseconds that it took
     */
    public static Safety of(Run run, Limits limits, ObjLongConsumer<CheckResult> told) {
        SafetyChecks checks = new SafetyChecks(run, told);
        return new Safety(checks.run(limits), checks.staleLocalReads(), checks.illegal());
    }

    /** What a run without operations and twins can violate. */
    public static Safety ofEvents(Run run) {
        return new Safety(List.of(ElectionSafetyCheck.check(run.events(), Restores.lives(run)),
                SimulatorInvariants.check(run)));
    }

    /** The violations that {@link #ofEvents} finds, without counting what was examined where there can be none: in most single trials. */
    public static List<Violation> violationsInEvents(Run run) {
        int elected = 0;
        boolean broken = false;
        for (RunEvent event : run.events()) {
            elected += event instanceof RunEvent.RoleChanged change && change.role() == Role.Leader ? 1 : 0;
            broken |= event instanceof RunEvent.InvariantBroken;
        }
        return elected > 1 || broken || !run.twins().isEmpty() ? ofEvents(run).violations() : List.of();
    }

    /** As {@link #of}, without the search for orders: what takes one look at each operation. */
    public static Safety quick(Run run) {
        SafetyChecks checks = new SafetyChecks(run, (check, nanos) -> {});
        return new Safety(checks.run(null), checks.staleLocalReads(), List.of());
    }

    /**
     * ILLEGAL if any check is; else UNKNOWN if one is that had something to examine, or if none had; else OK. A run that made no reads is
     * not unknown for that; one whose twins alone were examined is.
     */
    public Answer answer() {
        if (checks.stream().anyMatch(c -> c.answer() == Answer.ILLEGAL)) {
            return Answer.ILLEGAL;
        }
        List<CheckResult> examined = checks.stream()
                .filter(c -> c.examined() > 0 && !OF_THE_SIMULATOR.contains(c.name())).toList();
        return !examined.isEmpty() && examined.stream().noneMatch(c -> c.answer() == Answer.UNKNOWN)
                ? Answer.OK
                : Answer.UNKNOWN;
    }

    /** Returns the violations that make a run unsafe, in the order of the checks. */
    public List<Violation> violations() {
        return checks.stream().flatMap(check -> check.violations().stream()).filter(one -> !one.allowed()).toList();
    }

    /** Returns the lost writes that the RPO allows, and the reads that only missed them. */
    public List<Violation> allowed() {
        return checks.stream().flatMap(check -> check.violations().stream()).filter(Violation::allowed).toList();
    }

    /** Returns the RPO in nanoseconds. A history from elsewhere has no header, and may lose nothing. */
    public static long rpo(RunHeader run) {
        return run == null ? 0 : run.objectives().getOrDefault("rpo", 0L);
    }

    /** The same of these trials alone, each check that examined something of them. */
    public Safety within(Predicate<TrialCheck> these) {
        return new Safety(checks.stream().map(check -> check.within(these)).filter(Safety::examined).toList());
    }

    /** The same of each trial alone, by its {@link TrialCheck#name()}; without those of which nothing was examined. */
    public Map<List<String>, Safety> each() {
        Map<List<String>, List<CheckResult>> each = new HashMap<>();
        for (CheckResult check : checks) {
            check.each().forEach((name, part) -> each.computeIfAbsent(name, n -> new ArrayList<>()).add(part));
        }
        Map<List<String>, Safety> safeties = new HashMap<>();
        each.forEach((name, own) -> safeties.put(name, new Safety(own.stream().filter(Safety::examined).toList())));
        return safeties;
    }

    private static boolean examined(CheckResult check) {
        return check.examined() > 0 || !check.violations().isEmpty();
    }
}
