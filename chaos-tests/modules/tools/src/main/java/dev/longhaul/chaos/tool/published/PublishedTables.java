package dev.longhaul.chaos.tool.published;

import dev.longhaul.chaos.tool.published.Theory.Check;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The numbers of the page, published and simulated side by side. */
final class PublishedTables {
    private static final String NONE = "–";

    private PublishedTables() {
    }

    /** A line for each row and reading: what is judged, and the verdict. */
    static Table overview(List<Reproduction> rows) {
        Table table = new Table("Case", "Published median (ms)", "Simulated median", "Published mean", "Simulated mean",
                "Published p99", "Simulated p99", "p99 tolerance", "Within tolerance");
        for (Reproduction one : rows) {
            Optional<Judgement> median = one.judgement("p50").or(() -> one.judgement("median"));
            Optional<Judgement> mean = one.judgement(Statistic.MEAN);
            Optional<Judgement> tail = one.judgement("p99");
            table.row(one.name(), published(median), simulated(median), published(mean), simulated(mean),
                    published(tail), simulated(tail),
                    tail.filter(Judgement::judged).map(PublishedTables::allowed).orElse(NONE), one.verdict());
        }
        return table;
    }

    /** A line for each row and statistic: what was published and, for each reading, what was simulated and whether that is within. */
    static Table figure(List<Reproduction> rows) {
        List<String> readings = rows.stream().map(r -> r.reading().name()).distinct().toList();
        List<String> head = new ArrayList<>(List.of("Case", "Statistic", "Published (ms)"));
        for (String reading : readings) {
            head.add(reading.isEmpty() ? "Simulated (ms)" : "Simulated, " + reading);
            head.add("Within tolerance");
        }
        Table table = new Table(head.toArray(String[]::new));
        for (PublishedRow row : rows.stream().map(Reproduction::row).distinct().toList()) {
            for (int i = 0; i < row.figures().size(); i++) {
                List<Object> cells = new ArrayList<>(List.of(row.label(), row.figures().get(i).statistic().name(),
                        number(row.figures().get(i).value())));
                for (String reading : readings) {
                    Optional<Judgement> judgement = judgement(rows, row, reading, i);
                    cells.add(simulated(judgement));
                    cells.add(judgement.map(PublishedTables::within).orElse(NONE));
                }
                table.row(cells.toArray());
            }
        }
        return table;
    }

    private static Optional<Judgement> judgement(List<Reproduction> rows, PublishedRow row, String reading, int i) {
        return rows.stream().filter(r -> r.row().equals(row) && r.reading().name().equals(reading)).findFirst()
                .map(r -> r.judgements().get(i));
    }

    /** A line for each line of a formula's table. */
    static Table theory(List<Check> checks, int digits) {
        Table table = new Table("Setup", "Published", "Formula", "Simulated", "Difference", "Split first terms",
                "Within tolerance");
        for (Check check : checks) {
            table.row(check.line().about(), number(check.line().published(), digits),
                    number(check.line().formula(), digits), number(check.simulated(), digits),
                    number(check.off(), digits), Double.isNaN(check.split()) ? NONE : Numbers.percent(check.split()),
                    !check.judged() ? "not checked" : check.within() ? "yes" : "NO");
        }
        return table;
    }

    static String number(double value, int digits) {
        return Double.isNaN(value)
                ? NONE
                : Double.isInfinite(value) ? "never" : String.format(Locale.ROOT, "%." + digits + "f", value);
    }

    private static String number(double milliseconds) {
        return PublishedPicture.number(milliseconds);
    }

    private static String published(Optional<Judgement> judgement) {
        return judgement.map(j -> number(j.published())).orElse(NONE);
    }

    private static String simulated(Optional<Judgement> judgement) {
        return judgement.map(j -> number(j.simulated())
                + (Double.isFinite(j.off()) ? String.format(Locale.ROOT, " (%+.1f%%)", 100 * j.off()) : ""))
                .orElse(NONE);
    }

    private static String within(Judgement judgement) {
        return !judgement.judged()
                ? judgement.wasPublished() ? "not checked" : NONE
                : (judgement.within() ? "yes" : "NO") + " (" + allowed(judgement) + ")";
    }

    /** Between which numbers the published one must lie. */
    static String allowed(Judgement judgement) {
        return number(judgement.allowed().low()) + "–" + number(judgement.allowed().high());
    }
}
