package dev.longhaul.results.record;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Infers what older runs did not record about a system. New systems need no entry. */
final class OlderSystems {
    private static final Pattern IMAGE = Pattern.compile("([^\\s,]+)(?: \\(([^,)]*)([^)]*)\\))?");
    private static final String SUBSTITUTE = ", a substitute for the official image";
    /** The first runs did not mark the substitutes with these names. What a run builds has a hash as its tag. */
    private static final Pattern UNMARKED = Pattern.compile("longhaul/(openbao|vault|consul|etcd|valkey|postgres"
            + "|patroni|haproxy|galera|zookeeper|nats|cassandra|mongodb|kubernetes):(?!\\p{XDigit}{12}$).+");

    private OlderSystems() {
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
