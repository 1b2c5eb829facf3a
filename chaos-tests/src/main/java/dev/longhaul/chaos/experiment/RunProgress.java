package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Which trials of a run are still to come, and how long they are likely to take. Used by all worlds' threads. */
final class RunProgress {
    /** How many trials of each kind a cell is still to run. */
    private record Left(TrialDurations pace, Map<TrialKind, Integer> counts) {
        int all() {
            return counts.values().stream().mapToInt(Integer::intValue).sum();
        }

        long length() {
            return counts.entrySet().stream().mapToLong(left -> pace.of(left.getKey(), left.getValue())).sum();
        }
    }

    private final int worlds;
    private final long end;
    private final boolean endless;
    private final Map<Cell, Left> cells = new HashMap<>();
    private final long begun = System.nanoTime();
    private boolean simulated;
    private int over;

    /** @param end when the budget ends, ns of {@link System#nanoTime()}; {@link Long#MAX_VALUE}: there is none */
    RunProgress(Plan plan, long end) {
        this.worlds = Math.max(1, plan.inTurn().size());
        this.end = end;
        for (WorldPlan world : plan.worlds()) {
            for (CellPlan cell : world.cells()) {
                cells.put(cell.cell(),
                        new Left(new TrialDurations(cell.in(world.world())), new EnumMap<>(cell.trials())));
            }
        }
        this.endless = plan.endless();
    }

    /** A trial ended that took so many nanoseconds. */
    synchronized void done(Cell cell, TrialKind kind, long nanos) {
        over++;
        cells.get(cell).pace.took(kind, nanos);
        cells.get(cell).counts.computeIfPresent(kind, (k, left) -> Math.max(0, left - 1));
    }

    /** A trial will be repeated. */
    synchronized void again(Cell cell, TrialKind kind) {
        cells.get(cell).counts.merge(kind, 1, Integer::sum);
    }

    /** Nothing more of these kinds of a cell will run; the trials that were still to come, without kinds that had none. */
    synchronized Map<TrialKind, Integer> ended(Cell cell, Predicate<TrialKind> kinds) {
        Map<TrialKind, Integer> left = toCome(cell);
        left.keySet().removeIf(kinds.negate());
        cells.get(cell).counts.keySet().removeIf(kinds);
        return left;
    }

    /** The trials of a cell that are still to come, without kinds that have none. */
    synchronized Map<TrialKind, Integer> toCome(Cell cell) {
        Map<TrialKind, Integer> left = new EnumMap<>(TrialKind.class);
        left.putAll(cells.get(cell).counts);
        left.values().removeIf(count -> count == 0);
        return left;
    }

    /** How many configurations the run has. */
    int configurations() {
        return cells.size();
    }

    /** The trials are simulated, so their planned lengths say nothing about the time left. */
    synchronized void simulated() {
        simulated = true;
    }

    /** The progress at this moment. */
    synchronized Progress now() {
        long now = System.nanoTime();
        int total = endless ? 0 : over + cells.values().stream().mapToInt(Left::all).sum();
        if (simulated || endless && end == Long.MAX_VALUE) {
            return Progress.byPace("trials", over, total, now - begun);
        }
        long expected = endless ? Long.MAX_VALUE : cells.values().stream().mapToLong(Left::length).sum() / worlds;
        long left = Math.max(0, Math.min(expected, end == Long.MAX_VALUE ? Long.MAX_VALUE : end - now));
        return new Progress("trials", over, total, now - begun, left);
    }
}
