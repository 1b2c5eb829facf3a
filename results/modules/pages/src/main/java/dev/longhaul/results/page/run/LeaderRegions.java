package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.stream.Stream;

/** Where the leaders were. Downtime depends on that, so products compare only over the same regions. */
final class LeaderRegions {
    /** Two spreads are uneven if more than this share of one product's trials must move for them to match. */
    private static final double UNEVEN = 0.25;

    private LeaderRegions() {
    }

    /** Returns whether two products with the same nodes lost their leaders in different regions. */
    static boolean uneven(Product a, Product b, TrialKind fault) {
        if (!a.cell().world().equals(b.cell().world()) || trials(a, fault) == 0 || trials(b, fault) == 0) {
            return false;
        }
        return Stream.concat(regions(a), regions(b)).distinct()
                .mapToDouble(region -> Math.abs(share(a, fault, region) - share(b, fault, region))).sum()
                / 2 > UNEVEN + 1e-9;
    }

    /** Adds each product's write downtime by the region of the leader that failed. */
    static void write(Section section, Facts facts, List<Product> ranked, List<Product> references) {
        Grid grid = new Grid(Grid.line(Value.of("Product and leader region"), Failovers.FAULTS,
                fault -> Value.of(Words.sentence(Words.kind(fault, facts.header()))))).compact();
        Stream.concat(ranked.stream(), references.stream())
                .forEach(product -> regions(product).forEach(region -> grid.row(Grid.line(
                        Value.of(product.name()).note(region), Failovers.FAULTS,
                        fault -> cell(downtime(product, fault, region))))));
        if (grid.isEmpty()) {
            return;
        }
        section.heading("leader-regions", "Median write downtime by the failed leader’s region");
        List<String> uneven = Failovers.FAULTS.stream()
                .filter(fault -> ranked.stream().anyMatch(a -> ranked.stream().anyMatch(b -> uneven(a, b, fault))))
                .map(fault -> Words.kind(fault, facts.header())).toList();
        if (!uneven.isEmpty()) {
            section.warning(Prose.of("The failed leaders were spread differently over the regions for each "
                    + "product (faults affected: "
                    + String.join(", ", uneven) + "). The leader’s region can affect write downtime, so compare "
                    + "products only in rows with the same leader region."));
        }
        section.grid(grid);
    }

    private static Value cell(Sample downtime) {
        return downtime.isEmpty() ? Value.missing("–") : Value.of(Answer.typical(downtime)).note("n = " + downtime.n());
    }

    /** A leaderless system, a Compose project and a single region give no choice of leader region. */
    private static Stream<String> regions(Product product) {
        boolean led = product.assessment().applies(TrialKind.REGION_LOSS) && !product.figures().result().leaderless();
        return product.figures().failovers().trials().stream().map(FaultRow::region)
                .filter(region -> led && !region.isEmpty()).distinct().sorted();
    }

    private static Sample downtime(Product product, TrialKind fault, String region) {
        return new Failovers(product.figures().failovers().trials().stream()
                .filter(trial -> trial.region().equals(region)).toList()).times(fault, true);
    }

    private static int trials(Product product, TrialKind fault) {
        return regions(product).mapToInt(region -> downtime(product, fault, region).n()).sum();
    }

    private static double share(Product product, TrialKind fault, String region) {
        return (double) downtime(product, fault, region).n() / trials(product, fault);
    }
}
