package dev.longhaul.results.page.study;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.page.export.MetricsJson;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.Locale;

/** {@code comparison.json}, which {@code docs/reference/output-files.md} describes. */
final class ComparisonJson {
    private static final int FORMAT = 1;

    private ComparisonJson() {
    }

    static String of(Comparison comparison, Facts first, Facts second, List<Change> changes) {
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("format", FORMAT)
                .put("first", first.header().id()).put("second", second.header().id())
                .put("different", changes.stream().filter(Change::differs).count());
        ArrayNode configurations = root.putArray("configurations");
        for (Comparison.CellComparison one : comparison.cells()) {
            Cell cell = one.cell();
            ObjectNode node = configurations.addObject().put("topology", cell.world()).put("system", cell.system())
                    .put("timeouts", cell.timeouts().label()).put("protection", cell.protection());
            node.putObject("status").put("first", one.before().map(first::status).map(Status::key).orElse(null))
                    .put("second", one.after().map(second::status).map(Status::key).orElse(null));
            ArrayNode figures = node.putArray("figures");
            changes.stream().filter(change -> change.cell().equals(cell))
                    .forEach(change -> figure(figures.addObject(), change));
        }
        return root.toPrettyString() + "\n";
    }

    private static void figure(ObjectNode node, Change change) {
        node.put("figure", change.key()).put("scope", change.scope()).put("name", change.name())
                .put("unit", change.unit());
        side(node.putObject("first"), change.first());
        side(node.putObject("second"), change.second());
        MetricsJson.number(node, "ratio", change.ratio());
        MetricsJson.interval(node, change.interval().orElse(Interval.UNKNOWN));
        node.put("result", change.answer().map(answer -> answer.name().toLowerCase(Locale.ROOT)).orElse("no_test"));
    }

    private static void side(ObjectNode node, Change.Side side) {
        node.put("value", side.value()).put("beyond", side.beyond()).put("n", side.n());
    }
}
