package dev.longhaul.results.report.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.evaluation.CriterionResult;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.report.page.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The status, the criteria and the registered figures of a configuration, for the CSV and JSON files. */
final class EvaluationExport {
    private EvaluationExport() {
    }

    static Stream<String> head() {
        return Stream.of("status");
    }

    static List<String> row(Facts facts, CellResult configuration) {
        List<String> row = new ArrayList<>(List.of(facts.status(configuration).key()));
        return row;
    }

    static void addTo(ObjectNode node, Facts facts, CellResult configuration) {
        ArrayNode criteria = node.put("status", facts.status(configuration).key()).putArray("criteria");
        for (CriterionResult result : facts.evaluation(configuration).results()) {
            ObjectNode one = criteria.addObject().put("criterion", result.criterion().key())
                    .put("outcome", name(result.outcome()));
            MetricsJson.number(one, "value", result.value());
            one.put("limit", result.limit().value()).put("n", result.n()).put("simulated", result.simulated())
                    .put("chosen", result.limit().chosen()).put("enforced", result.limit().enforced());
        }
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
