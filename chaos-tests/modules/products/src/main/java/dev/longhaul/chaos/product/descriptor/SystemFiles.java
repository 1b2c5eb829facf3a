package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.Aliases;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Where descriptors are found: packed on the class path, in a checkout, or at a path of the reader's own. */
public final class SystemFiles {
    /** Longhaul's own node, which needs no descriptor. */
    public static final String OWN = "longhaul";
    static final ProjectFiles FILES = new ProjectFiles("systems", List.of("consul", "etcd", "etcd-leader", "etcd-tls",
            "galera", "longhaul-paxos", "openbao",
            "openbao-far-copy", "openbao-patroni", "openbao-patroni-strict", "openbao-patroni-synchronous",
            "openbao-patroni-tuned", "openbao-postgres", "openbao-replica",
            "openbao-forwarding",
            "openbao-snapshots", "openbao-standby-reads", "openbao-tls", "patroni", "patroni-strict",
            "patroni-synchronous",
            "postgres-standby",
            "vault", "vault-patroni", "vault-tls"));
    /** Products that are asked through a client program, which lies beside the descriptor. */
    static final ProjectFiles WITH_CLIENTS = new ProjectFiles("clients",
            List.of("cassandra", "nats", "valkey", "zookeeper"));

    /** Variants that only a shipped scenario operates correctly, so {@link #names()} leaves them out. */
    public static final ProjectFiles OF_SCENARIOS = new ProjectFiles("scenarios/systems", List.of("openbao-audit",
            "openbao-audit-two", "openbao-cleanup", "openbao-shamir", "openbao-transit", "openbao-transit-regional",
            "vault-cleanup"));

    private SystemFiles() {
    }

    /** Names of the descriptors that need no path. */
    public static List<String> names() {
        return Stream.concat(FILES.names().stream(), WITH_CLIENTS.packed().stream()).distinct().toList();
    }

    /**
     * Reads a descriptor.
     *
     * @param nameOrPath one of {@link #names()}, or the path of a YAML file as seen from where the command was called
     * @throws ProfileException if there is none, or it is wrong: with file, line, column and what would be right
     */
    public static SystemDescriptor load(String nameOrPath) {
        if (UserPaths.isPath(nameOrPath)) {
            Path file = ProfileException.told(() -> UserPaths.find(nameOrPath));
            if (!Files.exists(file)) {
                throw new ProfileException(nameOrPath + ": no such file in " + Path.of("").toAbsolutePath()
                        + " (built-in systems: " + String.join(", ", names()) + ")");
            }
            ConfigurationFile.refuse(file);
            Yaml document = Yaml.read(file);
            if (ComposeFile.is(document)) {
                return ComposeReader.read(nameOrPath, file, document);
            }
            SystemDescriptor system = read(nameOrPath, ProjectFiles.stem(file), document)
                    .in(file.toAbsolutePath().getParent());
            // Longhaul's tests have run the shipped descriptor, and not a user's variant of it.
            return LikeDescriptor.is(document) && !((Yaml.Mapping) document).fields().containsKey("tried")
                    ? system.untried()
                    : system;
        }
        if (nameOrPath.contains(".")) {
            ConfigurationFile.refuse(ProfileException.told(() -> UserPaths.find(nameOrPath)));
        }
        String name = Aliases.WORDS.resolve(nameOrPath, names());
        // A descriptor that a user has added to 'systems' keeps its name.
        ProjectFiles files = FILES.names().contains(name) ? FILES : packing(name);
        Path checkout = Path.of(files.file(name)).toAbsolutePath();
        return files.document(name).map(document -> read(files.file(name), name, document))
                .map(system -> Files.exists(checkout) ? system.in(checkout.getParent()) : system)
                .orElseThrow(() -> new ProfileException("unknown system '" + nameOrPath + "'"
                        + Nearest.hint(nameOrPath, names()) + " (valid systems: " + OWN + ", "
                        + String.join(", ", names()) + ", or the path of a YAML descriptor)"));
    }

    static ProjectFiles packing(String name) {
        return Stream.of(WITH_CLIENTS, OF_SCENARIOS).filter(files -> files.packed().contains(name)).findFirst()
                .orElse(FILES);
    }

    private static SystemDescriptor read(String file, String name, Yaml document) {
        return LikeDescriptor.is(document)
                ? LikeDescriptor.read(file, name, document)
                : SystemReader.read(file, name, document);
    }
}
