package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.tolerance.DefaultTimeout;
import dev.longhaul.results.figure.tolerance.ObservedRate;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The timeouts below which a recommendation needs evidence: the user's current ones, or else the product's default.
 * Failover trials alone always favor short timeouts, whose price depends on the user's sites.
 *
 * @param timeout the minimum election timeout; 0 if there is none
 * @param current whether it is the user's own
 * @param settings the configurations that differ only in their timeouts
 */
public record Baseline(long timeout, boolean current, List<Cell> settings) {
    static Baseline of(RunHeader header, Cell cell) {
        List<Cell> settings = header.cells().stream().map(RunHeader.PlannedCell::cell)
                .filter(other -> conditions(other).equals(conditions(cell)) && header.sameProduct(cell, other)
                        && !header.leaderless(other))
                .toList();
        Optional<Long> own = header.cells().stream().filter(one -> one.current() && settings.contains(one.cell()))
                .map(one -> one.cell().timeouts().least()).max(Long::compare)
                .or(() -> ObservedRate.of(header, cell).map(ObservedRate::timeout));
        return new Baseline(own.or(() -> DefaultTimeout.of(header, cell)).orElse(0L), own.isPresent(), settings);
    }

    private static List<String> conditions(Cell cell) {
        return List.of(cell.world(), cell.protection(), cell.fillLabel(), cell.earlierSettings());
    }

    /**
     * Returns the setting that shorter ones must beat; none if the baseline misses an objective. If it was not tested,
     * the next longer setting stands in. With forecasts, the user is asking which setting is safe, so the longest does.
     */
    Optional<Assessment> safeChoice(List<Assessment> all) {
        List<Assessment> judged = all.stream()
                .filter(one -> settings.contains(one.cell()) && one.status() != Status.UNKNOWN)
                .sorted(Comparator.comparingLong(Assessment::timeout)).toList();
        // A missed objective is no reason for shorter timeouts that miss one too.
        boolean allMiss = judged.stream().noneMatch(one -> one.passes() || one.status() == Status.FRAGILE);
        List<Assessment> passing = judged.stream()
                .filter(one -> one.passes() || allMiss && one.status() == Status.MISSES_OBJECTIVE).toList();
        if (judged.stream().anyMatch(one -> one.timeout() == timeout)) {
            return passing.stream().filter(one -> one.timeout() == timeout).findFirst();
        }
        return passing.stream().filter(one -> one.timeout() > timeout && one.figures().forecast().isEmpty()).findFirst()
                .or(() -> passing.stream().reduce((shorter, longer) -> longer));
    }
}
