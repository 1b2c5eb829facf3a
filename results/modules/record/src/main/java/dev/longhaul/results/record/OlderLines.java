package dev.longhaul.results.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds to what older formats wrote the fields that they did not have, with what was true then. */
public final class OlderLines {
    private static final String CELL = "cell";
    private static final String CELLS = "cells";
    private static final String SYSTEM = "system";
    private static final String SYSTEMS = "systems";
    private static final String EARLIER_RUNS = "earlier_runs";
    private static final String HARNESS_FAILURES = "harness_failures";
    private static final String BACKEND_DESCRIPTION = "backend_description";

    private static final String LINKS = "links";
    private static final String CAUSE = "cause";
    private static final String ALONE = "alone";
    private static final String TIMER = "timer";
    private static final String SETTINGS = "settings";
    private static final String LEADERLESS = "leaderless";
    private static final String ADAPTIVE = "adaptive";
    private static final String IMITATION_TITLE = "Built-in Raft node, simulated with the election timers of ";
    private static final Pattern PING_RESOLUTION = Pattern.compile("miss silences under (\\d+\\.?\\d*) (s|min|h)");
    private static final Map<String, Double> NANOS = Map.of("s", 1e9, "min", 60e9, "h", 3600e9);

    private OlderLines() {
    }

    /** Whether a line may lack fields. Of the many events, only notes do. */
    static boolean concern(Class<?> type, byte[] line) {
        if (type == RunEvent.class) {
            return new String(line, StandardCharsets.ISO_8859_1).contains("\"note\"");
        }
        return type == TrialRecord.class || type == TwinRecord.class || type == SimulatedCell.class
                || type == FaultRecord.class || type == ManualStep.class || type == Probe.class
                || type == Measurement.class;
    }

    /**
     * Brings a line up to date; one that is already stays as it is.
     *
     * @param imitated the {@link RunHeader#imitatedProducts()} of the line's run
     */
    public static JsonNode line(JsonNode line, Class<?> type, Map<String, String> imitated) {
        if (line instanceof ObjectNode older) {
            cell(older.path(CELL), imitated);
            if (type == ManualStep.class) {
                older.putIfAbsent("procedure", older.textNode(""));
                older.putIfAbsent("result", older.textNode(""));
            } else if (type == RunEvent.class) {
                note(older);
            } else if (type == Probe.class) {
                older.putIfAbsent("value", older.textNode(""));
                older.putIfAbsent("reason", older.textNode(""));
            } else if (type == TrialRecord.class) {
                trialCause(older);
                OlderReasons.addOwnWords(older, "reason");
                older.putIfAbsent("recovery", older.nullNode());
                older.putIfAbsent("transfer", older.nullNode());
            } else if (type == FaultRecord.class) {
                older.putIfAbsent("between", older.arrayNode());
                older.putIfAbsent("services", older.arrayNode());
                older.putIfAbsent("one_way", older.booleanNode(false));
                older.putIfAbsent("provisional", older.booleanNode(false));
                noLoss(older, "loss");
            } else if (type == Measurement.class) {
                if (List.of("load_step", "impact").contains(older.path("type").asText())) {
                    older.putIfAbsent("statuses", older.objectNode());
                } else if (older.path("type").asText().equals("injection")) {
                    older.putIfAbsent("winner", older.textNode("unknown"));
                } else if (older.path("type").asText().equals("sustained_load")) {
                    older.putIfAbsent("stated", older.arrayNode());
                    older.putIfAbsent("probes_stand_in", older.booleanNode(false));
                } else if (older.has("totals")) {
                    line(older.get("totals"), SimulatedCell.class, imitated);
                }
                for (String attempts : List.of("attempts", "stated")) {
                    for (JsonNode attempt : older.path(attempts)) {
                        if (attempt instanceof ObjectNode keys) {
                            keys.putIfAbsent("lagging", keys.arrayNode());
                            keys.putIfAbsent("growth", keys.numberNode(0));
                            keys.putIfAbsent("client_limited", keys.booleanNode(false));
                        }
                    }
                }
            } else if (!older.has(LostRegion.FIELD)) {
                older.putArray(LostRegion.FIELD);
            }
            if (type == SimulatedCell.class) {
                older.putIfAbsent("distance", older.nullNode());
            }
        }
        return line;
    }

    /** Brings the header of a run or a sweep up to date. */
    public static JsonNode header(JsonNode header, Class<?> type) {
        if (header instanceof ObjectNode older) {
            Map<String, String> imitated = imitatedProducts(older.path(SYSTEMS));
            older.path(CELLS).forEach(cell -> cell(type == SweepHeader.class ? cell : cell.path(CELL), imitated));
            if (type == RunHeader.class && !older.has(SYSTEMS)) {
                older.putArray(SYSTEMS);
            }
            older.path(CELLS).forEach(cell -> cell.path("left_out").forEach(OlderLines::skipCause));
            if (type == RunHeader.class) {
                older.path(CELLS).forEach(cell -> OlderPlans.complete(cell, older.path("exit_code").asInt()));
                older.path(HARNESS_FAILURES).forEach(failure -> OlderReasons.addOwnWords(failure, CAUSE));
            }
            older.path(SYSTEMS).forEach(OlderLines::system);
            older.path(EARLIER_RUNS).forEach(OlderLines::earlierRun);
            for (JsonNode world : older.path("worlds")) {
                world.path("links").forEach(link -> noLoss(link, "loss", "episode_added"));
                world.path("client_links").forEach(link -> noLoss(link, "loss_there", "loss_back"));
                world.path("disturbances").forEach(OlderLines::series);
            }
            older.path("worlds").forEach(OlderLines::optionalLists);
            if (type == RunHeader.class && !older.has(EARLIER_RUNS)) {
                older.putArray(EARLIER_RUNS);
            }
            if (type == RunHeader.class && !older.has(HARNESS_FAILURES)) {
                older.putArray(HARNESS_FAILURES);
            }
            if (type == RunHeader.class && !older.has(SETTINGS)) {
                older.putObject(SETTINGS);
            }
            if (type == RunHeader.class) {
                older.putIfAbsent("inputs", older.objectNode());
                older.putIfAbsent("origins", older.arrayNode());
                older.path("origins").forEach(origin -> earlierRun(origin.path("run")));
            }
            if (type == RunHeader.class && !older.has(BACKEND_DESCRIPTION)) {
                older.set(BACKEND_DESCRIPTION, backend(older));
            }
            links(older, older.path(SYSTEMS), name -> true);
            for (JsonNode origin : older.path("origins")) {
                Set<String> measured = new HashSet<>();
                origin.path(SYSTEMS).forEach(name -> measured.add(name.asText()));
                links(origin, older.path(SYSTEMS), name -> measured.contains(EarlierVariant.base(name)));
            }
        }
        return header;
    }

    /** @param run a header, or one of its origins */
    private static void links(JsonNode run, JsonNode systems, Predicate<String> measured) {
        if (run.path(BACKEND_DESCRIPTION) instanceof ObjectNode backend) {
            backend.putIfAbsent("packets", backend.booleanNode(false));
            List<String> networks = new ArrayList<>();
            for (JsonNode system : systems) {
                if (measured.test(system.path("name").asText())) {
                    networks.add(system.path(LINKS).asText());
                }
            }
            LinkKind links = backend.path("packets").asBoolean()
                    ? LinkKind.PACKETS
                    : OlderBackends.links(facts(run), networks);
            boolean emulated = backend.path("kind").asText().equals("emulated");
            backend.putIfAbsent(LINKS, emulated ? RunFormat.MAPPER.valueToTree(links) : backend.nullNode());
        }
    }

    /** Only the text of its source gave the resolution of a ping log. */
    private static void series(JsonNode series) {
        if (series instanceof ObjectNode older) {
            Matcher text = PING_RESOLUTION.matcher(older.path("source").asText());
            older.putIfAbsent("resolution", older.numberNode(
                    text.find() ? Math.round(Double.parseDouble(text.group(1)) * NANOS.get(text.group(2))) : 0));
        }
        for (JsonNode bin : series.path("bins")) {
            if (bin instanceof ObjectNode older) {
                older.putIfAbsent("starts", older.arrayNode());
            }
        }
    }

    private static void earlierRun(JsonNode run) {
        if (run instanceof ObjectNode older) {
            older.putIfAbsent("shard", older.textNode(""));
            older.putIfAbsent("prefix", older.textNode(""));
            older.putIfAbsent("machine", older.objectNode());
        }
    }

    private static void note(ObjectNode event) {
        if (!event.path("event").asText().equals("note")) {
            return;
        }
        if (!event.has(OlderReasons.OWN_WORDS)) {
            String text = event.path("text").asText();
            // Warnings about inputs precede the first cluster.
            String own = event.path("kind").asText().equals("input") ? text : OlderReasons.ownWords(text);
            event.put(OlderReasons.OWN_WORDS, own);
            OlderSystems.resources(own)
                    .forEach(one -> event.withArray("resources").add(RunFormat.MAPPER.<JsonNode>valueToTree(one)));
        }
        event.putIfAbsent("resources", event.arrayNode());
    }

    private static void trialCause(ObjectNode trial) {
        if (!trial.has(CAUSE)) {
            OlderReasons.retire(trial);
            trial.set(CAUSE, RunFormat.MAPPER
                    .valueToTree(OlderReasons.ofTrial(trial.path("valid").asBoolean(), trial.path("reason").asText())));
        }
    }

    private static void skipCause(JsonNode skipped) {
        if (skipped instanceof ObjectNode older && !older.has(CAUSE)) {
            older.set(CAUSE, RunFormat.MAPPER.valueToTree(OlderReasons.ofSkipped(older.path("why").asText())));
        }
    }

    /** Leaves the links to {@link #links}, which also looks at the systems. */
    private static JsonNode backend(JsonNode header) {
        BackendDescription backend = OlderBackends.describe(header.path("backend").asText(), facts(header));
        return RunFormat.MAPPER.<ObjectNode>valueToTree(backend).without(LINKS);
    }

    private static Map<String, String> facts(JsonNode run) {
        Map<String, String> facts = new HashMap<>();
        JsonNode recorded = run.path("backend_facts");
        recorded.fieldNames().forEachRemaining(key -> facts.put(key, recorded.path(key).asText()));
        return facts;
    }

    /** A topology's roles, packet effects and exposure are written only where it has some. */
    private static void optionalLists(JsonNode world) {
        for (String key : List.of("non_voters", "witnesses", "packets", "disturbances", "failures", "observed",
                "support_links")) {
            if (world instanceof ObjectNode older && !older.has(key)) {
                older.putArray(key);
            }
        }
    }

    /** Packet loss is written only where there is some. */
    private static void noLoss(JsonNode parent, String... keys) {
        for (String key : keys) {
            if (parent instanceof ObjectNode older && !older.has(key)) {
                older.put(key, 0.0);
            }
        }
    }

    private static void system(JsonNode system) {
        timeouts(system.path("shipped"));
        if (system instanceof ObjectNode older && !older.has(ALONE)) {
            older.put(ALONE, false);
        }
        if (system instanceof ObjectNode older && !older.has(TIMER)) {
            older.put(TIMER, "reset");
        }
        if (system instanceof ObjectNode older && !older.has(SETTINGS)) {
            older.putObject(SETTINGS);
        }
        if (system instanceof ObjectNode older && !older.has(LEADERLESS)) {
            older.put(LEADERLESS, false);
        }
        if (system instanceof ObjectNode older) {
            older.putIfAbsent("descriptor", older.textNode(""));
            older.putIfAbsent("sysctls", older.objectNode());
            older.putIfAbsent("trial_settings", older.objectNode());
            older.putIfAbsent("product_settings", older.objectNode());
            older.putIfAbsent("kernel", older.objectNode());
            older.putIfAbsent("cures", older.nullNode());
            older.putIfAbsent("services", older.arrayNode());
            older.putIfAbsent("companions", older.arrayNode());
            older.putIfAbsent("roles", older.arrayNode());
            OlderSystems.addDataStores(older);
            OlderSystems.addVoters(older);
            OlderSystems.addCompanionVersions(older);
            older.putIfAbsent("link_faults", older.booleanNode(false));
            older.putIfAbsent("follower_links", older.booleanNode(false));
            older.putIfAbsent("disabled", older.arrayNode());
            older.putIfAbsent("fill", older.nullNode());
            older.putIfAbsent("routing", older.nullNode());
            older.putIfAbsent("clients", older.nullNode());
            older.putIfAbsent("category", older.textNode(OlderSystems.category(older.path("name").asText())));
            older.putIfAbsent("images",
                    RunFormat.MAPPER.valueToTree(OlderSystems.images(older.path("image").asText())));
        }
    }

    /** Before cells had {@code timers_of}, only the title told an imitation from a product with the same name. */
    private static Map<String, String> imitatedProducts(JsonNode systems) {
        Map<String, String> products = new HashMap<>();
        for (JsonNode system : systems) {
            String title = system.path("title").asText();
            if (title.startsWith(IMITATION_TITLE)) {
                products.put(system.path("name").asText(), title.substring(IMITATION_TITLE.length()));
            }
        }
        return products;
    }

    private static void cell(JsonNode cell, Map<String, String> imitated) {
        if (cell instanceof ObjectNode older) {
            older.putIfAbsent(SYSTEM, older.textNode(Cell.OWN));
            older.putIfAbsent("timers_of", older.textNode(imitated.getOrDefault(older.path(SYSTEM).asText(), "")));
        }
        timeouts(cell.path("timeouts"));
    }

    /** Written only where it is so. */
    private static void timeouts(JsonNode timeouts) {
        if (timeouts instanceof ObjectNode fixed) {
            fixed.putIfAbsent(ADAPTIVE, fixed.booleanNode(false));
            fixed.putIfAbsent("terms", fixed.textNode(""));
        }
    }
}
