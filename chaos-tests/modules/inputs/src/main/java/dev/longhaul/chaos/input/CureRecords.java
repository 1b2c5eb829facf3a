package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.tuning.StatedSetting;
import dev.longhaul.regions.ProcessSites;
import dev.longhaul.regions.SpareSites;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.StudyYaml;
import dev.longhaul.results.page.text.StudyLines;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.cure.CureRecord;
import dev.longhaul.results.record.cure.SettingCure;
import dev.longhaul.results.record.cure.StudyEntry;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects what a run stores so that its report can name a cure. */
public final class CureRecords {
    private static final String TIMEOUTS = "timeouts";

    private CureRecords() {
    }

    /** Returns nothing for the built-in node, a Compose project or a chart, which take no settings or sites. */
    public static Optional<CureRecord> of(RunConfig run, SystemChoice system) {
        if (system.running().isEmpty() || system.packaging().placesNodes()) {
            return Optional.empty();
        }
        Map<String, List<SettingCure>> settings = new TreeMap<>();
        system.timeouts().forEach(timeouts -> settings.put(timeouts.label(), settings(system, timeouts, run.worlds())));
        settings.values().removeIf(List::isEmpty);
        CureRecord cures = new CureRecord(settings, run.values().advised.getOrDefault(system.name(), Map.of()),
                Optional.ofNullable(run.values().entries.get(system.name())));
        return cures.equals(CureRecord.NONE) ? Optional.empty() : Optional.of(cures);
    }

    /** A cure must suit every topology of the run, so the longest RTT and the fewest instances count. */
    private static List<SettingCure> settings(SystemChoice system, Timeouts timeouts, List<World> topologies) {
        SystemDescriptor product = system.running().orElseThrow().descriptor();
        List<World> placed = topologies.stream().map(system::place).toList();
        long rtt = Stream.concat(topologies.stream(), placed.stream())
                .flatMap(world -> world.nodeLinks().stream().map(world::roundTrip)).max(Long::compare).orElse(0L);
        String nodes = product.nodes().name();
        return product.settings().cures(nodes, NodeTiming.values(product, timeouts), rtt, process -> {
            String kind = process.equals(nodes) ? ServiceInstance.NODE : process;
            return placed.stream()
                    .mapToLong(world -> system.instances(world).stream().filter(one -> one.kind().equals(kind)).count())
                    .min().orElse(0);
        });
    }

    /** Returns a candidate's keys in the one form into which any cure can be written. */
    static StudyEntry entry(Candidate candidate, World topology) {
        SystemDescriptor product = candidate.system().described().orElseThrow().descriptor();
        Fields written = candidate.keys();
        Map<String, String> keys = new LinkedHashMap<>();
        written.keys().forEach(key -> keys.put(key, yaml(written.value(key))));
        keys.keySet().removeAll(List.of(StatedSetting.KEY, ProcessSites.KEY, ProcessSites.NODES));

        Map<String, String> settings = new LinkedHashMap<>();
        // A timing setting must not stand under both keys.
        Map<String, Long> timing = NodeTiming.values(product, candidate.system().timeouts().getFirst());
        if (!timing.isEmpty() && keys.remove(TIMEOUTS) != null) {
            timing.forEach((name, value) -> settings.put(name, value.toString()));
        }
        if (written.has(StatedSetting.KEY) && written.value(StatedSetting.KEY) instanceof Yaml.Mapping own) {
            own.fields().forEach((key, value) -> settings.put(NodeTiming.name(product, key).orElse(key), yaml(value)));
        }

        String nodes = product.nodes().name();
        Map<String, List<String>> sites = new LinkedHashMap<>();
        ProcessSites.read(written).kinds().forEach((kind, members) -> sites
                .put(kind.equals(ProcessSites.NODES) ? nodes : kind, members.stream().map(CureRecords::text).toList()));
        return new StudyEntry(product.title(), keys, settings, sites, nodes, new SpareSites(topology).usable());
    }

    private static String text(ProcessSites.Member member) {
        return member.site() + switch (member.role()) {
            case VOTER -> "";
            case NON_VOTER -> " (non-voter)";
            case WITNESS -> " (witness)";
        };
    }

    private static String yaml(Yaml value) {
        return switch (value) {
            case Yaml.Scalar scalar -> StudyYaml.scalar(scalar.text());
            case Yaml.Sequence list -> StudyLines.sequence(list.items(), CureRecords::yaml);
            case Yaml.Mapping mapping -> StudyLines.mapping(mapping.fields(), CureRecords::yaml);
        };
    }
}
