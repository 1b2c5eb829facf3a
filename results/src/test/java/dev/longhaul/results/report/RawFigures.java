package dev.longhaul.results.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * A second, minimal implementation of the headline figures that reads the raw files of a run. It shares no code with
 * the product, and assumes a run on an idle host in which every failover ended.
 */
final class RawFigures {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<JsonNode> trials;
    private final List<JsonNode> faults;
    private final List<JsonNode> events;
    private final List<JsonNode> operations;
    private final List<String> regions = new ArrayList<>();

    /** Reads the records of the configuration {@code cell}, as {@code trials.ndjson} names it. */
    RawFigures(Path run, JsonNode cell) throws IOException {
        trials = lines(run, "trials.ndjson").stream()
                .filter(trial -> trial.get("cell").equals(cell) && trial.get("valid").asBoolean()).toList();
        Set<String> clusters = trials.stream().map(trial -> text(trial, "cluster")).collect(Collectors.toSet());
        Predicate<JsonNode> own = line -> clusters.contains(text(line, "cluster"));
        faults = lines(run, "faults.ndjson").stream().filter(own).toList();
        events = lines(run, "events.ndjson").stream().filter(own).sorted(by("t")).toList();
        operations = lines(run, "history.ndjson.gz").stream().filter(own.and(is("type", "complete"))).toList();
        for (JsonNode topology : JSON.readTree(run.resolve("run.json").toFile()).get("worlds")) {
            if (topology.get("name").equals(cell.get("world"))) {
                topology.get("nodes").forEach(region -> regions.add(region.asText()));
            }
        }
    }

    static List<JsonNode> lines(Path run, String file) throws IOException {
        try (InputStream raw = Files.newInputStream(run.resolve(file));
                InputStream in = file.endsWith(".gz") ? new GZIPInputStream(raw) : raw) {
            return JSON.readerFor(JsonNode.class).<JsonNode>readValues(in).readAll();
        }
    }

    /** From each fault until a quorum of the other nodes follows one new leader. */
    List<Long> timeToLeader(String... kinds) {
        return faults(kinds).map(fault -> {
            int failed = fault.get("nodes").get(0).asInt();
            Map<Long, Long> leaderOf = new HashMap<>();
            for (JsonNode event : events) {
                long node = number(event, "node");
                boolean leads = is("role", "Leader").test(event);
                if (number(event, "t") >= number(fault, "in_effect") && node != failed
                        && (leads || is("event", "leader_changed").test(event))) {
                    long leader = leads ? node : number(event, "leader");
                    leaderOf.put(node, leader);
                    if (leader >= 0 && leader != failed
                            && Collections.frequency(leaderOf.values(), leader) > regions.size() / 2) {
                        return number(event, "t") - number(fault, "in_effect");
                    }
                }
            }
            throw new AssertionError("No failover after " + fault);
        }).toList();
    }

    /** For each fault, the longest wait for an acknowledged write in any region that could reach a quorum. */
    List<Long> writeDowntime(String kind) {
        return downtime(kind, true);
    }

    List<Long> downtime(String kind, boolean ofWrites) {
        return faults(kind).map(fault -> {
            long start = number(fault, "in_effect");
            String isolated = kind.equals("kill") || Set.copyOf(regions).size() == 1
                    ? ""
                    : regions.get(fault.get("nodes").get(0).asInt());
            return operations.stream()
                    .filter(is("trial", text(fault, "trial")).and(ofWrites ? RawFigures::writes : is("op", "get")))
                    .filter(write -> number(write, "t") >= start && !text(write, "client").equals(isolated))
                    .sorted(by("t")).collect(Collectors.groupingBy(write -> text(write, "client"))).values().stream()
                    .mapToLong(writes -> longestWait(writes, start)).max().orElseThrow();
        }).toList();
    }

    private static long longestWait(List<JsonNode> writes, long start) {
        return IntStream.range(0, writes.size())
                .mapToLong(i -> writes.stream().skip(i).filter(is("outcome", "ok")).mapToLong(w -> number(w, "end"))
                        .min().orElse(0) - (i == 0 ? start : number(writes.get(i), "t")))
                .max().orElseThrow();
    }

    /** The latencies of the pair of client region and leader region with the highest median. */
    List<Long> writeLatency() {
        Map<String, List<Long>> pairs = new HashMap<>();
        for (JsonNode trial : trials.stream().filter(is("kind", "writes")).toList()) {
            operations.stream().filter(is("outcome", "ok").and(RawFigures::writes))
                    .filter(write -> write.get("cluster").equals(trial.get("cluster"))
                            && number(write, "t") >= number(trial.get("phases"), "from")
                            && number(write, "t") < number(trial.get("phases"), "to"))
                    .forEach(write -> pairs
                            .computeIfAbsent(text(write, "client") + regions.get(trial.get("leader").asInt()),
                                    pair -> new ArrayList<>())
                            .add(number(write, "end") - number(write, "t")));
        }
        return pairs.values().stream().max(Comparator.comparingLong(RawFigures::median)).orElse(List.of());
    }

    /** The longest time for which two running nodes both had the role of leader; 0 if that never happened. */
    long splitBrain() {
        Map<Long, Long> termOfLeader = new HashMap<>();
        long since = 0;
        long longest = 0;
        for (JsonNode event : events) {
            longest = termOfLeader.size() > 1 ? Math.max(longest, number(event, "t") - since) : longest;
            since = termOfLeader.size() > 1 ? since : number(event, "t");
            long node = number(event, "node");
            if (is("role", "Leader").test(event)) {
                termOfLeader.put(node, number(event, "term"));
            } else if (event.has("role") || is("event", "down").test(event)
                    || is("event", "term_changed").test(event)
                            && number(event, "term") > termOfLeader.getOrDefault(node, 0L)) {
                termOfLeader.remove(node);
            }
        }
        return longest;
    }

    /** How often a node became leader during a steady-state trial. */
    long steadyStateElections() {
        return trials.stream().filter(is("kind", "quiet")).flatMap(trial -> events.stream()
                .filter(is("role", "Leader").and(is("cluster", text(trial, "cluster"))))
                .filter(event -> number(event, "t") >= number(trial.get("phases"), "from")
                        && number(event, "t") < number(trial.get("phases"), "to")))
                .count();
    }

    /** Acknowledged writes that are newer than the last read of their key, or whose version a later write took. */
    long lostWrites() {
        long lost = 0;
        for (List<JsonNode> key : operations.stream().filter(is("outcome", "ok"))
                .collect(Collectors.groupingBy(operation -> text(operation, "key"))).values()) {
            List<JsonNode> writes = key.stream().filter(RawFigures::writes).filter(put -> number(put, "version") > 0)
                    .toList();
            lost += writes.size() - writes.stream().map(write -> number(write, "version")).distinct().count();
            lost += key.stream().filter(is("op", "get")).max(by("t")).stream()
                    .flatMap(read -> writes.stream().filter(write -> number(write, "end") < number(read, "t")
                            && number(write, "version") > number(read, "version")))
                    .count();
        }
        return lost;
    }

    static long median(List<Long> values) {
        List<Long> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private Stream<JsonNode> faults(String... kinds) {
        Set<String> names = trials.stream().filter(trial -> List.of(kinds).contains(text(trial, "kind")))
                .map(trial -> text(trial, "trial")).collect(Collectors.toSet());
        return faults.stream().filter(fault -> names.contains(text(fault, "trial")));
    }

    private static boolean writes(JsonNode operation) {
        return !text(operation, "op").endsWith("get");
    }

    private static Predicate<JsonNode> is(String field, String value) {
        return line -> text(line, field).equals(value);
    }

    private static Comparator<JsonNode> by(String field) {
        return Comparator.comparingLong(line -> number(line, field));
    }

    private static String text(JsonNode line, String field) {
        return line.path(field).asText();
    }

    private static long number(JsonNode line, String field) {
        return line.path(field).asLong();
    }
}
