package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.RegionWait;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Leader-based and leaderless systems in two runs. Either use of keys alone would favor one kind of system. */
public final class ProtocolComparison {
    /** A system must be faster than this share of the other's latency to count as faster. */
    private static final double CLEARLY = 0.9;

    /** Whether all regions write the same keys, or each region its own. */
    public enum Keys {
        SHARED,
        OWN
    }

    private record Measured(RunHeader header, Map<Cell, Calm> steady, Map<Cell, Failovers> failures) {
        static Measured of(RunFigures run) {
            Map<Cell, Calm> steady = new HashMap<>();
            run.cells().stream().map(CellResult::cell)
                    .forEach(cell -> Calm.of(run, cell).ifPresent(calm -> steady.put(cell, calm)));
            return new Measured(run.run().header(), steady, run.failovers());
        }
    }

    private final Map<Keys, Measured> runs;
    private final List<Cell> cells;

    /** @throws IllegalArgumentException if the runs have nothing in common, or use the wrong keys */
    public ProtocolComparison(RunFigures shared, RunFigures own) {
        runs = Map.of(Keys.SHARED, Measured.of(shared), Keys.OWN, Measured.of(own));
        cells = run(Keys.SHARED).cells().stream().map(RunHeader.PlannedCell::cell)
                .filter(cell -> runs.values().stream().allMatch(run -> run.steady.containsKey(cell))).toList();
        if (cells.isEmpty()) {
            throw new IllegalArgumentException("the two runs share no configuration with 10 s of client requests "
                    + "before the first fault. Use the same -Dsystems in both runs, and add a schedule that starts "
                    + "late to -Dfaults.");
        }
        if (cells.stream().anyMatch(cell -> steady(cell, Keys.SHARED).ownKeys())) {
            throw new IllegalArgumentException("the first run must use shared keys, but each region has its own keys "
                    + "in " + run(Keys.SHARED).id() + ". Give a run without -Dclient.keys=own first.");
        }
        if (cells.stream().anyMatch(cell -> !steady(cell, Keys.OWN).ownKeys())) {
            throw new IllegalArgumentException("the second run must use per-region keys, but the regions share keys "
                    + "in " + run(Keys.OWN).id() + ". Repeat that run with -Dclient.keys=own.");
        }
    }

    public RunHeader run(Keys keys) {
        return runs.get(keys).header;
    }

    /** Returns the configurations of a topology that both runs measured. */
    public List<Cell> cells(String topology) {
        return cells.stream().filter(cell -> cell.world().equals(topology)).toList();
    }

    /** Returns the request latencies in steady state. */
    public Calm steady(Cell cell, Keys keys) {
        return runs.get(keys).steady.get(cell);
    }

    /** Returns the write latency of each client region, by rising median. */
    public List<Sample> writes(Cell cell, Keys keys) {
        return steady(cell, keys).regions().stream().map(Calm.OfRegion::writes).filter(sample -> !sample.isEmpty())
                .sorted(Comparator.comparingLong(sample -> sample.median().orElseThrow().value())).toList();
    }

    /** Returns whether the leader was in different regions in the two runs, which would explain any difference. */
    public boolean leaderMoved(Cell cell) {
        return !steady(cell, Keys.SHARED).leader().equals(steady(cell, Keys.OWN).leader());
    }

    /** Returns the system of one kind whose slowest region writes fastest. */
    public Optional<Cell> fastest(String topology, boolean leaderless) {
        return cells(topology).stream().filter(cell -> run(Keys.SHARED).leaderless(cell) == leaderless)
                .filter(cell -> !writes(cell, Keys.SHARED).isEmpty() && !writes(cell, Keys.OWN).isEmpty())
                .min(Comparator.comparingLong(cell -> slowest(cell, Keys.SHARED) + slowest(cell, Keys.OWN)));
    }

    /** Returns the kind of system that writes clearly faster, or nothing for a tie or an unfair comparison. */
    public Optional<Cell> winner(String topology, Keys keys) {
        List<Cell> both = Stream.of(false, true).flatMap(leaderless -> fastest(topology, leaderless).stream())
                .filter(cell -> !leaderMoved(cell)).toList();
        return both.stream().filter(one -> both.stream().anyMatch(other -> beats(one, other, keys))).findFirst();
    }

    /** The slowest region decides. If it is a tie, a system wins if it is faster in some region and slower in none. */
    private boolean beats(Cell one, Cell other, Keys keys) {
        if (slowest(other, keys) < CLEARLY * slowest(one, keys)) {
            return false;
        }
        return slowest(one, keys) < CLEARLY * slowest(other, keys)
                || fasterSomewhere(one, other, keys) && !fasterSomewhere(other, one, keys);
    }

    private boolean fasterSomewhere(Cell one, Cell other, Keys keys) {
        Map<String, Long> others = medians(other, keys);
        return medians(one, keys).entrySet().stream()
                .anyMatch(region -> region.getValue() < CLEARLY * others.getOrDefault(region.getKey(), 0L));
    }

    private Map<String, Long> medians(Cell cell, Keys keys) {
        Map<String, Long> byClient = new HashMap<>();
        steady(cell, keys).regions().forEach(
                region -> region.writes().median().ifPresent(median -> byClient.put(region.client(), median.value())));
        return byClient;
    }

    private long slowest(Cell cell, Keys keys) {
        return writes(cell, keys).stream().mapToLong(sample -> sample.median().orElseThrow().value()).max().orElse(0);
    }

    /** Returns the write downtime of the slowest region in each kill trial of both runs. */
    public Sample downtime(Cell cell) {
        return Stream.of(Keys.values()).map(keys -> failures(cell, keys).times(TrialKind.KILL, true))
                .reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns the write downtime of one client region, as one sample for each kill trial. */
    public List<Sample> downtime(Cell cell, Keys keys, String client) {
        return failures(cell, keys).trials(TrialKind.KILL).stream()
                .flatMap(trial -> trial.connected().stream()).filter(wait -> wait.client().equals(client))
                .map(RegionWait::writes).toList();
    }

    private Failovers failures(Cell cell, Keys keys) {
        return runs.get(keys).failures.getOrDefault(cell, Failovers.NONE);
    }
}
