package dev.longhaul.results.page.run;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The usual jobs of processes, so that the like parts of different candidates share a row of the failure grid. */
enum ProcessRole {
    SERVER("Server", "node", "server", "openbao", "bao", "vault", "barbican"),
    DATABASE("Database", "database", "db", "postgres", "postgresql", "pg", "patroni", "mysql", "mariadb", "galera",
            "mongo", "mongodb", "valkey", "redis"),
    DCS("DCS", "dcs", "etcd", "consul", "zookeeper", "sentinel"),
    PROXY("Proxy", "proxy", "haproxy", "pgbouncer", "pgpool", "nginx", "envoy", "traefik", "lb");

    final String label;
    private final Set<String> names;

    ProcessRole(String label, String... names) {
        this.label = label;
        this.names = Set.of(names);
    }

    /**
     * Returns the role that a process's name shows, if it shows one.
     *
     * @param all the names of the candidate's processes
     */
    static Optional<ProcessRole> of(String name, Collection<String> all) {
        Optional<ProcessRole> role = byName(name);
        // Without a database to coordinate, etcd or Consul is the product or its storage.
        boolean hasDatabase = all.stream().map(ProcessRole::byName).anyMatch(Optional.of(DATABASE)::equals);
        if (role.equals(Optional.of(DCS)) && !hasDatabase) {
            return Optional.empty();
        }
        return role;
    }

    /** The last word tells: "vault-db" is a database, and "vault-agent" no server. */
    private static Optional<ProcessRole> byName(String name) {
        List<String> words = List.of(stem(name).toLowerCase(Locale.ROOT).split("[-_./]", -1));
        return Stream.of(values()).filter(role -> role.names.contains(words.getLast())).findFirst();
    }

    /** Returns "etcd" for "etcd1" and "etcd-2". */
    static String stem(String name) {
        return name.replaceFirst("(?<=[a-zA-Z])[-_]?\\d+$", "");
    }
}
