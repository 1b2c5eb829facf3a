package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.regions.ProcessSites;
import dev.longhaul.regions.World;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys {@code sites} and {@code version} of a deployment or a candidate, which both name kinds of process. */
final class ProcessChoices {
    static final String VERSION = "version";

    /** A tag such as {@code latest} would mean another release in the next run. */
    private static final Pattern RELEASE = Pattern.compile("[vV]?(\\d[\\w.-]{0,63})");
    private static final List<String> DATABASES = List.of("patroni", "postgres");
    private static final Map<String, List<String>> HOSTS = Map.of("postgresql", DATABASES, "postgres", DATABASES,
            "database", DATABASES, "dcs", List.of("etcd"));

    private ProcessChoices() {
    }

    /** Returns the sites that the keys give, under the descriptor's names. */
    static ProcessSites sites(Fields keys, SystemDescriptor system) {
        for (String key : List.of(ProcessSites.KEY, ProcessSites.NODES)) {
            if (keys.has(key) && system.packaging().placesNodes()) {
                throw keys.error(key, "the key 'regions' in " + system.file() + " places the services. Remove '" + key
                        + "'.");
            }
        }
        ProcessSites written = ProcessSites.read(keys);
        ProcessSites sites = ProcessSites.NONE;
        for (String word : written.kinds().keySet()) {
            String kind = kind(system, word).or(() -> host(system, word))
                    .orElseThrow(() -> keys.fields(ProcessSites.KEY).error(word, unknown(system, word)));
            if (sites.has(kind)) {
                throw keys.error(ProcessSites.KEY, "'" + kind + "' is placed twice. Keep one of the two lists.");
            }
            sites = sites.with(kind, written.members(word));
        }
        return sites;
    }

    /** Returns the system with the images of the versions that the keys give. */
    static DescribedSystem withVersions(Fields keys, DescribedSystem system) {
        if (!keys.has(VERSION)) {
            return system;
        }
        if (system.descriptor().packaging().placesNodes()) {
            throw keys.error(VERSION, "a Compose project or a chart sets its own images. Change them with the key"
                    + " 'images' in " + system.descriptor().file() + ".");
        }
        if (!(keys.value(VERSION) instanceof Yaml.Mapping)) {
            return withVersion(keys, VERSION, system, system.descriptor().nodes().name());
        }
        Fields versions = keys.fields(VERSION);
        DescribedSystem changed = system;
        for (String word : versions.keys()) {
            String kind = kind(system.descriptor(), word)
                    .orElseThrow(() -> versions.error(word, unknown(system.descriptor(), word)));
            changed = withVersion(versions, word, changed, kind);
        }
        return changed;
    }

    private static DescribedSystem withVersion(Fields fields, String key, DescribedSystem system, String kind) {
        SystemDescriptor descriptor = system.descriptor();
        boolean ofNodes = kind.equals(descriptor.nodes().name());
        String shipped = ofNodes ? descriptor.version() : descriptor.kind(kind).version();
        String text = fields.text(key);
        if (text.equals(shipped)) {
            return system;
        }
        if (descriptor.kind(kind).version().isEmpty()) {
            throw fields.error(key, "the images of '" + kind + "' have no version in their tags. Name the image under"
                    + " 'images' in a descriptor instead.");
        }
        Matcher release = RELEASE.matcher(text);
        if (!release.matches()) {
            throw fields.error(key, "'" + text + "' is not a version. Write the number of one release, such as "
                    + shipped + ".");
        }
        return release.group(1).equals(shipped) ? system : system.withVersion(kind, release.group(1));
    }

    /** Refuses a misspelled process in the {@code sites} of a topology, and reports one that no system has. */
    static void checkTopologies(List<SystemChoice> systems, List<World> topologies) {
        List<String> known = systems.stream().filter(system -> !system.packaging().placesNodes())
                .flatMap(system -> system.described().stream()).flatMap(system -> kinds(system.descriptor()).stream())
                .distinct().toList();
        for (World topology : topologies) {
            for (String kind : topology.processes().kinds().keySet()) {
                if (known.contains(kind)) {
                    continue;
                }
                String text = "'sites' in topology " + topology.name() + " places '" + kind + "', which no system of"
                        + " this run has";
                String hint = Nearest.hint(kind, known);
                if (!hint.isEmpty()) {
                    throw new BadChoice(Settings.REGIONS.name(), topology.name(), text + hint);
                }
                Differences.report(text + ".");
            }
        }
    }

    private static Optional<String> kind(SystemDescriptor system, String word) {
        if (word.equalsIgnoreCase(ProcessSites.NODES)) {
            return Optional.of(system.nodes().name());
        }
        return kinds(system).stream().filter(word::equalsIgnoreCase).findFirst();
    }

    /** Returns the kind of process that runs a part with another name, as Patroni runs PostgreSQL. */
    private static Optional<String> host(SystemDescriptor system, String word) {
        return HOSTS.getOrDefault(word.toLowerCase(Locale.ROOT), List.of()).stream().filter(kinds(system)::contains)
                .findFirst();
    }

    private static List<String> kinds(SystemDescriptor system) {
        return system.processes().stream().map(ProcessKind::name).toList();
    }

    private static String unknown(SystemDescriptor system, String word) {
        return "this system has no such process" + Nearest.hint(word, kinds(system)) + " (its processes: "
                + String.join(", ", kinds(system)) + ")" + (LoadBalancers.isOne(word) ? ". " + LoadBalancers.FIX : "");
    }
}
