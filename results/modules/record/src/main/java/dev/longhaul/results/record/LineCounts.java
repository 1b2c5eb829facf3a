package dev.longhaul.results.record;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.longhaul.results.record.RunFormat.Lines;

/**
 * How many lines each file of a run has, {@code lines} in {@code run.json}: a copy that broke off has fewer.
 *
 * @param of file to number; empty until the run has ended, and of one that was killed
 * @param known false of directories that older versions wrote
 */
public record LineCounts(Map<String, Long> of, boolean known) {
    static final LineCounts NONE = new LineCounts(Map.of(), true);
    private static final String FIELD = "lines";

    /** Takes them out of a header, which has no such field in memory. */
    static LineCounts takenFrom(JsonNode header) {
        Map<String, Long> counts = new TreeMap<>();
        JsonNode field = header instanceof ObjectNode fields ? fields.remove(FIELD) : null;
        if (field != null && header.path("exit_code").asInt(-1) >= 0) {
            field.fieldNames().forEachRemaining(file -> counts.put(file, field.path(file).asLong()));
        }
        return new LineCounts(counts, field != null);
    }

    public void addTo(ObjectNode header) {
        ObjectNode field = header.putObject(FIELD);
        of.forEach(field::put);
    }

    /** Whether the run ended by itself, so that all is known of its files. */
    boolean complete() {
        return !of.isEmpty();
    }

    Optional<Long> of(Lines lines) {
        return Optional.ofNullable(of.get(lines.file));
    }
}
