package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.schedule.ScheduleChoice;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The table of a run: for each world its cells in order, and how often each kind of trial is to run in each.
 *
 * @param worlds one entry per world, run side by side; the cells of a world run one after another
 */
public record Plan(List<WorldPlan> worlds) {
    private static final int DEFAULT_TRIALS = 10;
    /** Where there are products: they need longer to be back. */
    private static final int WITH_OTHERS = 6;
    /** The ways of losing the active node that are tried in turn, so that a run cut short has some of each. */
    public static final List<TrialKind> LOSSES = List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS);
    /** One in quiet, one with a region cut off; and one more where a copy elsewhere takes over, which may know nothing of it. */
    private static final int WITHDRAWALS = 2;
    private static final long SECOND = 1_000_000_000L;

    /** One world with its cells. */
    public record WorldPlan(World world, List<CellPlan> cells) {}

    /**
     * One cell with the number of trials of each kind; kinds with none are left out.
     *
     * @param system that stands in it
     * @param rounds of the trials of kind {@link TrialKind#SCHEDULE}
     * @param workload of the trials with a fault
     * @param never trials that were chosen and that its system cannot have
     */
    public record CellPlan(Cell cell, SystemChoice system, Map<TrialKind, Integer> trials, Rounds rounds,
            boolean underLoad, Workload workload, List<LeftOut> never) {
        /** @deprecated say which system stands in it, and all that clients do */
        @Deprecated
        public CellPlan(Cell cell, Map<TrialKind, Integer> trials, Rounds rounds, boolean underLoad,
                Workload.Kind workload) {
            this(cell, SystemChoice.own(List.of(cell.timeouts())), trials, rounds, underLoad,
                    ClientChoices.usual(workload), List.of());
        }

        /** How often {@code kind} is to run. */
        public int count(TrialKind kind) {
            return trials.getOrDefault(kind, 0);
        }

        /** The same with other numbers of trials. */
        public CellPlan with(Map<TrialKind, Integer> others) {
            return new CellPlan(cell, system, others, rounds, underLoad, workload, never);
        }

        /** Makes its trials in its world. */
        public Trials in(World world) {
            return new Trials(cell.timeouts(), world, underLoad).withWorkload(workload).of(system.traits());
        }

        /** Nanoseconds of what no deadline leaves out: the start, some quiet time and the first trials with a fault. */
        public long least(World world) {
            Trials lengths = in(world);
            long faults = LOSSES.stream().filter(kind -> count(kind) > 0)
                    .mapToLong(lengths::estimate).sum();
            return lengths.opening() + count(TrialKind.COLD_START) * lengths.estimate(TrialKind.COLD_START) + faults
                    + (count(TrialKind.QUIET) > 0 ? Trials.LEAST_QUIET : 0);
        }

        /**
         * Nanoseconds of what Longhaul's own nodes do only where all cells have the time for their lost leaders: quiet beyond the least, and more than one
         * window of writes where it does not matter who leads.
         */
        public long extras(World world) {
            Trials lengths = in(world);
            if (!cell.own() || LOSSES.stream().allMatch(kind -> count(kind) == 0)) {
                return 0;
            }
            int windows = lengths.nodesAreNear() ? Math.max(0, count(TrialKind.WRITES) - 1) : 0;
            return count(TrialKind.QUIET) * (lengths.estimate(TrialKind.QUIET) - Trials.LEAST_QUIET)
                    + windows * lengths.estimate(TrialKind.WRITES);
        }

        /** Nanoseconds of all that is planned. */
        public long whole(World world) {
            Trials lengths = in(world);
            return lengths.opening() + trials.entrySet().stream()
                    .mapToLong(entry -> lengths.likely(entry.getKey(), entry.getValue())
                            * lengths.estimate(entry.getKey()))
                    .sum();
        }
    }

    /**
     * The plan of a selection.
     *
     * @throws BadChoice if nothing is left to run
     */
    public static Plan of(Selection selection) {
        Plan plan = new Plan(
                selection.worlds().stream().flatMap(world -> placed(selection, world).stream()).toList());
        if (plan.cells().isEmpty()) {
            throw new BadChoice("suites", selection.suites().stream().map(Suite::text).collect(Collectors.joining(",")),
                    "the selected faults and suites leave no trial to run. Select other"
                            + " faults, for example -Dfaults=each for the Safety suite.");
        }
        return plan;
    }

    /** What is to be said where the budget has no room for the first trials of all cells. */
    public static Optional<String> tooShort(Selection selection) {
        if (selection.budget() == Selection.NO_BUDGET || selection.backend().equals("simulated")) {
            return Optional.empty();
        }
        Plan plan = of(selection);
        long least = plan.worlds().stream().mapToLong(world -> world.cells().stream()
                .mapToLong(cell -> cell.least(world.world())).sum())
                .max().orElse(0);
        return least <= selection.budget()
                ? Optional.empty()
                : Optional.of("-Dbudget=" + selection.budget() / SECOND + "s is too short: the first trials"
                        + (plan.cells().size() == 1 ? "" : " of all " + plan.cells().size() + " configurations")
                        + " take about " + least / SECOND
                        + " s. Increase -Dbudget, or select fewer systems, topologies or timeouts.");
    }

    /** Nanoseconds that all of it takes, worlds side by side; a guess. */
    public long length() {
        return worlds.stream().mapToLong(world -> world.cells().stream().mapToLong(cell -> cell.whole(world.world()))
                .sum()).max().orElse(0);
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
                .collect(Collectors.groupingBy(plan -> plan.world().name().replaceFirst("/.*", ""),
                        LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private static List<WorldPlan> placed(Selection selection, World world) {
        Map<World, List<CellPlan>> places = new LinkedHashMap<>();
        for (SystemChoice system : selection.systems()) {
            World place = system.place(world);
            List<CellPlan> cells = places.computeIfAbsent(place, first -> new ArrayList<>());
            for (Timeouts timeouts : system.timeouts()) {
                if (system.own()) {
                    own(cells, selection, place, system.timedBy(NodeOptions.timer(selection.nodeFlags())), timeouts);
                } else if (system.timersOnly()) {
                    imitated(cells, selection, place, system, timeouts);
                } else {
                    described(cells, selection, place, system, timeouts);
                }
            }
        }
        return places.entrySet().stream().map(place -> new WorldPlan(place.getKey(), place.getValue())).toList();
    }

    private static void own(List<CellPlan> cells, Selection selection, World world, SystemChoice system,
            Timeouts timeouts) {
        boolean middle = timeouts.equals(system.middle());
        Map<TrialKind, Integer> counts = counts(selection, world, middle);
        List<LeftOut> never = withoutClients(selection, world, counts);
        add(cells, selection, new Cell(world.name(), timeouts, selection.protection()), system, counts,
                rounds(selection, world, timeouts, selection.rounds()), never);
        if (middle && selection.systems().size() == 1 && !selection.protection().equals("none")
                && selection.suites().contains(Suite.SPLIT_BRAIN)) {
            // The risk beside its cure: what an unprotected leader does when it is cut off.
            Map<TrialKind, Integer> unprotected = new EnumMap<>(TrialKind.class);
            unprotected.put(TrialKind.CUT_OFF, Math.min(2, selection.trials().orElse(2)));
            add(cells, selection, new Cell(world.name(), timeouts, "none"), system, unprotected,
                    rounds(selection, world, timeouts, 0), List.of());
        }
    }

    private static void imitated(List<CellPlan> cells, Selection selection, World world, SystemChoice system,
            Timeouts setting) {
        Timeouts timeouts = system.nodeTimeouts(setting);
        Map<TrialKind, Integer> counts = counts(selection, world, setting.equals(system.middle()));
        List<LeftOut> never = withoutClients(selection, world, counts);
        add(cells, selection, new Cell(world.name(), system.name(), timeouts, "all"), system, counts,
                rounds(selection, world, timeouts, selection.rounds()), never);
    }

    /** Of another system: without what it cannot have, and what would say nothing of it. */
    private static void described(List<CellPlan> cells, Selection selection, World world, SystemChoice system,
            Timeouts timeouts) {
        Map<TrialKind, Integer> counts = counts(selection, world, timeouts.equals(system.middle()));
        if (system.traits().isCutByRegion() && counts.get(TrialKind.REGION_LOSS) > 0
                && counts.get(TrialKind.WITHDRAWAL) == WITHDRAWALS) {
            counts.merge(TrialKind.WITHDRAWAL, 1, Integer::sum);
        }
        List<LeftOut> never = withoutClients(selection, world, counts);
        if (system.traits().leaderless()) {
            withoutLeader(selection, world, system, counts, never);
        } else if (selection.wants(TrialKind.COLD_START)) {
            never.add(new LeftOut(TrialKind.COLD_START, counts.get(TrialKind.COLD_START),
                    system.name() + " elects a leader during setup, so its cold start cannot be timed"));
        }
        counts.remove(TrialKind.COLD_START);
        Rounds all = rounds(selection, world, timeouts, selection.rounds());
        List<ScheduleChoice> possible = new ArrayList<>();
        for (ScheduleChoice choice : all.none() ? List.<ScheduleChoice>of() : all.choices()) {
            Optional<String> refusal = system.refusal(choice, all.first(choice));
            refusal.ifPresentOrElse(why -> never.add(new LeftOut(TrialKind.SCHEDULE, all.count(), why)),
                    () -> possible.add(choice));
        }
        add(cells, selection, new Cell(world.name(), system.name(), timeouts, "all"), system, counts,
                all.with(possible), never);
    }

    /**
     * Takes away what is about elections, and what only a leader does; writes need one window, for nobody else can lead in another. Unless people say how
     * many trials they want each node has its turn.
     */
    private static void withoutLeader(Selection selection, World world, SystemChoice system,
            Map<TrialKind, Integer> counts, List<LeftOut> never) {
        for (TrialKind kind : List.of(TrialKind.COLD_START, TrialKind.QUIET, TrialKind.WITHDRAWAL, TrialKind.BRIDGE)) {
            Integer count = counts.remove(kind);
            if (count != null && count > 0 && selection.wants(kind)) {
                never.add(new LeftOut(kind, count, system.name() + " has no leader"));
            }
        }
        counts.computeIfPresent(TrialKind.WRITES, (kind, count) -> 1);
        if (selection.trials().isEmpty()) {
            LOSSES.forEach(loss -> counts.computeIfPresent(loss,
                    (kind, count) -> count == 0 ? 0 : Math.max(count, world.nodes().size())));
        }
    }

    /** Takes away what clients alone can try, where the world has none. */
    private static List<LeftOut> withoutClients(Selection selection, World world, Map<TrialKind, Integer> counts) {
        List<LeftOut> never = new ArrayList<>();
        for (TrialKind kind : world.clients().isEmpty()
                ? List.of(TrialKind.WRITES, TrialKind.WITHDRAWAL)
                : List.<TrialKind>of()) {
            int count = counts.remove(kind);
            if (selection.wants(kind)) {
                never.add(new LeftOut(kind, count, "the topology has no clients"));
            }
        }
        return never;
    }

    private static Rounds rounds(Selection selection, World world, Timeouts timeouts, int count) {
        List<ScheduleChoice> schedules = selection.schedules().stream().filter(choice -> choice.isFor(world)).toList();
        return new Rounds(count, schedules, world, timeouts, new Streams(selection.seed()),
                selection.backend());
    }

    private static Map<TrialKind, Integer> counts(Selection selection, World world, boolean middle) {
        int trials = selection.trials().orElse(selection.others().isEmpty() ? DEFAULT_TRIALS : WITH_OTHERS);
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        counts.put(TrialKind.COLD_START, 1);
        boolean quietOnly = selection.suites().equals(Set.of(Suite.ELECTION_FREQUENCY));
        counts.put(TrialKind.QUIET, quietOnly ? selection.trials().orElse(1) : 1);
        boolean installed = selection.installation().isPresent();
        counts.put(TrialKind.WRITES, installed ? 1 : world.nodesWith(NodeRole.VOTER).size());
        counts.put(TrialKind.WITHDRAWAL,
                installed && !selection.faults().contains(TrialKind.CUT_OFF) ? 1 : WITHDRAWALS);
        counts.put(TrialKind.KILL, trials);
        counts.put(TrialKind.CUT_OFF, trials);
        counts.put(TrialKind.REGION_LOSS, world.nodes().stream().distinct().count() > 1 ? trials : 0);
        if (middle) {
            counts.put(TrialKind.DEAF, 1);
            counts.put(TrialKind.MUTE, 1);
            counts.put(TrialKind.BRIDGE, 2);
        }
        return counts;
    }

    private static void add(List<CellPlan> cells, Selection selection, Cell cell, SystemChoice system,
            Map<TrialKind, Integer> counts, Rounds rounds, List<LeftOut> never) {
        counts.entrySet().removeIf(entry -> entry.getValue() == 0 || !selection.wants(entry.getKey()));
        if (!rounds.none()) {
            counts.put(TrialKind.SCHEDULE, rounds.planned());
        }
        if (!counts.isEmpty()) {
            cells.add(new CellPlan(cell, system, counts, rounds, selection.underLoad(), selection.workload(), never));
        }
    }
}
