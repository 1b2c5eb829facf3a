package dev.longhaul.chaos.tool.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.product.log.LogStamp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The first trial of a real run of {@code SeededSchedule}, up to its last marker. */
public final class SeededRun {
    private static final String MARKER = "incident ";
    private static final Pattern FINER = Pattern.compile("\"@level\":\"(debug|trace)\"|^\\S+ \\[(DEBUG|TRACE)]");
    private static final Pattern WIN = Pattern.compile("became leader at|election won|ready to accept connections");

    private final Path run;
    private final List<JsonNode> incidents;
    private final List<JsonNode> faults;
    private final List<JsonNode> events;
    /** The time of the logs at the run's time 0. */
    private final long epoch;
    private final long end;

    public SeededRun(Path run) throws IOException {
        this.run = run;
        incidents = lines("steps.ndjson").stream().filter(step -> step.get("step").asText().startsWith(MARKER))
                .toList();
        faults = lines("faults.ndjson").stream().filter(fault -> !fault.path("provisional").asBoolean()).toList();
        events = lines("events.ndjson");
        JsonNode won = events.stream().filter(SeededRun::isWin).findFirst().orElseThrow();
        String line = Files.readAllLines(log("n" + won.get("node"))).stream().filter(WIN.asPredicate()).findFirst()
                .orElseThrow();
        epoch = stamp(line).orElseThrow() - time(won);
        if (!"end".equals(kind(incidents.getLast()))) {
            throw new IllegalStateException("the schedule of " + run + " ended early");
        }
        end = time(incidents.getLast());
    }

    private List<JsonNode> lines(String file) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<JsonNode> lines = new ArrayList<>();
        for (String line : Files.readAllLines(run.resolve(file))) {
            lines.add(json.readTree(line));
        }
        return lines.stream().filter(line -> "c1".equals(line.path("cluster").asText())).toList();
    }

    private static boolean isWin(JsonNode event) {
        return "Leader".equals(event.path("role").asText());
    }

    private static long time(JsonNode line) {
        return line.get("t").asLong();
    }

    private static String kind(JsonNode incident) {
        return incident.get("step").asText().substring(MARKER.length());
    }

    /** Each election after the first incident, and the outage with which a schedule may end. */
    public List<Truth> truth() {
        List<Truth> truths = new ArrayList<>();
        int leader = -1;
        int previous = -1;
        for (JsonNode event : events) {
            if (isWin(event) && time(event) < end) {
                int incident = (int) incidents.stream().filter(one -> time(one) <= time(event)).count() - 1;
                if (incident >= 0) {
                    truths.add(truth(incident, incident != previous, leader, event.get("term").asLong(),
                            (epoch + time(event)) / Event.MILLI));
                }
                previous = incident;
                leader = event.get("node").asInt();
            }
        }
        int last = incidents.size() - 2;
        // Only a schedule of five nodes ends during an outage.
        if (previous != last && Files.exists(log("n4"))) {
            truths.add(truth(last, true, leader, 0, 0));
        }
        return truths;
    }

    private Truth truth(int incident, boolean first, int leader, long term, long won) {
        long began = time(incidents.get(incident));
        List<JsonNode> hits = faults.stream()
                .filter(fault -> time(fault) >= began && time(fault) < time(incidents.get(incident + 1))).toList();
        String kind = kind(incidents.get(incident));
        if ("site".equals(kind)) {
            boolean hit = hits.getFirst().get("nodes").valueStream().anyMatch(node -> node.asInt() == leader);
            kind = hit ? "partition" : "follower";
        }
        long length = won == 0
                ? 0
                : hits.stream()
                        .mapToLong(fault -> fault.get("heal_begun").asLong() - fault.get("in_effect").asLong())
                        .reduce(0, Math::max);
        long effect = hits.stream().mapToLong(SeededRun::time).reduce(began, Math::max);
        return new Truth(term, "n" + leader, kind, first, length / Event.MILLI, (epoch + effect) / Event.MILLI, won);
    }

    private Path log(String node) {
        try (Stream<Path> files = Files.walk(run.resolve("logs"))) {
            return files.filter(file -> file.getParent().getFileName().toString().startsWith("c1-")
                    && file.getFileName().toString().startsWith(node + "-")).findFirst().orElse(run.resolve("none"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Writes each node's output at level info, as far as it went at the last marker. */
    public List<Path> collect() throws IOException {
        List<Path> files = new ArrayList<>();
        // Patroni's etcd members come after its nodes.
        for (int node = 0; node < 5 && Files.exists(log("n" + node)); node++) {
            List<String> kept = new ArrayList<>();
            boolean wanted = true;
            for (String line : Files.readAllLines(log("n" + node))) {
                Optional<Long> time = stamp(line);
                if (time.isPresent()) {
                    wanted = time.get() <= epoch + end && !FINER.matcher(line).find();
                }
                if (wanted && !line.startsWith("--- Longhaul")) {
                    kept.add(line);
                }
            }
            files.add(Files.write(run.resolve("n" + node + ".log"), kept));
        }
        return files;
    }

    static Optional<Long> stamp(String line) {
        Matcher stamp = Message.STAMP.matcher(line);
        boolean stamped = line.strip().startsWith("{")
                ? stamp.find(Math.max(0, line.indexOf("\"@timestamp\"")))
                : stamp.lookingAt();
        return stamped ? LogStamp.of(stamp.group()).map(LogStamp::nanos) : Optional.empty();
    }
}
