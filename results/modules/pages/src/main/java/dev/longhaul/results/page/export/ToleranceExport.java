package dev.longhaul.results.page.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.tolerance.Tolerance;
import java.util.Locale;

/** The tolerances and the forecast of a configuration, for {@code metrics.json}. */
final class ToleranceExport {
    private ToleranceExport() {
    }

    static void addTo(ObjectNode node, FigureSet figures) {
        for (Tolerance tolerance : figures.tolerances().reported()) {
            ObjectNode one = node.withArray("tolerances").addObject().put("disturbance", name(tolerance.kind()))
                    .put("low", tolerance.low());
            MetricsJson.number(one, "high", tolerance.estimate().high());
            one.put("n", tolerance.injections().size()).put("elections", tolerance.sizes(true).count())
                    .put("inferred", tolerance.inferred()).put("simulated", tolerance.simulated());
        }
        figures.forecast().ifPresent(forecast -> {
            ObjectNode one = node.putObject("forecast").put("failures", forecast.failures())
                    .put("false_alarms", forecast.falseAlarms()).put("tolerated", forecast.tolerated());
            ArrayNode missing = one.putArray("missing");
            forecast.missingTolerances().forEach(kind -> missing.add(name(kind)));
            forecast.missingFailures().forEach(kind -> missing.add(name(kind)));
            forecast.blindSpots().forEach(one.putArray("blind_spots")::add);
        });
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
