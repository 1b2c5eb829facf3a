package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.cluster.Protections;
import dev.longhaul.chaos.input.ApplicationChoices;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.DistanceChoices;
import dev.longhaul.chaos.input.DisturbanceChoices;
import dev.longhaul.chaos.input.FaultChoices;
import dev.longhaul.chaos.input.Maintenance;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.Rounds;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Suite;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.input.TrialChoice;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.MeasuredDisturbances;
import dev.longhaul.chaos.trial.ScheduleTrial;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Configuration;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The table of a run: for each world its cells in order, and how often each kind of trial is to run in each.
 *
 * @param worlds one entry per world; {@link Steps} gives the order of their trials
 */
public record Plan(List<WorldPlan> worlds) {
    /** Jitter and the links' overhead make a real round trip up to this many times as long as planned. */
    private static final double LINK_MARGIN = 1.02;

    /** One world with its cells. */
    public record WorldPlan(World world, List<CellPlan> cells) {
        /** Returns the longest RTT between two nodes, in nanoseconds. */
        public long longestRtt() {
            return Plan.longestRtt(world);
        }
    }

    /**
     * One cell with the number of trials of each kind; kinds with none are left out.
     *
     * @param system that stands in it
     * @param rounds of the trials of kind {@link TrialKind#SCHEDULE}
     * @param workload of the trials with a fault
     * @param never trials that were chosen and that its system cannot have
     * @param settings the settings of the run, for its trials
     */
    public record CellPlan(Cell cell, SystemChoice system, Map<TrialKind, Integer> trials, Rounds rounds,
            boolean underLoad, Workload workload, List<LeftOut> never, SettingValues settings, Sharding.Share share) {
        /** A cell of a plan without shards. */
        public CellPlan(Cell cell, SystemChoice system, Map<TrialKind, Integer> trials, Rounds rounds,
                boolean underLoad, Workload workload, List<LeftOut> never, SettingValues settings) {
            this(cell, system, trials, rounds, underLoad, workload, never, settings,
                    new Sharding.Share(trials, Map.of(), true));
        }

        /** A cell with the default settings. */
        public CellPlan(Cell cell, SystemChoice system, Map<TrialKind, Integer> trials, Rounds rounds,
                boolean underLoad, Workload workload, List<LeftOut> never) {
            this(cell, system, trials, rounds, underLoad, workload, never, SettingValues.DEFAULTS);
        }

        /** Returns the data that each of its clusters is loaded with; empty if they start empty. */
        public Optional<FillRecord> fill() {
            return system.fill();
        }

        /** How often {@code kind} is to run. */
        public int count(TrialKind kind) {
            return trials.getOrDefault(kind, 0);
        }

        /** Returns the disturbances whose tolerance it measures. */
        public List<DisturbanceKind> disturbances() {
            return count(TrialKind.TOLERANCE) == 0 ? List.of() : DisturbanceChoices.chosen(settings);
        }

        /** Returns the regions that can lead, over which the failovers rotate; empty if they do not rotate. */
        public List<String> leaderRegions(World world) {
            return world.nodesWith(NodeRole.VOTER).stream()
                    .filter(node -> in(world).rotatesLeader() && canLead(world, node)).map(world.nodes()::get)
                    .distinct().toList();
        }

        /** CheckQuorum deposes a new built-in leader whose first replies come too late. A product may differ. */
        private boolean canLead(World world, int node) {
            return !cell.own() || cell.timeouts().adaptive() || !Protections.parse(cell.protection()).checkQuorum()
                    || LINK_MARGIN * world.commitBound(node) < system.timer().quorumTimeout(cell.timeouts().min());
        }

        /** A decision run with too few trials for every target of a Compose project fails only the leader. */
        public boolean hitsOnlyLeaders(World world) {
            return settings.isIn(Mode.DECISION) && !settings.find(Settings.UNTIL_CONFIDENT).orElse(false)
                    && settings.find(Settings.TRIALS).filter(given -> share.whole().keySet().stream()
                            .anyMatch(kind -> kind.takesTheLeader() && given < in(world).targets(kind))).isPresent();
        }

        /** Returns whether a decision run judges it. The built-in node is only a reference. */
        public boolean isCandidate() {
            return settings.isIn(Mode.DECISION) && !cell.yardstick();
        }

        /** Returns the types of a stage that have planned trials. */
        public List<TrialType> types(Stage stage) {
            return TrialTypes.in(stage).stream().filter(type -> count(type.kind()) > 0).toList();
        }

        /** The same with other numbers of trials. */
        public CellPlan with(Map<TrialKind, Integer> others) {
            return new CellPlan(cell, system, others, rounds, underLoad, workload, never, settings);
        }

        /** The same with other numbers of trials, which follow the ordinals below {@code first}, and no distances. */
        public CellPlan with(Map<TrialKind, Integer> others, Map<TrialKind, Integer> first) {
            return new CellPlan(cell, system, others, rounds, underLoad, workload, never, withoutDistances(),
                    new Sharding.Share(others, first, true));
        }

        /** Returns the further RTTs at which one of its clusters is measured, in nanoseconds. */
        public List<Long> distances() {
            return share.primary() ? settings.find(Settings.DISTANCES).orElse(List.of()) : List.of();
        }

        private SettingValues withoutDistances() {
            return settings.with(Settings.DISTANCES, List.of());
        }

        /** Makes its trials in its world. */
        public Trials in(World world) {
            return new Trials(cell.timeouts(), world, underLoad ? Clients.WORKING : Clients.RESTING, workload,
                    system.traits(world), settings);
        }

        /** Nanoseconds of all that is planned. */
        public long whole(World world) {
            Trials lengths = in(world);
            return lengths.opening() + TrialTypes.all().stream()
                    .mapToLong(type -> lengths.likely(type.kind(), count(type.kind())) * type.estimate(lengths))
                    .sum();
        }
    }

    /**
     * The plan of a run.
     *
     * @throws BadChoice if nothing is left to run
     */
    public static Plan of(RunConfig config) {
        Plan whole = ofAllShards(config);
        return config.find(Settings.SHARD).map(part -> Sharding.part(whole, part)).orElse(whole);
    }

    private static Plan ofAllShards(RunConfig config) {
        Plan plan = new Plan(
                config.worlds().stream().flatMap(world -> placed(config, world).stream()).toList());
        if (plan.cells().isEmpty()) {
            SystemChoice first = config.systems().get(0);
            List<LeftOut> refused = new ArrayList<>();
            rounds(new Configuration(config, first.place(config.worlds().get(0)), first, first.middle()),
                    first.nodeTimeouts(first.middle()), refused);
            if (!refused.isEmpty()) {
                throw new BadChoice(Settings.SYSTEMS.name(), first.name(),
                        refused.get(0).why() + ". Choose another fault or system.");
            }
            throw new BadChoice("suites", config.suites().stream().map(Suite::text).collect(Collectors.joining(",")),
                    "the selected faults and suites leave no trial to run. Select other"
                            + " faults, for example -Dfaults=each for the Safety suite.");
        }
        return plan;
    }

    /** All cells of all worlds. */
    public List<CellPlan> cells() {
        return worlds.stream().flatMap(world -> world.cells().stream()).toList();
    }

    /** Whether only time ends it. */
    public boolean endless() {
        return cells().stream().anyMatch(cell -> cell.rounds().endless());
    }

    /** The plans that run one after another: those of one chosen world, also where options place its nodes elsewhere. */
    public List<List<WorldPlan>> inTurn() {
        return List.copyOf(worlds.stream()
                .collect(Collectors.groupingBy(plan -> chosenName(plan.world()), LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }

    /** Returns the name of the topology that the user chose, also if a deployment places its nodes elsewhere. */
    public static String chosenName(World topology) {
        return topology.name().replaceFirst("/.*", "");
    }

    private static List<WorldPlan> placed(RunConfig config, World world) {
        Map<World, List<CellPlan>> places = new LinkedHashMap<>();
        for (SystemChoice chosen : config.systems()) {
            SystemChoice system = chosen.hasDescriptor() ? chosen : chosen.timedBy(config.tuning().timer());
            World place = system.place(world);
            List<CellPlan> cells = places.computeIfAbsent(place, first -> new ArrayList<>());
            for (Timeouts setting : system.timeouts()) {
                Configuration configuration = new Configuration(config, place, system, setting);
                CellPlan cell = cell(configuration, system.nodeTimeouts(setting));
                cells.add(cell);
                unprotected(configuration, cell).ifPresent(cells::add);
            }
            cells.removeIf(cell -> cell.trials().isEmpty());
        }
        return places.entrySet().stream().map(place -> new WorldPlan(place.getKey(), place.getValue())).toList();
    }

    /** Plans the selected trial types and schedules, and records why the configuration cannot run some of them. */
    private static CellPlan cell(Configuration configuration, Timeouts timeouts) {
        RunConfig config = configuration.config();
        SystemChoice system = configuration.system();
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        TrialTypes.all().stream().filter(type -> type.isSelected(config))
                .forEach(type -> counts.put(type.kind(), type.count().applyAsInt(configuration)));
        counts.values().removeIf(count -> count == 0);
        List<LeftOut> never = new ArrayList<>();
        for (Need need : Need.values()) {
            for (TrialType type : TrialTypes.all()) {
                if (counts.containsKey(type.kind()) && type.needs().contains(need) && !need.isMet(configuration)) {
                    int count = counts.remove(type.kind());
                    need.reason(system)
                            .ifPresent(why -> never
                                    .add(new LeftOut(type.kind(), count, Reason.own(why), SkipCause.OTHER)));
                }
            }
        }
        never.addAll(MeasuredDisturbances.skipped(configuration));
        Rounds rounds = rounds(configuration, timeouts, never);
        if (!rounds.none()) {
            counts.put(ScheduleTrial.TYPE.kind(), rounds.planned());
        }
        Cell cell = new Cell(configuration.world().name(), system.name(), timeouts,
                system.running().isEmpty() ? config.protection() : "all", system.timersOf());
        return new CellPlan(cell, system, counts, rounds, config.get(Settings.LOAD), config.workload(), never,
                ApplicationChoices.of(system.fill().map(fill -> config.values().with(Settings.FILL, List.of(fill)))
                        .orElse(config.values()), system)
                        .with(Settings.DISTURBANCES, MeasuredDisturbances.of(configuration))
                        .with(Settings.DISTANCES, DistanceChoices.measured(config, configuration.world(), system)));
    }

    /** Returns the schedules that the system can run, and adds the other schedules to {@code never}. */
    private static Rounds rounds(Configuration configuration, Timeouts timeouts, List<LeftOut> never) {
        RunConfig config = configuration.config();
        World world = configuration.world();
        List<ScheduleChoice> choices = config.schedules().stream().filter(choice -> choice.isFor(world)).toList();
        Rounds all = new Rounds(config.rounds(), choices, world, timeouts, new Streams(config.seed()),
                config.backend());
        if (all.none()) {
            return all;
        }
        List<ScheduleChoice> possible = new ArrayList<>();
        for (ScheduleChoice choice : choices) {
            SystemChoice system = configuration.system();
            Maintenance.refusal(system, choice)
                    .or(() -> system.refusal(choice, all.first(choice))
                            .or(() -> FaultChoices.unwanted(config.values(), choice)))
                    .ifPresentOrElse(
                            why -> never.add(new LeftOut(ScheduleTrial.TYPE.kind(), all.count(), Reason.own(why),
                                    SkipCause.OTHER)),
                            () -> possible.add(choice));
        }
        return all.with(possible);
    }

    /** One real control shows the effect, and the widest topology shows it best. */
    private static boolean hasControl(RunConfig config, World world) {
        return config.values().isIn(Mode.SIMULATED) || config.worlds().stream()
                .max(Comparator.comparingLong(Plan::longestRtt)).orElseThrow().name().equals(world.name());
    }

    private static long longestRtt(World world) {
        return world.nodeLinks().stream().mapToLong(world::roundTrip).max().orElse(0);
    }

    /** Repeats the split-brain suite's failovers without the built-in node's protections, to show what they prevent. */
    private static Optional<CellPlan> unprotected(Configuration configuration, CellPlan plan) {
        RunConfig config = configuration.config();
        if (configuration.system().hasDescriptor() || !configuration.middle() || config.systems().size() > 1
                || plan.fill().isPresent() || config.protection().equals("none")
                || !config.suites().contains(Suite.SPLIT_BRAIN) || !hasControl(config, configuration.world())) {
            return Optional.empty();
        }
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        plan.types(Stage.FAILOVER).stream()
                .filter(type -> TrialChoice.forKind(type.kind()).suites().contains(Suite.SPLIT_BRAIN))
                .forEach(type -> counts.put(type.kind(), Math.min(2, plan.count(type.kind()))));
        return Optional.of(new CellPlan(new Cell(plan.cell().world(), plan.cell().timeouts(), "none"), plan.system(),
                counts, plan.rounds().with(List.of()), plan.underLoad(), plan.workload(), List.of(),
                plan.withoutDistances()));
    }
}
