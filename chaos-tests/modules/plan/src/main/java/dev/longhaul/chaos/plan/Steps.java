package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Rank.Tier;
import dev.longhaul.chaos.trial.DistanceTrials;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.chaos.trial.RecoveryTrial;
import dev.longhaul.chaos.trial.RoleFaults;
import dev.longhaul.chaos.trial.ServiceFaultTrial;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.trial.WithdrawalTrial;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.election.QuorumRtts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Lists the planned trials of one configuration, and gives each its {@link Rank}. */
public final class Steps {
    /** A round of repeats has this many trials of each kind, which is one for each of three sites. */
    private static final int ROUND = 3;
    /** The order within a rank. */
    private static final List<Stage> AFTER_FAILOVERS = List.of(Stage.ROLE_FAULT, Stage.ASYMMETRIC, Stage.STEADY_STATE,
            Stage.OPERATION, Stage.SCHEDULE, Stage.RECOVERY, Stage.TOLERANCE, Stage.BURST);

    private final CellPlan plan;
    private final World topology;
    private final Trials trials;
    private final FaultPlan faults;
    private final List<String> regions;
    private final List<String> worstSites;
    private final List<Long> schedules;
    /** Whether the failovers are those of a Compose project, which each have a target of their own. */
    private final boolean hasTargets;
    /** Tiers can cost further clusters, so a quick run without a deadline has none. */
    private final boolean hasTiers;

    public Steps(CellPlan plan, World topology) {
        this.plan = plan;
        this.topology = topology;
        trials = plan.in(topology);
        faults = new FaultPlan(trials);
        regions = trials.traits().processes().placed() ? List.of() : plan.leaderRegions(topology);
        worstSites = new QuorumRtts(WorldRecords.of(topology)).worstLeaders().stream().map(topology.nodes()::get)
                .toList();
        schedules = plan.rounds().round(0).stream().map(trials::estimate).toList();
        hasTargets = trials.traits().faultsServices() && !plan.hitsOnlyLeaders(topology);
        hasTiers = (plan.isCandidate() || trials.hasBudget()) && !plan.rounds().endless()
                && !trials.settings().isIn(Mode.SIMULATED);
    }

    /** Returns all steps in the order in which one cluster would run them. */
    public List<Step> all() {
        List<Step> steps = new ArrayList<>(of(Stage.START));
        Rank window = isScreened() ? Rank.FIRST_WINDOW : Rank.ONLY_WINDOW;
        if (LoadSearch.isNeeded(trials) && !plan.trials().isEmpty()) {
            steps.add(new Step(Stage.LOAD_CHECK, TrialKind.WRITES, 0, "", LoadSearch.estimateMove(trials),
                    LoadSearch.estimate(trials), window, 0, true));
        }
        steps.addAll(of(Stage.WRITE_LATENCY));
        steps.addAll(failovers());
        AFTER_FAILOVERS.forEach(stage -> steps.addAll(of(stage)));
        steps.addAll(distances());
        if (isScreened()) {
            screen(steps);
        }
        steps.sort(Comparator.comparing((Step step) -> !step.is(Stage.START)).thenComparing(Step::rank));
        return steps;
    }

    /** Returns whether the loss of this step's site leaves the longest RTT to a quorum, or no site was chosen. */
    public boolean hitsWorstSite(Step step) {
        return step.region().isEmpty() || worstSites.contains(step.region());
    }

    /** The built-in node is no candidate, and its many brief trials need no screening. */
    private boolean isScreened() {
        return hasTiers && !plan.system().isBuiltIn();
    }

    /** Moves the most telling of the required faults to the front, with the link cuts before the failovers. */
    private void screen(List<Step> steps) {
        promote(steps, TrialKind.REGION_LOSS, this::hitsWorstSite, Rank.SITE_LOSS);
        for (TrialKind kind : List.of(TrialKind.KILL, TrialKind.CUT_OFF)) {
            promote(steps, kind, step -> faults.followsLeader(kind, step.index()), Rank.SCREENING);
        }
        List<Step> cuts = steps.stream()
                .filter(step -> step.is(Stage.ROLE_FAULT) && faults.cutsLinkOfLeader(step.index())).toList();
        steps.removeAll(cuts);
        steps.addAll(0, cuts.stream().map(cut -> cut.withRank(Rank.SCREENING)).toList());
    }

    private static void promote(List<Step> steps, TrialKind kind, Predicate<Step> preferred, Rank rank) {
        List<Step> required = steps.stream()
                .filter(step -> step.kind() == kind && step.rank().equals(Rank.REQUIRED)).toList();
        required.stream().filter(preferred).findFirst().or(() -> required.stream().findFirst())
                .ifPresent(step -> steps.set(steps.indexOf(step), step.withRank(rank)));
    }

    /** Returns the failovers, with the kinds in rotation, or the likeliest findings first. */
    private List<Step> failovers() {
        return of(Stage.FAILOVER).stream().sorted(Comparator.comparingInt(
                step -> hasTargets ? faults.rank(step.kind(), step.index()) : step.index() - first(step.kind())))
                .toList();
    }

    private List<Step> distances() {
        DistanceTrials far = new DistanceTrials(trials);
        List<DistanceTrials.Point> points = plan.distances().isEmpty() ? List.of() : far.points();
        Rank rank = hasTiers ? Rank.DETAIL : Rank.REQUIRED;
        return IntStream.range(0, points.size()).mapToObj(position -> new Step(Stage.DISTANCE,
                points.get(position).kind(), position, "", 0, far.estimate(position), rank, 0, false)).toList();
    }

    private List<Step> of(Stage stage) {
        List<Step> steps = new ArrayList<>();
        for (TrialType type : plan.types(stage)) {
            int firstTrials = firstTrials(type);
            for (int position = 0; position < plan.count(type.kind()); position++) {
                int ordinal = first(type.kind()) + position;
                boolean repeat = hasTiers && ordinal >= firstTrials;
                steps.add(step(type, ordinal, repeat
                        ? new Rank(Tier.REPEAT, ordinal / Math.max(ROUND, firstTrials))
                        : rank(type, ordinal)));
            }
        }
        return steps;
    }

    /** Returns the ordinal of a kind's first trial. Other shards or earlier batches have the lower ones. */
    private int first(TrialKind kind) {
        return plan.share().first().getOrDefault(kind, 0);
    }

    /** Returns how many trials of a type precede its repeats. */
    private int firstTrials(TrialType type) {
        return switch (type.stage()) {
            case FAILOVER -> isScreened() ? faults.requiredFailovers(type.kind()) : ROUND;
            case STEADY_STATE -> 1;
            case SCHEDULE -> plan.rounds().choices().size();
            case OPERATION -> type.kind() == TrialKind.WITHDRAWAL ? WithdrawalTrial.VARIANTS : 1;
            case RECOVERY -> RecoveryTrial.lengths(plan.settings()).size();
            default -> Integer.MAX_VALUE;
        };
    }

    private Rank rank(TrialType type, int ordinal) {
        if (type.stage() == Stage.WRITE_LATENCY) {
            return !isScreened() ? Rank.ONLY_WINDOW : ordinal == 0 ? Rank.FIRST_WINDOW : Rank.SECOND_WINDOW;
        }
        boolean detail = switch (type.stage()) {
            case OPERATION -> type.kind() != TrialKind.WITHDRAWAL;
            case RECOVERY, ASYMMETRIC, TOLERANCE -> true;
            default -> false;
        };
        return hasTiers && detail ? Rank.DETAIL : Rank.REQUIRED;
    }

    private Step step(TrialType type, int ordinal, Rank rank) {
        if (type.stage() == Stage.WRITE_LATENCY) {
            int leader = plan.share().whole().get(type.kind()) == 1
                    ? TrialType.ON_LEADER
                    : topology.nodesWith(NodeRole.VOTER).get(ordinal);
            boolean takesAnyLeader = rank.equals(Rank.FIRST_WINDOW);
            return Step.of(type, leader, type.estimate(trials), rank)
                    .withLeader("", takesAnyLeader ? 0 : trials.move());
        }
        // A system that places its supporting processes moves them back before each trial.
        long placement = trials.traits().processes().placed() ? trials.move() : 0;
        if (type.stage() == Stage.ROLE_FAULT || type.stage() == Stage.FAILOVER && hasTargets) {
            String region = type.stage() == Stage.ROLE_FAULT && !trials.traits().faultsServices()
                    ? new RoleFaults(trials).leaderRegion(ordinal).filter(regions::contains).orElse("")
                    : "";
            return Step.of(type, ordinal, ServiceFaultTrial.estimate(trials, type.kind(), ordinal), rank)
                    .withLeader(region, (region.isEmpty() ? placement : trials.move()) / 2);
        }
        if (trials.likely(type.kind(), ordinal + 1) <= ordinal) {
            return Step.of(type, ordinal, 0, rank).withLeader(region(type, ordinal), 0);
        }
        long length = switch (type.stage()) {
            case SCHEDULE -> schedules.get(ordinal % schedules.size());
            case RECOVERY -> trials.estimateRecovery(ordinal);
            default -> type.estimate(trials);
        };
        boolean onlyLeaders = type.stage() == Stage.FAILOVER && trials.traits().faultsServices();
        String region = region(type, ordinal);
        return Step.of(type, ordinal, length + trials.watch(type.kind(), onlyLeaders ? 0 : ordinal), rank)
                .withLeader(region, !region.isEmpty() ? trials.move() : type.stage() == Stage.FAILOVER ? placement : 0);
    }

    /** The seed decides which regions get the remainder, so that pooled runs are balanced too. */
    private String region(TrialType type, int ordinal) {
        if (type.stage() != Stage.FAILOVER || regions.isEmpty()) {
            return "";
        }
        long seed = trials.settings().find(Settings.SEED).orElse(0L);
        return regions.get(Math.floorMod(seed % regions.size() + ordinal, regions.size()));
    }
}
