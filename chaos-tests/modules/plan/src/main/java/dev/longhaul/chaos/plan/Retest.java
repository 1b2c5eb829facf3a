package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.page.section.EarlierCandidate;
import dev.longhaul.results.verdict.FaultResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts the faults that a configuration missed in the baseline before all its other trials, each as often as "fixed"
 * needs. They take turns, so that each has an early result.
 */
public final class Retest {
    /** The stated rate of a site is stored with two decimals. */
    private static final double ROUNDING = 0.01;

    private final CellPlan plan;
    private final Trials trials;
    private final FaultPlan faults;
    private final List<EarlierCandidate> earlier;

    public Retest(CellPlan plan, World topology) {
        this.plan = plan;
        trials = plan.in(topology);
        faults = new FaultPlan(trials);
        // A variant's name ends with its sysctls, which are a cure like any other setting.
        List<String> names = List.of(plan.cell().system(), plan.cell().system().replaceFirst("\\+.*", ""));
        earlier = plan.settings().find(Settings.BASELINE).stream().flatMap(run -> run.candidates().stream())
                .filter(one -> one.topology().equals(Plan.chosenName(topology)) && names.contains(one.system()))
                .filter(one -> !one.missed().isEmpty()).toList();
    }

    /** Returns the planned steps with the retests in front. */
    public List<Step> before(List<Step> planned) {
        List<Step> rest = new ArrayList<>(planned);
        List<Step> retests = new ArrayList<>();
        for (FaultResult miss : misses()) {
            if (retests.stream().noneMatch(step -> injects(step, miss))) {
                retests.addAll(take(miss, planned, rest));
            }
        }
        if (retests.isEmpty()) {
            return planned;
        }
        if (load().isEmpty()) {
            rest.replaceAll(step -> step.is(Stage.LOAD_CHECK) ? step.withRank(new Rank(Tier.RETEST, 0)) : step);
        }
        return Stream.concat(retests.stream(), rest.stream())
                .sorted(Comparator.comparing((Step step) -> !step.is(Stage.START)).thenComparing(Step::rank)).toList();
    }

    /** Takes the planned trials of a fault out of {@code rest}, and adds those that the plan lacks. */
    private List<Step> take(FaultResult miss, List<Step> planned, List<Step> rest) {
        List<Step> own = new ArrayList<>(
                rest.stream().filter(step -> injects(step, miss)).limit(miss.retestsNeeded()).toList());
        rest.removeAll(own);
        Optional<Step> model = own.stream().findFirst().or(() -> onLeader(miss, planned));
        while (model.isPresent() && mayAddTrials() && own.size() < miss.retestsNeeded()) {
            own.add(model.get());
        }
        List<Step> retests = new ArrayList<>();
        for (Step step : own) {
            Step aimed = step.withIndex(faults.aimedAt(miss.fault(), step.kind(), step.index()));
            retests.add(aimed.withRank(new Rank(Tier.RETEST, retests.size() + 1)));
        }
        return retests;
    }

    /** A Compose project with few services has no trial that follows its leader. */
    private Optional<Step> onLeader(FaultResult miss, List<Step> planned) {
        return planned.stream().filter(step -> step.is(Stage.FAILOVER)).map(step -> step.withIndex(TrialType.ON_LEADER))
                .filter(step -> miss.fault().target() == TestedFault.Target.LEADER && injects(step, miss)).findFirst();
    }

    /** A user who chose the number of trials gets that many, and an existing cluster gets no unplanned fault. */
    private boolean mayAddTrials() {
        return Stream.of(Settings.TRIALS, Settings.SHARD, Settings.INSTALLATION).noneMatch(plan.settings()::has);
    }

    private boolean injects(Step step, FaultResult miss) {
        boolean singleFault = step.is(Stage.FAILOVER) || step.is(Stage.ROLE_FAULT);
        return singleFault && faults.injects(miss.fault(), step.kind(), step.index(), step.region());
    }

    private List<FaultResult> misses() {
        return earlier.stream().flatMap(one -> one.missed().stream()).toList();
    }

    /** Returns the baseline's result for the fault that a step tests again; empty for other steps. */
    public Optional<FaultResult> missOf(Step step) {
        return misses().stream().filter(miss -> step.isRetest() && injects(step, miss)).findFirst();
    }

    /**
     * Returns the baseline's load, at which the retests need no load check. It is empty if that was less than the
     * stated load: a cure may carry more, and a pass needs every fault at the stated load.
     */
    public Optional<LoadLevel> load() {
        Optional<EarlierCandidate.Load> found = earlier.stream().flatMap(one -> one.load().stream()).findFirst();
        if (found.isEmpty() || !LoadSearch.isNeeded(trials)) {
            return Optional.empty();
        }
        EarlierCandidate.Load load = found.get();
        double wanted = trials.workload().rate();
        boolean rateIsStated = plan.settings().has(ObjectiveSettings.LOAD) || plan.settings().has(Settings.CLIENT_RATE);
        if (rateIsStated && load.clientRate() + ROUNDING < wanted) {
            return Optional.empty();
        }
        double probeRate = plan.settings().has(Settings.PROBE_RATE) ? trials.probeRate() : load.probeRate();
        return Optional.of(new LoadLevel(probeRate, Math.min(wanted, load.clientRate()), load.probesStandIn()));
    }
}
