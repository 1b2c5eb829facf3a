package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Configuration;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Goals;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Fails one target of a {@link FaultPlan}, and lets the clients judge the outcome. The fault lasts at least as long as
 * a failover may take, because an outage can begin late, for example when a primary demotes itself.
 *
 * @param index the ordinal of this trial, which selects the target; or {@link TrialType#ON_LEADER}
 */
public record ServiceFaultTrial(TrialKind kind, Function<Target, Fault> fault, Trials trials, String name, int index)
        implements
            Trial {
    static final TrialType ROLE_FAULT = new TrialType(TrialKind.ROLE_FAULT, Stage.ROLE_FAULT, Set.of(),
            ServiceFaultTrial::roleFaults,
            ServiceFaultTrial::estimate, ServiceFaultTrial::roleFault);

    private static final long MIN_HOLD = 3 * Trials.SECOND;
    /** An operator promotes a replica only if writes have stopped for this long. */
    private static final long OPERATOR_PATIENCE = 3 * Trials.SECOND;

    /** A run that the user has narrowed gets no faults that it did not ask for, unless it enforces the RTO. */
    private static int roleFaults(Configuration configuration) {
        RunConfig config = configuration.config();
        SystemChoice system = configuration.system();
        if (!config.get(Settings.LOAD) || !TrialType.Need.CLIENTS.isMet(configuration)
                || config.installation().isPresent()) {
            return 0;
        }
        RoleFaults required = new RoleFaults(configuration.trials());
        if (system.traits().faultsServices()) {
            int partitions = configuration.trials().targets(TrialKind.CUT_OFF);
            boolean whole = config.faults().containsAll(Targets.KINDS)
                    && config.trials().orElse(partitions) >= partitions;
            return whole ? required.all().size() : 0;
        }
        boolean losesRegions = config.faults().contains(TrialKind.REGION_LOSS);
        boolean mayLoseRegions = losesRegions || !config.values().has(Settings.FAULTS);
        if (required.onlySites()) {
            boolean reference = system.isBuiltIn() && !config.systems().stream().allMatch(SystemChoice::isBuiltIn);
            return Goals.of(config.objectives()).enforced() && mayLoseRegions && !reference ? required.all().size() : 0;
        }
        boolean allFaults = config.faults().containsAll(List.of(TrialKind.KILL, TrialKind.CUT_OFF))
                && (mayLoseRegions || !TrialType.Need.SEVERAL_REGIONS.isMet(configuration));
        return allFaults && LeaderFault.failovers(configuration) >= LeaderFault.DEFAULT_TRIALS
                ? required.count(losesRegions)
                : 0;
    }

    private static Trial roleFault(TrialType.Request request) {
        Function<Target, Fault> fault = switch (new FaultPlan(request.trials())
                .target(TrialKind.ROLE_FAULT, request.index()).kind()) {
            case KILL -> Fault.Kill::new;
            case CUT_OFF -> Fault.CutOff::new;
            default -> Fault.RegionLoss::new;
        };
        return new ServiceFaultTrial(TrialKind.ROLE_FAULT, fault, request.trials(), request.name(), request.index());
    }

    /** The fault, the rejoin, a Compose project's rest and the read-back. */
    static long estimate(Trials trials) {
        return Trials.OVERHEAD + 2 * hold(trials) + trials.rest() + trials.probing();
    }

    /** Returns the estimate of one trial with its watch. A fault that spares the leader usually changes nothing. */
    public static long estimate(Trials trials, TrialKind kind, int ordinal) {
        RequiredFault.Scope scope = new FaultPlan(trials).target(kind, ordinal).scope();
        // The watch begins with the rest.
        long watch = Math.max(0, trials.watch(kind, ordinal) - trials.rest());
        boolean hitsLeader = scope == RequiredFault.Scope.LEADER || scope == RequiredFault.Scope.REGION;
        long saved = hitsLeader ? 0 : (hold(trials) + watch) / 3;
        return estimate(trials) + watch - saved;
    }

    private static long hold(Trials trials) {
        return trials.traits().faultsServices() ? trials.traits().failover() : Math.max(MIN_HOLD, trials.settle());
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps steps = TrialSteps.start(cluster, trials, trials.watch(kind, index));
        steps.healing().watchBrieflyIfHarmless();
        try {
            if (steps.warmForFaults(trials.workload().withKeyPrefix(name + "-"))) {
                Target target = new FaultPlan(trials).resolve(kind, index, cluster);
                boolean cutsLink = target instanceof Target.Between;
                Optional<ActiveFault> active = steps.inject(fault.apply(target));
                // No operator would fail over while the leader serves.
                boolean attended = active.isEmpty() || !cutsLink && attend(cluster, steps, active.get());
                active.ifPresent(one -> hold(cluster, steps, one, cutsLink ? linkLimit() : trials.faultLimit()));
                active.ifPresent(ActiveFault::end);
                steps.end();
                if (steps.healing().heal()) {
                    if (attended) {
                        steps.faults().attend(ManualStep.Purpose.RETURN);
                    }
                    steps.healing().live();
                    steps.healing().rest();
                }
            } else {
                steps.outcome()
                        .abandonCluster(Reason.own("no fault was injected, so the trial is repeated on a new cluster"));
            }
            return steps.finish();
        } finally {
            steps.readiness().stopClients();
        }
    }

    /** Runs a descriptor's manual steps, and returns whether they apply. Nobody promotes a replica without need. */
    private boolean attend(Cluster cluster, TrialSteps steps, ActiveFault active) {
        boolean needless = trials.traits().isCutByRegion()
                && cluster.await(cluster.now() + OPERATOR_PATIENCE + 2 * trials.probeInterval(),
                        served(cluster, steps, active, cluster.now()));
        if (kind == TrialKind.ROLE_FAULT && !needless) {
            steps.faults().attend(ManualStep.Purpose.RECOVERY);
        }
        return !needless;
    }

    /** A cut link needs no failover, so a site that has missed the RTO would only wait for the heal. */
    private long linkLimit() {
        return Math.max(hold(trials) + MIN_HOLD, trials.rtoWait());
    }

    private void hold(Cluster cluster, TrialSteps steps, ActiveFault active, long limit) {
        long begun = steps.windowBegin();
        cluster.activity().awaits("the service to return while the fault lasts", begun + limit);
        long held = begun + hold(trials);
        cluster.advanceTo(Math.max(cluster.now(), held));
        long deadline = begun + limit;
        Predicate<ClusterView> served = served(cluster, steps, active, held);
        if (!cluster.await(deadline, served) && !cluster.await(active.extend(deadline), served)) {
            steps.readiness().censored();
        } else if (!active.probesResume(deadline)) {
            steps.outcome().censored(Reason.own("some writes still failed when the fault reached its time limit"));
        }
    }

    /** Tests whether each region that the fault does not isolate has written since an instant. */
    private static Predicate<ClusterView> served(Cluster cluster, TrialSteps steps, ActiveFault active, long since) {
        FaultRecord fault = TrialResult.fault(active.effect(), cluster, "");
        Set<String> isolated = cluster.world().clients().stream()
                .filter(region -> fault.cutsOff(region, cluster.world().nodes())).collect(Collectors.toSet());
        return view -> steps.readiness().clients().everyClientAcknowledgedSince(since, isolated);
    }
}
