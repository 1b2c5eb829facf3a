package dev.longhaul.results.page.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Recovery after a heal, in {@code metrics.json} and {@code summary.csv}. */
final class RecoveryExport {
    private static final List<String> OF_STAGE = List.of("fault_ms", "n", "censored", "median_ms", "median_over_ms");

    static final List<String> HEAD = Stream.concat(Stream.of("kind", "optimistic", "caught_up"),
            Stream.of(Stage.values())
                    .flatMap(stage -> OF_STAGE.stream().map(column -> RecoveryText.key(stage) + "_" + column)))
            .map(column -> "recovery_" + column).toList();

    private RecoveryExport() {
    }

    static void addTo(ObjectNode configuration, Facts facts, Cell cell) {
        List<RecoveryTimes> all = facts.figures(cell).recoveries();
        if (all.isEmpty()) {
            return;
        }
        ArrayNode entries = configuration.putArray("recoveryAfterHeal");
        for (RecoveryTimes times : all) {
            ObjectNode entry = entries.addObject().put("kind", times.kind().name())
                    .put("optimistic", RecoveryTimes.optimistic(facts.header().of(cell)))
                    .put("caughtUp", times.caughtUp());
            entry.set("length", MetricsJson.sample(times.lengths()));
            for (Stage stage : Stage.values()) {
                entry.set(RecoveryText.key(stage), MetricsJson.sample(times.times(stage)));
            }
        }
    }

    static List<String> row(Facts facts, Cell cell) {
        return facts.figures(cell).recovery(Stage.REDUNDANCY).map(redundancy -> {
            List<String> row = new ArrayList<>(List.of(redundancy.kind().name().toLowerCase(Locale.ROOT),
                    Boolean.toString(RecoveryTimes.optimistic(facts.header().of(cell))),
                    Boolean.toString(redundancy.caughtUp())));
            for (Stage stage : Stage.values()) {
                row.addAll(columns(facts.figures(cell).recovery(stage).orElseThrow(), stage));
            }
            return row;
        }).orElse(Collections.nCopies(HEAD.size(), ""));
    }

    private static List<String> columns(RecoveryTimes times, Stage stage) {
        Sample sample = times.times(stage);
        Quantile median = sample.median().orElseThrow();
        String value = SummaryCsv.milliseconds(median.value());
        return List.of(SummaryCsv.milliseconds(times.length()), Integer.toString(sample.n()),
                Integer.toString(times.observed(stage).censoredCount()), median.beyond() ? "" : value,
                median.beyond() ? value : "");
    }
}
