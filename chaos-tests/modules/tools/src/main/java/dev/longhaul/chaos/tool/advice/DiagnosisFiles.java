package dev.longhaul.chaos.tool.advice;

import static dev.longhaul.chaos.tool.advice.Diagnosis.MILLI;
import static dev.longhaul.chaos.tool.advice.Diagnosis.SECOND;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.tool.diagnosis.Election;
import dev.longhaul.chaos.tool.diagnosis.Election.Finding;
import dev.longhaul.results.page.document.Csv;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes a diagnosis for programs: its part of advice.json, elections.csv and replay.yaml. */
final class DiagnosisFiles {
    private static final List<String> COLUMNS = List.of("time", "term", "old_leader", "cause", "gap_ms", "min_gap_ms");
    private static final int MOST_REPLAYED = 30;
    private static final long LONGEST_REPLAYED = 60 * SECOND;

    private DiagnosisFiles() {
    }

    static ObjectNode json(Diagnosis diagnosis) {
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("product", diagnosis.logs.title())
                .put("from", time(diagnosis.first())).put("to", time(diagnosis.last()));
        diagnosis.logs.nodes().forEach(root.putArray("nodes")::add);
        diagnosis.elections.stream().filter(Election::logMissing).map(Election::oldLeader).distinct()
                .forEach(root.putArray("missing")::add);
        diagnosis.current.forEach(root.putObject("settings")::put);
        ObjectNode causes = root.putObject("causes");
        diagnosis.causes().forEach(cause -> causes.put(cause.key(), diagnosis.findings(cause).size()));
        ArrayNode longer = root.putArray("longer");
        diagnosis.longer.forEach(one -> one.values().forEach(longer.addObject().put("prevented", one.prevented())
                .put("perhaps_prevented", one.perhaps()).put("added_failover_ms", one.price() / MILLI)
                .put("advised", diagnosis.advised().filter(one::equals).isPresent()).putObject("values")::put));
        ArrayNode elections = root.putArray("elections");
        diagnosis.elections.forEach(election -> elections.add(json(election)));
        return root;
    }

    private static ObjectNode json(Election election) {
        return JsonNodeFactory.instance.objectNode().put("time", time(election.time()))
                .put("term", election.term() == 0 ? null : Long.valueOf(election.term()))
                .put("old_leader", election.oldLeader().isEmpty() ? null : election.oldLeader())
                .put("cause", election.cause().key()).put("gap_ms", millis(election.finding().longest()))
                .put("min_gap_ms", millis(election.finding().shortest()));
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
        diagnosis.elections.stream().map(DiagnosisFiles::json).forEach(row -> csv.append(
                Csv.row(COLUMNS.stream().map(row::get).map(value -> value.isNull() ? "" : value.asText()).toList())));
        Map<String, String> files = new LinkedHashMap<>(Map.of("elections.csv", csv.toString()));
        List<Finding> gaps = diagnosis.disturbances().filter(Finding::isBounded).toList();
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
        for (Finding gap : gaps) {
            long least = Math.max(gap.shortest(), diagnosis.harmless(diagnosis.current, gap.cause()));
            long length = Math.min(LONGEST_REPLAYED, (least + gap.longest()) / 2);
            String fault = switch (gap.cause()) {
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
