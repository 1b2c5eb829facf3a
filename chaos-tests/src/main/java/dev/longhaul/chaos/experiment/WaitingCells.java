package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The cells of a run that have not begun, by the world whose thread is to run them, and how the time left is shared among all. A world that is done
 * takes cells of others, so that a near one does not end long before a distant one.
 */
final class WaitingCells {
    private final List<List<Due>> worlds = new ArrayList<>();
    /** Whose share of the time was too short; they go on with what the others leave, the one that lacks most first. */
    private final List<Due> cutShort = new ArrayList<>();
    /** Until when each of those that have begun may go on. */
    private final Map<Due, LongSupplier> begun = new IdentityHashMap<>();
    /** Those that have been handed out and have not ended. */
    private final List<Due> running = new ArrayList<>();
    private boolean crowded;

    /**
     * A cell that is to run.
     *
     * @param random streams of its world
     * @param first whether it is the first of its world
     * @param again whether some of its trials have run, on another cluster
     */
    record Due(World world, Streams random, CellPlan cell, boolean first, boolean again) {
        long least() {
            return cell.least(world);
        }

        long opening() {
            return cell.in(world).opening();
        }

        private long whole() {
            return cell.whole(world);
        }

        private int losses() {
            return Plan.LOSSES.stream().mapToInt(cell::count).sum();
        }

        /** Whether its elections are so short that the wait for a core is too much of them. */
        private boolean isDelicate() {
            return cell.in(world).nodesAreNear()
                    && new NodeOptions(cell.cell().timeouts(), cell.cell().protection()).sensitive();
        }

        private Due withFewerTrials() {
            Map<TrialKind, Integer> trials = new EnumMap<>(TrialKind.class);
            trials.putAll(cell.trials());
            Plan.LOSSES.forEach(kind -> trials.computeIfPresent(kind,
                    (same, count) -> Math.min(count, CellTrials.FOR_AN_INTERVAL)));
            trials.computeIfPresent(TrialKind.WRITES, (kind, count) -> 1);
            return new Due(world, random, cell.with(trials), first, again);
        }

        private long extras() {
            return cell.extras(world);
        }

        private long more() {
            return whole() - extras() - least();
        }
    }

    /**
     * Adds those of one world, or of one and its variants.
     *
     * @param random of which each world has streams by its name
     * @return by which its thread asks for them
     */
    synchronized int add(List<WorldPlan> plans, Streams random) {
        List<Due> due = new ArrayList<>();
        for (WorldPlan plan : plans) {
            for (CellPlan cell : plan.cells()) {
                due.add(new Due(plan.world(), random.named(plan.world().name()), cell, due.isEmpty(), false));
            }
        }
        worlds.add(due);
        return worlds.size() - 1;
    }

    /**
     * For Longhaul's own nodes beside programs that take cores, where the time will not do for all. Each cell first gets the lost leaders that a median
     * needs and one window of writes, and goes on with what is left after that. The longest begin; the delicate ones come last, and nothing else begins beside them.
     */
    synchronized void shareACrowdedMachine() {
        if (worlds.stream().flatMap(List::stream)
                .allMatch(due -> due.cell().cell().own() && due.cell().rounds().none())) {
            crowded = true;
            worlds.forEach(cells -> cells.replaceAll(Due::withFewerTrials));
        }
    }

    synchronized boolean isCrowded() {
        return crowded;
    }

    /** What any thread runs next on a crowded machine; waits while that would disturb a delicate cell. */
    synchronized Optional<Due> awaitNext() throws InterruptedException {
        while (running.stream().anyMatch(Due::isDelicate)
                && firstOfCrowded().filter(due -> !due.isDelicate()).isPresent()) {
            wait();
        }
        return handOut(firstOfCrowded());
    }

    private Optional<Due> firstOfCrowded() {
        return worlds.stream().flatMap(List::stream)
                .max(Comparator.comparing((Due due) -> !due.isDelicate()).thenComparingLong(Due::whole))
                .or(() -> cutShort.stream().findFirst());
    }

    /**
     * What the thread of a world runs next; empty when nothing waits any more. Its own cells in order, unless another world has more before it: then the
     * longest of that one.
     *
     * @param scarce whether worlds wait for each other: of its own the cell comes first then that minds a late machine least, and last what shows the
     *            risk without protection
     */
    synchronized Optional<Due> next(int world, boolean scarce) {
        return handOut(inOrder(world, scarce));
    }

    private Optional<Due> handOut(Optional<Due> next) {
        next.ifPresent(due -> {
            worlds.forEach(cells -> cells.removeIf(cell -> cell == due));
            cutShort.removeIf(cell -> cell == due);
            running.add(due);
        });
        return next;
    }

    private Optional<Due> inOrder(int world, boolean scarce) {
        if (worlds.stream().allMatch(List::isEmpty)) {
            return cutShort.stream().findFirst();
        }
        List<Due> own = worlds.get(world);
        List<Due> behind = worlds.stream().max(Comparator.comparingLong(WaitingCells::whole)).orElseThrow();
        boolean helps = own.isEmpty() || !scarce && !own.get(0).first() && whole(behind) > whole(own);
        return helps
                ? behind.stream().max(Comparator.comparingLong(Due::whole))
                : scarce ? gentlest(own) : Optional.of(own.get(0));
    }

    private static Optional<Due> gentlest(List<Due> cells) {
        return cells.stream().allMatch(one -> one.cell().cell().own())
                ? cells.stream().max(Comparator.comparing((Due one) -> !one.cell().cell().protection().equals("none"))
                        .thenComparing(one -> one.cell().cell().timeouts().least()))
                : Optional.of(cells.get(0));
    }

    synchronized boolean none() {
        return cutShort.isEmpty() && worlds.stream().allMatch(List::isEmpty);
    }

    private static long whole(List<Due> cells) {
        return cells.stream().mapToLong(Due::whole).sum();
    }

    /**
     * Begins a cell, whose nodes have just started, and says when it has to be done. Each of those that wait gets what it needs for its first kill and
     * cut-off; what is left after that is shared by what the rest of each would take, extras aside. All of it takes longer where worlds wait for each other.
     *
     * @param now ns since the run's origin
     */
    synchronized CellTime begin(Due next, RunTime time, long now) {
        List<Due> waiting = Stream.concat(worlds.stream().flatMap(List::stream),
                crowded && !next.again() ? Stream.empty() : cutShort.stream()).toList();
        double least = next.least() - next.opening();
        double needed = least + waiting.stream().mapToDouble(Due::least).sum();
        double all = next.more() + waiting.stream().mapToDouble(Due::more).sum();
        double part = all == 0 ? 1 : next.more() / all;
        double rest = Math.max(0, time.deadline() - now);
        double room = (worlds.size() - begun.size()) * rest + begun.values().stream()
                .mapToDouble(end -> Math.max(0, time.deadline() - end.getAsLong())).sum();
        LongSupplier end = () -> {
            double stretch = time.turns().stretch();
            return (long) Math.min(time.deadline(), now + (room <= needed * stretch
                    ? room * least / needed
                    : least * stretch + (room - needed * stretch) * part));
        };
        double extras = next.extras() + waiting.stream().mapToDouble(Due::extras).sum();
        LongSupplier spare = () -> {
            double stretch = time.turns().stretch();
            double over = room - (needed + all) * stretch;
            double own = (least + next.more()) * stretch + (over < 0 ? over : over * next.extras() / extras);
            return (long) Math.min(end.getAsLong(), now + own);
        };
        begun.put(next, end);
        return time.cell(end, next.extras() == 0 ? end : crowded ? () -> now : spare);
    }

    /**
     * Lets a cell of Longhaul's own nodes, whose time is over, go on when no other waits; once, for another cluster has to be opened for that.
     *
     * @param left its trials that have not run
     * @return false if there is nothing to go on with
     */
    synchronized boolean goesOn(Due due, Map<TrialKind, Integer> left) {
        CellPlan cell = due.cell();
        Map<TrialKind, Integer> trials = new EnumMap<>(TrialKind.class);
        trials.putAll(left);
        trials.remove(TrialKind.COLD_START);
        // each further window is one with another leader, and those are not known there
        trials.computeIfPresent(TrialKind.WRITES,
                (kind, count) -> count < due.world().nodesWith(NodeRole.VOTER).size() ? null : count);
        if (due.again() || trials.isEmpty() || !cell.cell().own() || !cell.rounds().none()) {
            return false;
        }
        cutShort.add(new Due(due.world(), due.random(), cell.with(trials), false, true));
        cutShort.sort(Comparator.comparingInt(Due::losses).reversed());
        return true;
    }

    /**
     * Replaces a running configuration whose cluster failed by what is left of it, with other random streams.
     *
     * @param left its trials that have not run
     */
    synchronized Due retry(Due failed, Map<TrialKind, Integer> left) {
        Map<TrialKind, Integer> trials = new EnumMap<>(TrialKind.class);
        left.forEach((kind, count) -> trials.put(kind, Math.min(count, failed.cell().count(kind))));
        trials.values().removeIf(count -> count == 0);
        Due retry = new Due(failed.world(), failed.random().named("retry"), failed.cell().with(trials), failed.first(),
                failed.again());
        running.add(retry);
        ended(failed);
        return retry;
    }

    /** It is done, or could not begin. */
    synchronized void ended(Due due) {
        begun.remove(due);
        running.removeIf(cell -> cell == due);
        notifyAll();
    }
}
