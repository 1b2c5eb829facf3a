package dev.longhaul.chaos.tool.diagnosis;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.product.log.LogStamp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The logs of a real run of {@code SeededSchedule} with seed 1, from initialization on, and its true periods.
 * Those named "-text" are of five nodes, in the product's text format. To renew one, copy the files from a directory
 * that {@code LogDiagnosisAcceptance} has written. The others are of three nodes and single faults, and are rendered in
 * the formats of older versions.
 */
public record Fixture(String system) {
    public static final List<String> NODES = List.of("n0", "n1", "n2");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PATRONI = Pattern.compile("(\\S+ \\S+ UTC) \\[\\d+\\] (\\w+): (.*)");

    /** A line that any format can render. */
    public record Line(Instant time, String level, String module, String message, ObjectNode fields) {}

    public static Path directory(String name) {
        return Path.of("src/test/resources/logs", name);
    }

    public List<Path> files() {
        return IntStream.range(0, system.endsWith("-text") ? 5 : 3)
                .mapToObj(node -> directory(system).resolve("n" + node + ".log.gz")).toList();
    }

    public List<Truth> truth() {
        try {
            return Files.readAllLines(directory(system).resolve("truth.csv")).stream().map(Truth::parse).toList();
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    public static List<String> text(Path file) {
        List<String> lines = new ArrayList<>();
        LogLines.read(file, Long.MAX_VALUE, lines::add);
        return lines;
    }

    public List<Line> lines(int node) {
        return text(files().get(node)).stream().flatMap(text -> parse(text).stream()).toList();
    }

    /** Diagnoses each election in the logs of a seeded schedule, with the timeouts that it had. */
    public static List<Period> diagnose(String system, List<Path> files) {
        return ProductLogs.read(files).elections(timers(system)).periods();
    }

    static ProductLogs.Timers timers(String system) {
        long second = Event.SECOND;
        return switch (system.replace("-text", "")) {
            case "etcd" -> new ProductLogs.Timers(second, second / 10, false);
            case "patroni" -> new ProductLogs.Timers(7 * second, 2 * second, false);
            default -> new ProductLogs.Timers(2 * second, 0, false);
        };
    }

    private static Optional<Line> parse(String text) {
        Matcher patroni = PATRONI.matcher(text);
        if (patroni.matches()) {
            return Optional.of(
                    new Line(time(patroni.group(1)), patroni.group(2), "", patroni.group(3), JSON.createObjectNode()));
        }
        if (!text.startsWith("{")) {
            return Optional.empty();
        }
        try {
            ObjectNode json = (ObjectNode) JSON.readTree(text);
            return Optional.of(new Line(time(take(json, "ts", "@timestamp")), take(json, "level", "@level"),
                    take(json, "caller", "@module"), take(json, "msg", "@message"), json));
        } catch (JsonProcessingException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }

    private static String take(ObjectNode json, String etcd, String hashicorp) {
        return Optional.ofNullable(json.remove(json.has(etcd) ? etcd : hashicorp)).map(value -> value.asText())
                .orElse("");
    }

    private static Instant time(String stamp) {
        return Instant.EPOCH.plusNanos(LogStamp.of(stamp).orElseThrow().nanos());
    }
}
