package dev.longhaul.results.page.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.LeaderCoverage;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.verdict.CriterionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The status, the criteria and the registered figures of a configuration, for the CSV and JSON files. */
final class EvaluationExport {
    private EvaluationExport() {
    }

    static Stream<String> head() {
        return Stream.concat(Stream.of("status"), Figures.all().stream().flatMap(figure -> {
            String name = "figure_" + figure.key().replace('-', '_');
            return Stream.of(name + (figure.unit() == Figure.Unit.NANOSECONDS ? "_ms" : ""),
                    name + (figure.statistic() == Figure.Statistic.EVENTS ? "_observed_s" : "_n"));
        }));
    }

    static List<String> row(Facts facts, CellResult configuration) {
        List<String> row = new ArrayList<>(List.of(facts.status(configuration).key()));
        for (Figure figure : Figures.all()) {
            FigureValue value = facts.figures(configuration.cell()).get(figure);
            Estimate estimate = figure.estimate(value);
            // As in the other columns, a lower bound is left out, so that nobody takes it for the value.
            row.add(!value.measured() || estimate.beyond() ? "" : switch (figure.unit()) {
                case NANOSECONDS -> SummaryCsv.milliseconds(estimate.value());
                case COUNT ->
                    value.derived().measured() ? SummaryCsv.number(estimate.value()) : Long.toString(value.count());
                case SHARE, PER_SECOND -> SummaryCsv.number(estimate.value());
            });
            row.add(figure.statistic() == Figure.Statistic.EVENTS
                    ? SummaryCsv.number(value.total() / 1e9)
                    : Long.toString(estimate.n()));
        }
        return row;
    }

    static Stream<String> boundsHead() {
        return times().map(figure -> "figure_" + figure.key().replace('-', '_') + "_over_ms");
    }

    /** Returns the times that are only lower bounds. */
    static List<String> bounds(Facts facts, CellResult configuration) {
        FigureSet figures = facts.figures(configuration.cell());
        return times().map(figure -> figure.estimate(figures.get(figure)))
                .map(estimate -> estimate.beyond() ? SummaryCsv.milliseconds(estimate.value()) : "").toList();
    }

    /** The lower bound of a threshold or a forecast is the end of an interval, which only metrics.json has. */
    private static Stream<Figure> times() {
        return Figures.all().stream().filter(figure -> figure.unit() == Figure.Unit.NANOSECONDS
                && (figure.statistic() == Figure.Statistic.MEDIAN || figure.statistic() == Figure.Statistic.MAXIMUM));
    }

    static void addTo(ObjectNode node, Facts facts, CellResult configuration) {
        node.put("status", facts.status(configuration).key());
        node.put("deciding", VerdictWords.decided(facts.evaluation(configuration)));
        if (facts.evaluation().wasStopped(configuration.cell())) {
            node.put("stopped", true);
        }
        ArrayNode criteria = node.putArray("criteria");
        for (CriterionResult result : facts.evaluation(configuration).results()) {
            ObjectNode one = criteria.addObject().put("criterion", result.criterion().key())
                    .put("outcome", name(result.outcome()));
            MetricsJson.number(one, "value", result.value());
            one.put("limit", result.limit().value()).put("n", result.n()).put("simulated", result.simulated())
                    .put("chosen", result.limit().chosen()).put("enforced", result.limit().enforced());
            ObjectiveText.condition(result).ifPresent(text -> one.put("condition", text));
            result.finding().ifPresent(finding -> one.set("finding", MetricsJson.finding(finding)));
        }
        ObjectNode figures = node.putObject("figures");
        FigureSet values = facts.figures(configuration.cell());
        Figures.all().stream().filter(figure -> values.get(figure).measured())
                .forEach(figure -> figure(figures.putObject(figure.key()), figure, values));
        ToleranceExport.addTo(node, values);
    }

    private static void figure(ObjectNode node, Figure figure, FigureSet values) {
        FigureValue value = values.get(figure);
        Estimate estimate = figure.estimate(value);
        node.put("unit", name(figure.unit())).put("statistic", name(figure.statistic()))
                .put("scope", figure.scope().text()).put("note", value.note()).put("value", estimate.value())
                .put("beyond", estimate.beyond()).put("n", estimate.n()).put("simulated", value.simulated());
        MetricsJson.number(node, "low", estimate.low());
        MetricsJson.number(node, "high", estimate.high());
        if (figure.statistic() == Figure.Statistic.EVENTS) {
            node.put("observed", value.total());
        }
        LeaderCoverage leaders = values.coverage(figure);
        leaders.missing().forEach(region -> node.withArray("missingLeaderRegions").add(region));
        leaders.stalled().forEach(region -> node.withArray("stalledLeaderRegions").add(region));
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
