package dev.longhaul.results.measure;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import dev.longhaul.results.record.RunHeader;

/**
 * The cell to take in each world: one that misses no objective, then one that needed no excuse by stalls of the machine, then one whose leader
 * outlives the pauses that machines have, then the better verdict, the fewest missed objectives, and the shortest median time-to-leader. Cells
 * with no protection are there to show the risk and are not
 * recommended; nor is one that is unfit, unsafe or not measured enough.
 */
final class Recommendations {
    private Recommendations() {
    }

    static List<Recommendation> of(RunHeader header, List<CellResult> cells) {
        return header.worlds().stream().map(world -> new Recommendation(world.name(), best(world.name(), cells)))
                .toList();
    }

    static Optional<dev.longhaul.results.record.Cell> best(String world, List<CellResult> cells) {
        return cells.stream().filter(c -> c.cell().world().equals(world))
                .filter(c -> c.verdict().kind().usable() && !c.showsRisk())
                .min(Comparator.comparing((CellResult c) -> c.verdict().kind() == Verdict.Kind.AT_A_COST)
                        .thenComparing(c -> c.quiet().excused())
                        .thenComparingLong(c -> -Math.min(Pauses.USUAL, c.toleratedPause()))
                        .thenComparing(c -> c.verdict().kind())
                        .thenComparingLong(Recommendations::missed).thenComparingLong(Recommendations::median))
                .map(CellResult::cell);
    }

    private static long missed(CellResult cell) {
        return cell.verdict().findings().stream().filter(f -> f.status() == Verdict.Status.MISSED).count();
    }

    private static long median(CellResult cell) {
        return RealFindings.timeToLeader(cell).median().map(q -> q.beyond() ? Long.MAX_VALUE : q.value())
                .orElse(Long.MAX_VALUE);
    }
}
