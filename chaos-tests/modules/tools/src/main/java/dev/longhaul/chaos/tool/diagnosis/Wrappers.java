package dev.longhaul.chaos.tool.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.LogStamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Takes the lines of one file out of Docker's JSON, the journal's JSON or a log viewer's CSV. The wrapper's time and
 * host become a prefix, as in syslog.
 */
final class Wrappers {
    private static final Pattern HEADER = Pattern.compile("[\\w@.\" -]+(,[\\w@.\" -]+)+");
    private static final Pattern MESSAGE = Pattern.compile("(?i)@?(message|msg|line|log|content|_raw|textPayload)");
    private static final Pattern HOST = Pattern.compile("(?i)(.*[@._])?(host|pod|instance|logStream)([._]?name)?");
    /** A comma before three digits may be Python's decimal mark. */
    private static final Pattern ROW = Pattern
            .compile("\"?\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]{8,18}(Z|[+-][\\d:]{4,5})?\"?,(?!\\d{3}\\b)");

    /** Empty unless the file began with a header of CSV. */
    private List<String> columns = List.of();
    private boolean begun;

    String unwrap(String line) {
        boolean first = !begun;
        begun = true;
        if (line.startsWith("{")) {
            return line.startsWith("{\"log\":") || line.contains("\"__REALTIME_TIMESTAMP\"") ? json(line) : line;
        }
        if (first && HEADER.matcher(line).matches() && fields(line).stream().anyMatch(MESSAGE.asMatchPredicate())) {
            columns = fields(line);
            return "";
        }
        return columns.isEmpty() && !ROW.matcher(line).lookingAt() ? line : row(fields(line));
    }

    private static String json(String line) {
        JsonNode json = HttpAnswer.of(0, line).json();
        if (json.path("log").isTextual()) {
            return prefixed(json.path("time").asText(), "", "", json.get("log").asText());
        }
        if (json.path("MESSAGE").isTextual()) {
            return prefixed(json.path("__REALTIME_TIMESTAMP").asText(), json.path("_HOSTNAME").asText(),
                    json.path("SYSLOG_IDENTIFIER").asText("-"), json.get("MESSAGE").asText());
        }
        return line;
    }

    private String row(List<String> fields) {
        String message = column(MESSAGE, fields)
                .orElseGet(() -> fields.stream().max(Comparator.comparingInt(String::length)).orElseThrow());
        String time = fields.stream().filter(field -> Message.STAMP.matcher(field).matches()).findFirst().orElse("");
        return prefixed(time, column(HOST, fields).orElse(""), "-", message);
    }

    private Optional<String> column(Pattern name, List<String> fields) {
        return IntStream.range(0, Math.min(columns.size(), fields.size()))
                .filter(at -> name.matcher(columns.get(at)).matches()).mapToObj(fields::get).findFirst();
    }

    private static String prefixed(String time, String host, String program, String message) {
        String stamp = LogStamp.of(time).map(known -> Instant.EPOCH.plusNanos(known.nanos()) + " ").orElse("");
        if (host.isEmpty()) {
            return stamp + message.strip();
        }
        String name = host.replaceAll("[^\\w.-]", "-");
        return (stamp.isEmpty() ? name + " | " : stamp + name + " " + program + ": ") + message.strip();
    }

    private static List<String> fields(String row) {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        boolean quoted = false;
        for (int at = 0; at < row.length(); at++) {
            char next = row.charAt(at);
            if (next == ',' && !quoted) {
                fields.add(field.toString());
                field.setLength(0);
            } else if (next != '"') {
                field.append(next);
            } else if (quoted && row.startsWith("\"\"", at)) {
                field.append('"');
                at++;
            } else {
                quoted = !quoted;
            }
        }
        fields.add(field.toString());
        return fields;
    }
}
