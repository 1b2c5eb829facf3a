package dev.longhaul.results.record;

/** The categories of the systems and deployments that shipped before runs recorded one. New systems need no entry. */
final class OlderCategories {
    private OlderCategories() {
    }

    /** Returns the category for a name, which may end in sysctls or a fill; empty if no such system shipped. */
    static String of(String system) {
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
