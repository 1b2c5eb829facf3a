package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.MedianDifference;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.TrialKind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Whether the write downtime of two products differs, by how much, and with which confidence interval. */
final class Differences {
    /** Of more products, the table compares only the first with each of the others. */
    private static final int ALL_PAIRS_UP_TO = 4;
    private static final String UNEVEN = " Their leaders were spread differently over the regions.";

    private final Facts facts;
    private final Collection<List<Product>> rivals;

    /** One product's write downtime after some faults. */
    private record Side(Product product, List<TrialKind> faults, Sample downtime) {
        Side(Product product, TrialKind fault) {
            this(product, List.of(fault), product.figures().writeDowntime(fault));
        }

        /** Takes the figure that ranks the product. */
        Side(Product product) {
            this(product, product.assessment().rankedFaults(), product.assessment().rankedDowntime());
        }

        boolean needsOperator() {
            return product.figures().disruptions().operated().containsAll(faults);
        }

        Quantile median() {
            return downtime().median().orElseThrow();
        }
    }

    private record Pair(Side shorter, Side longer) {
        /** Returns nothing unless both sides were measured and the shorter median is known. */
        static Optional<Pair> of(Side a, Side b) {
            if (a.downtime().isEmpty() || b.downtime().isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(a.median().value() <= b.median().value() ? new Pair(a, b) : new Pair(b, a))
                    .filter(pair -> !pair.shorter.median().beyond());
        }

        MedianDifference difference() {
            return new MedianDifference(shorter.downtime(), longer.downtime(),
                    shorter.product.figures().disruptions().biasAgainst(longer.product.figures().disruptions()));
        }

        String amount() {
            return (longer.median().beyond() ? "over " : "") + Numbers.duration(difference().value());
        }

        String interval() {
            return difference().interval().map(Differences::interval).orElse("too few independent trials for a CI");
        }

        /** Says how certain the difference is. */
        String evidence() {
            boolean byRange = difference().interval().isEmpty() && difference().clear();
            return byRange ? "the trials’ ranges do not overlap" : interval();
        }

        boolean uneven() {
            return shorter.faults.stream().filter(longer.faults::contains)
                    .anyMatch(fault -> LeaderRegions.uneven(shorter.product, longer.product, fault));
        }
    }

    /** @param products in the order of their ranking */
    Differences(Facts facts, List<Product> products) {
        this.facts = facts;
        // A candidate that was stopped may have had only its mildest faults.
        rivals = products.stream().filter(one -> !facts.evaluation().wasStopped(one.cell()))
                .collect(Collectors.groupingBy(
                        product -> List.of(product.cell().world().replaceFirst("/.*", ""),
                                product.cell().fillLabel(),
                                product.cell().earlierSettings()),
                        LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** Returns one statement on the two best products that pass, by the figures that rank them. */
    Optional<Prose> ofBest() {
        List<Side> best = rivals.stream().flatMap(List::stream).filter(product -> product.assessment().passes())
                .map(Side::new).toList();
        return rivals.size() > 1 || best.size() < 2
                ? Optional.empty()
                : Pair.of(best.get(0), best.get(1)).map(Differences::statement);
    }

    /** Says how far a product that passes lies behind the recommended one. */
    static Optional<String> lag(Product winner, Product other, boolean withEvidence) {
        if (other.assessment().needsOperator() && !winner.assessment().needsOperator()) {
            return Optional.of("An operator must restore writes after a " + other.rankedFaults() + ".");
        }
        return Pair.of(new Side(winner), new Side(other)).filter(pair -> pair.shorter.product == winner)
                .map(pair -> "Typical downtime is " + pair.amount() + " longer"
                        + (withEvidence ? " (" + pair.evidence() + ")." : ".")
                        + (pair.uneven() ? UNEVEN : ""));
    }

    private static Prose statement(Pair pair) {
        Product first = pair.shorter.product;
        Product second = pair.longer.product;
        return new Prose().figure(pair.difference().clear() ? "Difference:" : "No clear difference:", "differences")
                .text(" median write downtime after a " + first.rankedFaults() + " was " + pair.amount()
                        + " shorter for " + first.name() + " than for " + second.name()
                        + (pair.shorter.faults.equals(pair.longer.faults) ? "" : " after a " + second.rankedFaults())
                        + " (" + pair.interval() + ")."
                        + (pair.uneven() ? UNEVEN : ""));
    }

    /** Adds a table with a row for each pair of products and a column for each fault. */
    void write(Section section) {
        Grid grid = new Grid(Grid.line(Value.of("Products"), Failovers.FAULTS,
                fault -> Value.of(Words.sentence(Words.kind(fault, facts.header())))));
        for (List<Product> group : rivals) {
            for (int i = 0; i < (group.size() <= ALL_PAIRS_UP_TO ? group.size() : 1); i++) {
                Product first = group.get(i);
                group.subList(i + 1, group.size()).forEach(second -> grid.row(Grid.line(
                        Value.of(first.name() + " and " + second.name()), Failovers.FAULTS,
                        fault -> Pair.of(new Side(first, fault), new Side(second, fault)).map(Differences::cell)
                                .orElse(Value.missing("–")))));
            }
        }
        if (!grid.isEmpty()) {
            section.heading("differences", "Differences in median write downtime").grid(grid).note("A difference is "
                    + "clear if its 95% confidence interval (CI) excludes 0. If there are too few trials for a CI, a "
                    + "difference is clear only if the two products’ ranges of downtime do not overlap and their "
                    + "medians differ by over 25%. Even between equally fast products, up to 1 comparison in 20 may "
                    + "show a clear difference by chance.");
        }
    }

    private static Value cell(Pair pair) {
        if (pair.shorter.needsOperator() != pair.longer.needsOperator()) {
            return Value.of("Not comparable").note(
                    (pair.shorter.needsOperator() ? pair.shorter : pair.longer).product.name() + " needs an operator");
        }
        String lead = pair.amount() + " shorter for " + pair.shorter.product.name();
        boolean clear = pair.difference().clear();
        return Value.of(clear ? Words.sentence(lead) : "No clear difference").note(clear ? "" : lead)
                .note(pair.interval()).note("n = " + pair.shorter.downtime().n() + " against "
                        + pair.longer.downtime().n())
                .note(pair.uneven() ? "leader regions differ" : "");
    }

    private static String interval(Interval interval) {
        String low = (interval.low() < 0 ? "−" : "") + Numbers.duration(Math.abs(interval.low()));
        return "95% CI " + (interval.bounded() ? low + " to " + Numbers.duration(interval.high()) : low + " or more");
    }
}
