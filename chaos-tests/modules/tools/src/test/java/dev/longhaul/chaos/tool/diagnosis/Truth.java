package dev.longhaul.chaos.tool.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An election of a real run, and the step of its schedule that came before.
 *
 * @param step what was done, such as "pause" or "stop"; "follower" if it was done to another node than the old leader
 * @param first whether it is the first election after that step
 * @param millis how long the fault lasted; 0 for an operator step
 */
public record Truth(long term, String oldLeader, String step, boolean first, long millis) {
    /** Reads the elections in the first trial of a run. */
    public static List<Truth> of(Path run) throws IOException {
        List<JsonNode> steps = lines(run.resolve("steps.ndjson")).stream()
                .filter(step -> !step.get("step").asText().matches("(wait|start) .*")).toList();
        List<JsonNode> faults = lines(run.resolve("faults.ndjson"));
        List<Truth> elections = new ArrayList<>();
        String leader = "";
        JsonNode previous = null;
        for (JsonNode event : lines(run.resolve("events.ndjson"))) {
            if ("Leader".equals(event.path("role").asText())) {
                JsonNode step = steps.stream().filter(one -> one.get("t").asLong() <= event.get("t").asLong())
                        .reduce((earlier, later) -> later).orElse(null);
                if (step != null) {
                    String text = step.get("step").asText();
                    elections.add(new Truth(event.get("term").asLong(), leader,
                            text.endsWith(leader) ? text.replaceFirst(":? n\\d+$", "") : "follower", step != previous,
                            millis(faults, step)));
                }
                previous = step;
                leader = "n" + event.get("node").asInt();
            }
        }
        return elections;
    }

    private static long millis(List<JsonNode> faults, JsonNode step) {
        return faults.stream().filter(fault -> fault.get("t").asLong() >= step.get("t").asLong()
                && fault.get("t").asLong() <= step.get("end").asLong())
                .mapToLong(fault -> fault.get("heal_begun").asLong() - fault.get("in_effect").asLong())
                .reduce(0, Math::max) / Event.MILLI;
    }

    private static List<JsonNode> lines(Path file) throws IOException {
        ObjectMapper json = new ObjectMapper();
        List<JsonNode> lines = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            lines.add(json.readTree(line));
        }
        return lines.stream().filter(line -> "c1".equals(line.path("cluster").asText())).toList();
    }

    static Truth parse(String line) {
        String[] fields = line.split(",");
        return new Truth(Long.parseLong(fields[0]), fields[1], fields[2], Boolean.parseBoolean(fields[3]),
                Long.parseLong(fields[4]));
    }

    /** The one right cause. Patroni logs nothing when it is stopped, and reaches the others only through its DCS. */
    public Cause cause(String system) {
        boolean patroni = "patroni".equals(system);
        // Without pre-vote, a node that is still campaigning deposes the first winner.
        return switch (first ? step : "follower") {
            case "kill" -> Cause.RESTART;
            case "pause" -> Cause.PAUSE;
            case "disk stall" -> Cause.DISK;
            case "partition", "deaf", "mute" -> patroni ? Cause.DCS : Cause.NETWORK;
            case "stop" -> patroni ? Cause.RESTART : Cause.PLANNED;
            case "hand over leadership from", "request a switchover" -> Cause.PLANNED;
            case "follower" -> Cause.FOLLOWER;
            default -> throw new IllegalArgumentException(step);
        };
    }

    /**
     * Checks that each election is counted, that no cause is wrong, and that no gap's upper bound is below its fault.
     *
     * @return the number of elections with a cause
     */
    public static int check(String system, List<Truth> truths, List<Election> elections) {
        assertThat(elections).hasSameSizeAs(truths);
        for (int at = 0; at < truths.size(); at++) {
            truths.get(at).check(system, elections.get(at));
        }
        return (int) elections.stream().filter(election -> election.cause() != Cause.UNKNOWN).count();
    }

    void check(String system, Election election) {
        String what = this + " as " + election;
        assertThat(election.term()).as(what).isEqualTo("patroni".equals(system) ? 0 : term);
        assertThat(election.cause()).as(what).isIn(cause(system), Cause.UNKNOWN);
        if (election.finding().isBounded()) {
            // A stalled disk blocks only from the next fsync.
            assertThat(election.finding().longest() / Event.MILLI).as(what).isGreaterThan(millis - 500);
        }
        if (election.cause() == Cause.PAUSE) {
            assertThat(election.finding().shortest() / Event.MILLI).as(what).isLessThan(millis + 1000);
        }
    }

    /** The line in a fixture's truth.csv. */
    public String line() {
        return term + "," + oldLeader + "," + step + "," + first + "," + millis;
    }
}
