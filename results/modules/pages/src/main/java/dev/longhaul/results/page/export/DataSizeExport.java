package dev.longhaul.results.page.export;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.run.ClientImpact;
import dev.longhaul.results.figure.run.TransferTimes;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.TransferRecord.Keys;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Fills and the trials that move them, in {@code metrics.json} and {@code summary.csv}. */
final class DataSizeExport {
    private static final List<TrialKind> KINDS = Stream.of(TrialKind.values()).filter(TrialKind::movesData).toList();
    private static final List<String> OF_KIND = List.of("n", "censored", "median_ms", "median_over_ms", "bandwidth_bps",
            "downtime_ms", "keys_checked", "keys_found", "keys_lost");

    static final List<String> HEAD = Stream.concat(Stream.of("fill", "fill_keys", "fill_bytes"), KINDS.stream()
            .flatMap(kind -> OF_KIND.stream().map(column -> kind.name().toLowerCase(Locale.ROOT) + "_" + column)))
            .toList();

    private DataSizeExport() {
    }

    static void addTo(ObjectNode configuration, Facts facts, Cell cell) {
        facts.header().fill(cell).ifPresent(fill -> {
            ObjectNode node = configuration.putObject("fill").put("system", fill.system()).put("label", fill.label())
                    .put("keys", fill.keys()).put("valueBytes", fill.valueBytes()).put("bytes", fill.bytes())
                    .put("settings", fill.settings());
            fill.extras().forEach(node.putObject("extras")::put);
        });
        facts.figures(cell).transfers().forEach(one -> transfer(configuration.withArray("transfers").addObject(), one));
    }

    private static void transfer(ObjectNode node, TransferTimes figures) {
        node.put("kind", figures.kind().name()).put("bandwidth", figures.bandwidth())
                .put("leastTime", orNull(figures.leastTime())).put("bytesSent", orNull(figures.bytesSent()))
                .put("withoutSnapshot", figures.withoutSnapshot()).put("backupBytes", figures.backupBytes());
        node.set("time", MetricsJson.sample(figures.times()));
        node.set("backupTime", MetricsJson.sample(figures.backupTimes()));
        clients(node.putObject("before"), figures.before());
        clients(node.putObject("during"), figures.during());
        Keys keys = figures.keys();
        node.putObject("keys").put("expected", keys.expected()).put("checked", keys.checked())
                .put("found", keys.found()).put("missing", keys.missing()).put("wrong", keys.wrong())
                .put("local", keys.local());
    }

    private static Long orNull(OptionalLong value) {
        return value.stream().boxed().findFirst().orElse(null);
    }

    private static void clients(ObjectNode node, ClientImpact clients) {
        node.put("writes", clients.errors().n()).put("failed", clients.errors().hits());
        node.set("writeDowntime", MetricsJson.sample(clients.downtime()));
        ObjectNode latency = node.putObject("writeLatency");
        clients.latencies().forEach((client, times) -> latency.set(client, MetricsJson.sample(times)));
    }

    static List<String> row(Facts facts, Cell cell) {
        Optional<FillRecord> fill = facts.header().fill(cell);
        List<String> row = new ArrayList<>(fill
                .map(one -> List.of(one.label(), Long.toString(one.keys()), Long.toString(one.bytes())))
                .orElse(List.of("", "", "")));
        KINDS.forEach(kind -> row.addAll(facts.figures(cell).transfers().stream().filter(one -> one.kind() == kind)
                .findFirst().map(DataSizeExport::columns).orElse(Collections.nCopies(OF_KIND.size(), ""))));
        return row;
    }

    private static List<String> columns(TransferTimes figures) {
        Sample times = figures.times();
        Quantile median = times.median().orElseThrow();
        String value = SummaryCsv.milliseconds(median.value());
        Sample downtime = figures.during().downtime();
        return List.of(Integer.toString(times.n()), Integer.toString(times.censoredCount()),
                median.beyond() ? "" : value, median.beyond() ? value : "", Long.toString(figures.bandwidth()),
                downtime.isEmpty() ? "" : SummaryCsv.milliseconds(downtime.longest()),
                Long.toString(figures.keys().checked()), Long.toString(figures.keys().found()),
                Long.toString(figures.lostKeys()));
    }
}
