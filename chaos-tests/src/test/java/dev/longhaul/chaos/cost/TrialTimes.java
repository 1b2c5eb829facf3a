package dev.longhaul.chaos.cost;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Where the time of a run's trials went. Reads the files as plain JSON, so that it fits every release. */
record TrialTimes(List<JsonNode> trials, int skipped) {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The instants that end each phase after the wait, in the order of the table's columns. */
    private static final List<String> ENDS = List.of("from", "to", "healed", "live", "end");

    static TrialTimes read(Path run) throws IOException {
        List<JsonNode> trials = new ArrayList<>(
                JSON.readerFor(JsonNode.class).<JsonNode>readValues(run.resolve("trials.ndjson").toFile()).readAll());
        trials.sort(Comparator.comparingLong(trial -> trial.path("t").asLong()));
        return new TrialTimes(trials, JSON.readTree(run.resolve("run.json").toFile()).findValues("left_out").stream()
                .flatMap(list -> list.findValues("trials").stream()).mapToInt(JsonNode::asInt).sum());
    }

    long discarded() {
        return trials.stream().filter(trial -> !trial.path("valid").asBoolean()).count();
    }

    /** Returns a Markdown table of mean seconds. The wait is the time since the same cluster's previous trial. */
    String table() {
        Map<String, Long> ended = new HashMap<>();
        Map<String, List<long[]>> groups = new TreeMap<>();
        for (JsonNode trial : trials) {
            long at = trial.path("t").asLong();
            long[] phases = new long[ENDS.size() + 1];
            phases[0] = at - ended.getOrDefault(trial.path("cluster").asText(), at);
            for (int phase = 1; phase < phases.length; phase++) {
                long end = Math.max(at, trial.path("phases").path(ENDS.get(phase - 1)).asLong());
                phases[phase] = end - at;
                at = end;
            }
            ended.put(trial.path("cluster").asText(), at);
            groups.computeIfAbsent(trial.at("/cell/system").asText() + " | " + trial.path("kind").asText(),
                    key -> new ArrayList<>()).add(phases);
        }
        return "| System | Trial | n | Wait | Warm-up | Window | Heal | Service | Rejoin and watch |\n"
                + "| --- ".repeat(ENDS.size() + 4) + "|\n" + groups.entrySet().stream()
                        .map(group -> row(group.getKey(), group.getValue())).collect(Collectors.joining());
    }

    private static String row(String name, List<long[]> trials) {
        return IntStream.rangeClosed(0, ENDS.size())
                .mapToObj(phase -> String.format(Locale.ROOT, "%.1f",
                        trials.stream().mapToLong(trial -> trial[phase]).average().orElseThrow() / 1e9))
                .collect(Collectors.joining(" | ", "| " + name + " | " + trials.size() + " | ", " |\n"));
    }
}
