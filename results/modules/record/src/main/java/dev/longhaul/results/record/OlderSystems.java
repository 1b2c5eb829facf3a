package dev.longhaul.results.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.record.RunEvent.Resource;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Infers what older runs did not record about a system. New systems need no entry. */
final class OlderSystems {
    private static final Pattern IMAGE = Pattern.compile("([^\\s,]+)(?: \\(([^,)]*)([^)]*)\\))?");
    private static final String SUBSTITUTE = ", a substitute for the official image";
    /** The first runs did not mark the substitutes with these names. What a run builds has a hash as its tag. */
    private static final Pattern UNMARKED = Pattern.compile("longhaul/(openbao|vault|consul|etcd|valkey|postgres"
            + "|patroni|haproxy|galera|zookeeper|nats|cassandra|mongodb|kubernetes):(?!\\p{XDigit}{12}$).+");

    private static final Pattern SERVICE = Pattern.compile("Clients connect to the Service ([\\w-]+)");
    private static final Pattern PUBLISHES = Pattern
            .compile("The Service ([\\w-]+)(:\\S+)? sets publishNotReadyAddresses");
    private static final Pattern ENDPOINTS = Pattern.compile("Service (\\S+) (?:leads to (.*)|has no endpoint)");
    private static final Pattern POD = Pattern.compile("Pod (\\S+) is (ready|not ready|terminating) on (\\S+)");
    private static final Pattern PLACED = Pattern.compile("(\\S+) on (\\S+) \\(");

    private OlderSystems() {
    }

    /** Returns the Kubernetes resources that a note describes. */
    static List<Resource> resources(String note) {
        if (note.startsWith("Pods before the first fault")) {
            return PLACED.matcher(note).results()
                    .<Resource>map(pod -> new Resource.Pod(pod.group(1), pod.group(2), true)).toList();
        }
        Matcher match = POD.matcher(note);
        if (match.lookingAt()) {
            return List.of(new Resource.Pod(match.group(1), match.group(3), match.group(2).equals("ready")));
        }
        if (match.usePattern(SERVICE).lookingAt()) {
            return List.of(new Resource.Service(match.group(1), false));
        }
        if (match.usePattern(PUBLISHES).lookingAt()) {
            return List.of(new Resource.Service(match.group(1), true));
        }
        if (match.usePattern(ENDPOINTS).lookingAt()) {
            List<String> pods = match.group(2) == null ? List.of() : List.of(match.group(2).split(", "));
            return List.of(new Resource.Endpoints(match.group(1), pods));
        }
        return List.of();
    }

    /** Returns the images that a {@link SystemRecord#image()} lists. */
    static List<ImageRecord> images(String text) {
        return IMAGE.matcher(text).results().map(OlderSystems::image).toList();
    }

    private static ImageRecord image(MatchResult entry) {
        String name = entry.group(1);
        String id = entry.group(2) == null ? "" : entry.group(2);
        return new ImageRecord(name, id, SUBSTITUTE.equals(entry.group(3)) || UNMARKED.matcher(name).matches());
    }

    /** Of the systems with supporting processes, only the shipped OpenBao on Patroni is known by its parts. */
    static void addDataStores(ObjectNode system) {
        Set<String> companions = Set.copyOf(system.path("companions").findValuesAsText("name"));
        String images = system.path("image").asText();
        boolean onPatroni = companions.equals(Set.of("etcd", "patroni", "haproxy")) && images.contains("/openbao:")
                && images.contains("longhaul/patroni:");
        for (JsonNode role : system.path("roles")) {
            if (role instanceof ObjectNode older && !older.has("stores_data")) {
                older.put("stores_data", onPatroni && older.at("/members/0").asText().equals("patroni"));
            }
        }
    }

    static void addCompanionVersions(ObjectNode system) {
        for (JsonNode companion : system.path("companions")) {
            if (companion instanceof ObjectNode older && !older.has("version")) {
                older.put("version", "");
            }
        }
    }

    static void addVoters(ObjectNode system) {
        for (JsonNode role : system.path("roles")) {
            if (role instanceof ObjectNode older && !older.has("votes")) {
                older.put("votes", votes(older.at("/members/0").asText()));
            }
        }
    }

    /** Returns whether a supporting process or a Compose service is a voter, as far as its name tells. */
    static boolean votes(String process) {
        return process.matches("etcd[-_]?\\d*");
    }

    /** Returns the category for a name, which may end in sysctls or a fill; empty if no such system shipped. */
    static String category(String system) {
        return switch (system.replaceFirst("\\+\\w+=.*", "")) {
            case "cassandra" -> "wide-column database";
            case "consul", "etcd", "longhaul", "longhaul-paxos", "nats", "node-java", "node-python",
                    "zookeeper" ->
                "key-value store";
            case "valkey", "valkey-sentinel" -> "in-memory data store";
            case "far-copy", "one-database", "openbao", "openbao-far-copy", "openbao-forwarding", "openbao-haproxy",
                    "openbao-patroni", "openbao-patroni-strict", "openbao-patroni-synchronous", "openbao-postgres",
                    "openbao-replica", "openbao-snapshots", "openbao-standby-reads", "openbao-two-hosts",
                    "patroni-database", "replica", "snapshots", "stretched", "stretched-tuned", "strict-database",
                    "synchronous-database", "vault", "witness" ->
                "secrets manager";
            case "galera", "patroni", "patroni-haproxy", "patroni-strict", "patroni-synchronous", "patroni-two-sites",
                    "postgres-standby" ->
                "SQL database";
            default -> system.startsWith("timers-of-") ? SystemRecord.BUILT_IN_CATEGORY : "";
        };
    }
}
