package dev.longhaul.chaos.tool.advice;

import static dev.longhaul.chaos.tool.advice.Diagnosis.MILLI;
import static dev.longhaul.chaos.tool.advice.Diagnosis.SECOND;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.tool.diagnosis.Finding;
import dev.longhaul.chaos.tool.diagnosis.History;
import dev.longhaul.chaos.tool.diagnosis.Period;
import dev.longhaul.results.page.document.Csv;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a diagnosis for programs: its part of advice.json, elections.csv and replay.yaml. */
final class DiagnosisFiles {
    private static final List<String> COLUMNS = List.of("time", "term", "old_leader", "cause", "gap_ms", "min_gap_ms",
            "start", "outcome", "length_ms", "min_length_ms", "down", "setup_ms");
    private static final int MOST_REPLAYED = 30;
    private static final long LONGEST_REPLAYED = 60 * SECOND;

    private DiagnosisFiles() {
    }

    static ObjectNode json(Diagnosis diagnosis) {
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("product", diagnosis.logs.title())
                .put("from", time(diagnosis.first())).put("to", time(diagnosis.last()));
        diagnosis.logs.nodes().forEach(root.putArray("nodes")::add);
        diagnosis.missing().forEach(root.putArray("missing")::add);
        diagnosis.logs.skipped().stream().map(Path::toString).forEach(root.putArray("skipped")::add);
        ArrayNode holes = root.putArray("holes");
        diagnosis.logs.holes()
                .forEach(hole -> holes.addObject().put("file", hole.file().toString()).put("line", hole.line()));
        root.put("leader_at_end", diagnosis.leaderAtEnd == History.Leader.UNKNOWN
                ? null
                : Boolean.valueOf(diagnosis.leaderAtEnd == History.Leader.PRESENT));
        root.put("complete", diagnosis.isComplete()).put("without_leader_ms", longest(diagnosis.total().longest()))
                .put("min_without_leader_ms", diagnosis.total().shortest() / MILLI);
        diagnosis.observed().ifPresent(observed -> root.putObject("observed").put("elections", observed.size())
                .put("from", time(diagnosis.coverage.from())).put("to", time(diagnosis.coverage.to())));
        diagnosis.current.forEach(root.putObject("settings")::put);
        ObjectNode causes = root.putObject("causes");
        diagnosis.causes().forEach(cause -> causes.put(cause.key(),
                causes.path(cause.key()).asInt() + diagnosis.periods(cause).size()));
        ArrayNode longer = root.putArray("longer");
        diagnosis.longer.forEach(one -> one.values().forEach(longer.addObject().put("prevented", one.prevented())
                .put("perhaps_prevented", one.perhaps()).put("added_failover_ms", one.price() / MILLI)
                .put("advised", diagnosis.advised().filter(one::equals).isPresent()).putObject("values")::put));
        ArrayNode elections = root.putArray("elections");
        for (Period period : diagnosis.periods) {
            ObjectNode row = json(period);
            ArrayNode facts = row.putArray("facts");
            diagnosis.facts(period).forEach(fact -> facts.addObject().put("node", fact.node())
                    .put("kind", fact.what().name().toLowerCase(Locale.ROOT)).put("time", time(fact.time()))
                    .put("length_ms", millis(fact.length())));
            elections.add(row);
        }
        return root;
    }

    private static ObjectNode json(Period period) {
        ObjectNode row = JsonNodeFactory.instance.objectNode()
                .put("time", period.is(Period.Outcome.ELECTED) ? time(period.time()) : null)
                .put("term", period.end().term() == 0 ? null : Long.valueOf(period.end().term()))
                .put("old_leader", period.oldLeader().isEmpty() ? null : period.oldLeader())
                .put("cause", period.cause().key()).put("gap_ms", millis(period.finding().gap().longest()))
                .put("min_gap_ms", millis(period.finding().gap().shortest())).put("start", time(period.start()))
                .put("outcome", period.end().outcome().name().toLowerCase(Locale.ROOT))
                .put("length_ms", longest(period.length().longest()))
                .put("min_length_ms", period.length().shortest() / MILLI);
        period.finding().down().forEach(row.putArray("down")::add);
        return row.put("setup_ms", period.setup() / MILLI);
    }

    private static Long longest(long nanos) {
        return nanos == 0 ? null : Long.valueOf(Math.ceilDiv(nanos, MILLI));
    }

    private static String cell(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "));
        }
        return value.isNull() ? "" : value.asText();
    }

    static String time(long nanos) {
        return Instant.EPOCH.plusNanos(nanos).truncatedTo(ChronoUnit.MILLIS).toString();
    }

    private static Long millis(long nanos) {
        return nanos == 0 ? null : Long.valueOf(nanos / MILLI);
    }

    /** The other files of the advice, by name. */
    static Map<String, String> of(Diagnosis diagnosis) {
        StringBuilder csv = new StringBuilder(Csv.row(COLUMNS));
        diagnosis.periods.stream().map(DiagnosisFiles::json).forEach(row -> csv.append(
                Csv.row(COLUMNS.stream().map(row::get).map(DiagnosisFiles::cell).toList())));
        Map<String, String> files = new LinkedHashMap<>(Map.of("elections.csv", csv.toString()));
        List<Finding> gaps = diagnosis.disturbances().filter(one -> one.gap().isBounded()).toList();
        if (!gaps.isEmpty()) {
            files.put("replay.yaml",
                    replay(diagnosis, gaps.subList(Math.max(0, gaps.size() - MOST_REPLAYED), gaps.size())));
        }
        return files;
    }

    /** A scenario that hits the leader with each disturbance, and leaves time for TCP's backoff and an election. */
    private static String replay(Diagnosis diagnosis, List<Finding> gaps) {
        Map<String, Long> longest = diagnosis.advised().map(Diagnosis.Longer::values).orElse(diagnosis.current);
        StringBuilder steps = new StringBuilder();
        long at = 2 * SECOND;
        for (Finding found : gaps) {
            long least = Math.max(found.gap().shortest(), diagnosis.harmless(diagnosis.current, found.cause()));
            long length = Math.min(LONGEST_REPLAYED, (least + found.gap().longest()) / 2);
            String fault = switch (found.cause()) {
                case DISK -> "disk_stall";
                case PAUSE -> "pause";
                default -> "partition";
            };
            steps.append("  - {at: " + at / SECOND + "s, fault: " + fault + ", target: leader, for: " + length / MILLI
                    + "ms}\n");
            at += length + Math.max(length, diagnosis.tuning.failoverSeconds(longest) * SECOND);
        }
        return "title: Disturbances from the logs\nsystem: " + diagnosis.logs.system() + "\ntopology: three-az\n"
                + "timeouts: " + Terms.text(diagnosis.current) + "\nlength: " + at / SECOND + "s\nschedule:\n" + steps;
    }
}
