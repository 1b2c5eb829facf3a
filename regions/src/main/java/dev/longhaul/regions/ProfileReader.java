package dev.longhaul.regions;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads a region profile; see {@code docs/guides/define-a-topology.md} for the format. */
final class ProfileReader {

    static final List<String> KEYS = List.of("title", "nodes", ProcessSites.KEY, NodeRoles.NON_VOTERS,
            NodeRoles.WITNESSES, "clients", "matrix", "roundTrips", "oneWay",
            "local", "jitter", "drift", "episodes", LossReader.KEY, PacketsReader.KEY, ExposureReader.DISTURBANCES,
            ExposureReader.FAILURES, ExposureReader.OBSERVED, Recordings.KEY, Recordings.UNRECORDED, "source");
    private static final long SECOND = 1_000_000_000L;
    private static final long HOUR = 3600 * SECOND;
    private static final String OFF = "off: not in the profile";

    private final ProfileFiles.Found profile;
    private final Fields fields;
    private final Map<String, String> sources = new LinkedHashMap<>();

    private ProfileReader(ProfileFiles.Found profile, String path, Yaml document) {
        this.profile = profile;
        this.fields = Fields.inAnySpelling(profile.label(), path, document, KEYS);
    }

    static World read(ProfileFiles.Found profile) {
        return read(profile, "", Yaml.parse(profile.label(), profile.text()));
    }

    /** @param path the key under which the document stands in its file */
    static World read(ProfileFiles.Found profile, String path, Yaml document) {
        ProfileReader reader = new ProfileReader(profile, path, document);
        World world = PacketsReader.apply(reader.fields, LossReader.apply(reader.fields, reader.world()));
        return ExposureReader.apply(profile, reader.fields, world);
    }

    private World world() {
        String title = fields.text("title");
        ProcessSites sites = ProcessSites.read(fields);
        if (!sites.has(ProcessSites.NODES)) {
            // This throws, and lists the keys that the file has.
            fields.value(ProcessSites.NODES);
        }
        List<String> nodes = sites.sites(ProcessSites.NODES);
        List<NodeRole> roles = NodeRoles.read(fields, nodes, sites.roles(ProcessSites.NODES));
        List<String> clients = fields.has("clients")
                ? fields.texts("clients", 0, World.MOST_SITES)
                : NodeRoles.defaultClients(nodes, roles);
        Recordings recordings = new Recordings(profile, fields, nodes, clients);
        RoundTrips roundTrips = new RoundTrips(profile, fields, nodes, clients, sources, recordings);
        Map<RegionPair, Long> oneWay = roundTrips.oneWay();
        Estimates measured = roundTrips.estimates();
        double jitter = measured.hasLogs() && !fields.has("jitter") ? measured.jitter() : jitter();
        Drift drift = drift();
        Episodes episodes = measured.hasLogs() && !fields.has("episodes") ? measured.episodes() : episodes();
        Map<RegionPair, Double> loss = measured.loss();
        Exposure exposure = recordings.exposure(measured.exposure());
        roundTrips.report();
        World world = new World(profile.name(), title, nodes, clients, oneWay, jitter, drift, episodes, sources, roles,
                loss, Map.of(), exposure, roundTrips.spare(), sites.without(ProcessSites.NODES));
        checkProcesses(world);
        return world;
    }

    private void checkProcesses(World world) {
        List<String> usable = new SpareSites(world).usable();
        for (String kind : world.processes().kinds().keySet()) {
            for (String site : world.processes().sites(kind)) {
                if (!usable.contains(site)) {
                    throw fields.fields(ProcessSites.KEY).errorAt(kind, site, "'" + site + "' is none of the sites "
                            + String.join(", ", usable) + ". To add it, give its RTT to each node's site under"
                            + " 'roundTrips'.");
                }
            }
        }
    }

    private double jitter() {
        if (!fields.has("jitter")) {
            sources.put("jitter", OFF);
            return 0;
        }
        Fields jitter = fields.fields("jitter", "share", "source");
        sources.put("jitter", jitter.text("source"));
        return jitter.number("share", 0, 1);
    }

    private Drift drift() {
        if (!fields.has("drift")) {
            sources.put("drift", OFF);
            return Drift.NONE;
        }
        Fields drift = fields.fields("drift", "spread", "step", "memory", "source");
        sources.put("drift", drift.text("source"));
        long step = drift.duration("step", Drift.LEAST_STEP, HOUR);
        return new Drift(drift.number("spread", 0, 1), step, drift.duration("memory", step, 8760 * HOUR));
    }

    private Episodes episodes() {
        if (!fields.has("episodes")) {
            sources.put("episodes", OFF);
            return Episodes.NONE;
        }
        Fields episodes = fields.fields("episodes", "perHour", "duration", "factor", "added", "source");
        sources.put("episodes", episodes.text("source"));
        if (episodes.has("added")) {
            return addedDelays(episodes);
        }
        List<Double> factor = new ArrayList<>(episodes.numbers("factor", 2, 1, 100));
        if (factor.get(0) > factor.get(1)) {
            throw episodes.error("factor",
                    "put the smaller factor first: [" + factor.get(1) + ", " + factor.get(0) + "]");
        }
        return new Episodes(episodes.number("perHour", 0, 3600), episodes.duration("duration", SECOND, 24 * HOUR),
                factor.get(0), factor.get(1));
    }

    private static Episodes addedDelays(Fields episodes) {
        if (episodes.has("factor")) {
            throw episodes.error("added", "a spike either adds a delay or multiplies it. Remove 'added' or 'factor'.");
        }
        List<Long> added = episodes.span("added", SECOND / 1000, 60 * SECOND);
        return new Episodes(episodes.number("perHour", 0, 3600), episodes.duration("duration", SECOND, 24 * HOUR), 1, 1,
                added.get(0), added.get(1));
    }
}
