package dev.longhaul.chaos.tool.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.tool.diagnosis.Fixture.Line;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes a fixture's lines as each product and version does. */
public enum LogFormat {
    ETCD_JSON("etcd"),
    ETCD_JSON_WITH_ZONE("etcd"),
    ETCD_JSON_EPOCH("etcd"),
    ETCD_3_3("etcd"),
    /** Raft's lines have whole seconds. */
    ETCD_3_4("etcd"),
    /** Under systemd, etcd 3.3 leaves the stamp to the journal. */
    ETCD_JOURNAL("etcd"),
    HASHICORP_JSON("openbao", "vault", "consul"),
    HASHICORP_1_0("consul"),
    PATRONI_TEXT("patroni"),
    PATRONI_JSON("patroni"),
    /** The example in Patroni's manual. */
    PATRONI_JSON_RENAMED("patroni");

    final List<String> systems;

    LogFormat(String... systems) {
        this.systems = List.of(systems);
    }

    boolean hasWholeSeconds() {
        return this == ETCD_3_4 || this == ETCD_JOURNAL || this == HASHICORP_1_0;
    }

    static String stamp(String pattern, Instant time) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(ZoneOffset.UTC).format(time);
    }

    /** @param shift the error of the node's clock */
    public String render(Line line, Duration shift) {
        Instant time = line.time().plus(shift);
        String level = line.level().toUpperCase(Locale.ROOT);
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        return switch (this) {
            case ETCD_JSON -> zap(json.put("ts", time.toString()), line);
            case ETCD_JSON_WITH_ZONE -> zap(
                    json.put("ts", stamp("uuuu-MM-dd'T'HH:mm:ss.SSS'+0800'", time.plus(Duration.ofHours(8)))), line);
            case ETCD_JSON_EPOCH -> zap(json.put("ts", BigDecimal.valueOf(time.toEpochMilli(), 3)), line);
            case ETCD_3_3, ETCD_3_4 -> this == ETCD_3_4 && line.fields().has("logger")
                    ? stamp("'raft'uuuu/MM/dd HH:mm:ss ", time) + level + ": " + line.message()
                    : capnslog(line).lines().map(
                            text -> stamp("uuuu-MM-dd HH:mm:ss.SSSSSS ", time) + level.charAt(0) + " | etcdserver: "
                                    + text)
                            .collect(Collectors.joining("\n"));
            case ETCD_JOURNAL -> capnslog(line);
            case HASHICORP_JSON -> json.put("@level", line.level()).put("@message", line.message())
                    .put("@module", line.module()).put("@timestamp", time.toString()).setAll(line.fields()).toString();
            case HASHICORP_1_0 -> stamp("uuuu/MM/dd HH:mm:ss [", time) + level + "] " + early(line);
            case PATRONI_TEXT -> stamp("uuuu-MM-dd HH:mm:ss,SSS ", time) + level + ": " + line.message();
            case PATRONI_JSON, PATRONI_JSON_RENAMED ->
                json.put(this == PATRONI_JSON ? "asctime" : "@timestamp", stamp("uuuu-MM-dd HH:mm:ss,SSS", time))
                        .put("levelname", level)
                        .put("message", line.message()).toString();
        };
    }

    private static String zap(ObjectNode json, Line line) {
        return json.put("level", line.level()).put("caller", line.module()).put("msg", line.message())
                .setAll(line.fields()).toString();
    }

    private static String capnslog(Line line) {
        JsonNode fields = line.fields();
        if (fields.has("election-timeout")) {
            return "etcd Version: 3.3.27\nheartbeat = 100ms\nelection = 1000ms";
        }
        if (fields.has("exceeded-duration")) {
            return "failed to send out heartbeat on time (exceeded the 100ms timeout for "
                    + fields.get("exceeded-duration").asText() + ", to " + fields.get("to").asText() + ")";
        }
        return switch (line.message()) {
            case "slow fdatasync" -> "sync duration of " + fields.get("took").asText() + ", expected less than 1s";
            case "received signal; shutting down" -> "received terminated signal, shutting down...";
            default -> line.message() + " " + fields.path("error").asText();
        };
    }

    private static String server(JsonNode peer) {
        return "{Voter " + peer.path("ID").asText() + " " + peer.path("Address").asText() + "}";
    }

    private static String early(Line line) {
        JsonNode fields = line.fields();
        return (line.module().endsWith("raft") ? "raft: " : "consul: ") + switch (line.message()) {
            case "initial configuration" -> "Initial configuration (index=" + fields.get("index") + "): []";
            case "entering candidate state" -> "Node at a [Candidate] entering Candidate state in term "
                    + fields.get("term");
            case "heartbeat timeout reached, starting election" -> "Heartbeat timeout from " + fields.get("last-leader")
                    + " reached, starting election";
            case "election won" -> "Election won. Tally: " + fields.get("tally");
            case "failed to contact" -> "Failed to contact " + fields.get("server-id").asText() + " in "
                    + BigDecimal.valueOf(fields.get("time").asLong(), 9) + "s";
            case "added peer, starting replication" -> "Added peer " + fields.get("peer").asText()
                    + ", starting replication";
            case "appendEntries rejected, sending older logs" -> "AppendEntries to " + server(fields.get("peer"))
                    + " rejected, sending older logs";
            case "pipelining replication" -> "pipelining replication to peer " + server(fields.get("peer"));
            default -> line.message();
        };
    }
}
