package dev.longhaul.regions;

import dev.longhaul.text.Nearest;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.WordList;
import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds a topology from a list of cloud regions, such as {@code aws:eu-central-1,gcp:europe-west4}. */
public final class CloudSites {
    /** The built-in topology that supplies what the matrices lack: the RTT within a site, jitter, drift and spikes. */
    private static final String MODEL = "us-eu-ap";
    /** The two directions of a pair disagree if one exceeds the other by this factor and by a millisecond. */
    private static final double DISAGREEMENT = 1.25;
    private static final String OWN_FILE = "write a topology file with your own RTTs under 'roundTrips'"
            + " (see docs/guides/define-a-topology.md).";

    private CloudSites() {
    }

    /** Whether a text that selects a topology is a list of sites, and not a name or a path. */
    public static boolean isList(String text) {
        return text.contains(":") && WordList.list(text).stream().noneMatch(UserPaths::isPath);
    }

    /**
     * The topology with one node for each entry of a list, and one client at each site.
     *
     * @throws ProfileException if a site is unknown, or no built-in matrix has the RTT of a pair
     */
    public static World topology(String list) {
        List<String> entries = WordList.list(list);
        if (entries.size() > World.MOST_SITES) {
            throw new ProfileException("too many sites. List at most " + World.MOST_SITES + ", one for each node.");
        }
        List<String> nodes = entries.stream().map(CloudSites::site).toList();
        List<String> sites = nodes.stream().distinct().toList();
        World model = World.load(MODEL);
        Map<RegionPair, Long> oneWay = new LinkedHashMap<>();
        Map<String, String> sources = new LinkedHashMap<>();
        for (RegionPair pair : World.pairs(nodes, sites)) {
            oneWay.put(pair, pair.from().equals(pair.to())
                    ? model.delay(LinkId.client(0, 0))
                    : between(pair.from(), pair.to(), sources));
        }
        noteDisagreements(sites, sources);
        sources.put("local", "assumed: each node and client of a site is in its own zone. The RTT between two zones of"
                + " AWS us-east-1 in June 2019 (aws_interaz_2019-06.csv) is used for every site.");
        for (String key : List.of("jitter", "drift", "episodes")) {
            sources.put(key, model.sources().get(key));
        }
        return new World(name(nodes), title(nodes, sites), nodes, sites, oneWay, model.jitterShare(), model.drift(),
                model.episodes(), sources);
    }

    /** Whether a topology came unchanged from a list of sites, so that Longhaul supplied all its figures. */
    public static boolean supplied(World world) {
        return world.name().equals(name(world.nodes())) && world.equals(topology(String.join(",", world.nodes())));
    }

    /** Every site that has RTT data, by cloud. */
    public static Map<String, List<String>> byCloud() {
        return known().stream().collect(Collectors.groupingBy(CloudSites::cloud, TreeMap::new, Collectors.toList()));
    }

    /** Whether a site has RTTs to other clouds, and not only to the regions of its own cloud. */
    public static boolean reachesOtherClouds(String site) {
        return CloudRtts.MULTICLOUD.has(site);
    }

    private static List<String> known() {
        return CloudRtts.ALL.stream().flatMap(rtts -> rtts.sites().stream()).distinct().sorted().toList();
    }

    private static String cloud(String site) {
        return site.substring(0, site.indexOf(':'));
    }

    /** The known site that an entry names. Case, spaces and punctuation do not matter. */
    private static String site(String entry) {
        if (entry.isEmpty()) {
            throw new ProfileException("the list of sites has an empty entry. Write each site as CLOUD:REGION, such as"
                    + " aws:eu-central-1, with one comma between two sites.");
        }
        String wanted = letters(entry);
        List<String> known = known();
        return known.stream().filter(site -> letters(site).equals(wanted)).findFirst()
                .orElseThrow(() -> unknown(entry, known));
    }

    private static ProfileException unknown(String entry, List<String> known) {
        String region = entry.substring(entry.indexOf(':') + 1).strip();
        String sameRegion = known.stream().filter(site -> site.equalsIgnoreCase(cloud(site) + ":" + region))
                .collect(Collectors.joining("' or '"));
        String hint = sameRegion.isEmpty() ? Nearest.hint(entry, known) : "; did you mean '" + sameRegion + "'?";
        return new ProfileException("unknown site '" + entry + "'" + (hint.isEmpty() ? "." : hint)
                + " 'longhaul topologies --sites' lists the sites that have RTT data, as CLOUD:REGION. For any other"
                + " site, " + OWN_FILE);
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[\\s:_-]", "");
    }

    /** The one-way delay in nanoseconds. Adds the matrix that has it to the sources. */
    private static long between(String from, String to, Map<String, String> sources) {
        CloudRtts rtts = CloudRtts.newest(from, to).orElseThrow(() -> missing(from, to));
        sources.put(rtts.label(), rtts.source());
        return Math.round(rtts.roundTrip(from, to).orElseThrow() / 2 * 1e6);
    }

    private static ProfileException missing(String a, String b) {
        String limited = reachesOtherClouds(a) ? b : a;
        return new ProfileException("no RTT between " + a + " and " + b + " in the built-in data, "
                + (reachesOtherClouds(limited)
                        ? "because neither site took measurements for the multi-cloud matrix"
                        : "which covers " + limited + " only within its own cloud")
                + ". Choose another site, or " + OWN_FILE);
    }

    /** A mean would hide that the data contradicts itself, so the sources name the worst such pair. */
    private static void noteDisagreements(List<String> sites, Map<String, String> sources) {
        TreeMap<Double, List<String>> byFactor = new TreeMap<>();
        for (int first = 0; first < sites.size(); first++) {
            String a = sites.get(first);
            for (String b : sites.subList(first + 1, sites.size())) {
                CloudRtts rtts = CloudRtts.newest(a, b).orElseThrow();
                OptionalDouble there = rtts.measured(a, b);
                OptionalDouble back = rtts.measured(b, a);
                double low = Math.min(there.orElse(Double.NaN), back.orElse(Double.NaN));
                double high = Math.max(there.orElse(Double.NaN), back.orElse(Double.NaN));
                if (high > low * DISAGREEMENT && high > low + 1) {
                    byFactor.computeIfAbsent(high / low, factor -> new ArrayList<>()).add(String.format(Locale.ROOT,
                            "%s measured %.1f ms to %s, which measured %.1f ms back", a, there.getAsDouble(), b,
                            back.getAsDouble()));
                }
            }
        }
        int pairs = byFactor.values().stream().mapToInt(List::size).sum();
        if (pairs > 0) {
            sources.put("uncertain RTT", byFactor.lastEntry().getValue().get(0) + ". Longhaul uses the mean."
                    + (pairs > 1 ? " Pairs whose directions differ by more than 25%: " + pairs + "." : ""));
        }
    }

    /** The name goes into table rows and file names, so a hash stands for the list. */
    private static String name(List<String> nodes) {
        return String.format(Locale.ROOT, "sites-%04x", Math.floorMod(String.join(",", nodes).hashCode(), 65_521));
    }

    private static String title(List<String> nodes, List<String> sites) {
        return sites.stream().map(site -> {
            int count = Collections.frequency(nodes, site);
            return count == 1 ? site : site + " (" + count + " nodes)";
        }).collect(Collectors.joining(", "));
    }
}
