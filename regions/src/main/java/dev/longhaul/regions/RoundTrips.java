package dev.longhaul.regions;

import dev.longhaul.text.Doubts;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.NumberText;
import dev.longhaul.text.Warnings;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The delays of a profile, looked up in this order: {@code local} for two sites in one region, {@code oneWay},
 * {@code roundTrips}, {@code recordings}, {@code matrix}. A round trip is split in two halves.
 */
final class RoundTrips {

    private static final double MOST_MILLIS = Matrix.MOST_MILLIS;
    private static final int MOST_LISTED = 10;
    /** A recording has no RTT within its site. */
    private static final double ASSUMED_LOCAL_MILLIS = 0.5;

    private final ProfileFiles.Found profile;
    private final Fields fields;
    private final Map<String, String> sources;
    private final Map<RegionPair, Double> oneWay;
    private final Map<RegionPair, Double> roundTrips;
    private final Matrix matrix;
    private final Recordings recordings;
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<ProfileException> doubts = new ArrayList<>();
    private final List<String> nodes;
    private final List<String> clients;
    private final Set<String> sites = new LinkedHashSet<>();

    RoundTrips(ProfileFiles.Found profile, Fields fields, List<String> nodes, List<String> clients,
            Map<String, String> sources, Recordings recordings) {
        this.recordings = recordings;
        this.profile = profile;
        this.fields = fields;
        this.sources = sources;
        this.nodes = nodes;
        this.clients = clients;
        sites.addAll(nodes);
        sites.addAll(clients);
        this.matrix = fields.has("matrix") ? MatrixFile.read(profile, fields, List.copyOf(sites)) : null;
        if (matrix != null) {
            sources.put("matrix", matrix.file() + ": " + matrix.provenance());
        }
        this.oneWay = inline("oneWay");
        this.roundTrips = inline("roundTrips");
        dropFailedPings();
        doubtDisagreements();
        doubtUnit();
        if (fields.has("source")) {
            sources.put("profile", fields.text("source"));
        } else if (!oneWay.isEmpty() || !roundTrips.isEmpty()) {
            throw fields.error(oneWay.isEmpty() ? "roundTrips" : "oneWay",
                    "these values need a source. Add 'source: who measured them and when', or 'source:"
                            + " assumed'.");
        }
    }

    private Map<RegionPair, Double> inline(String key) {
        Map<RegionPair, Double> values = new LinkedHashMap<>();
        if (fields.has(key)) {
            Fields rows = fields.fields(key);
            for (String from : rows.keys()) {
                Fields row = rows.fields(from);
                for (String to : row.keys()) {
                    values.put(new RegionPair(from, to), row.millis(to, MOST_MILLIS));
                }
            }
        }
        return values;
    }

    /** An RTT of 0 between two sites is a failed ping. If nothing else gives the pair's RTT, the 0 may be meant. */
    private void dropFailedPings() {
        for (RegionPair pair : List.copyOf(roundTrips.keySet())) {
            if (roundTrips.get(pair) > 0 || pair.from().equals(pair.to())) {
                continue;
            }
            Fields row = fields.fields("roundTrips").fields(pair.from());
            if (roundTrips.getOrDefault(new RegionPair(pair.to(), pair.from()), 0.0) > 0) {
                roundTrips.remove(pair);
                warnings.add(row.error(pair.to(), "an RTT of 0 is taken as a failed ping. The RTT of the opposite"
                        + " direction is used.").getMessage());
            } else if (!oneWay.containsKey(pair)) {
                doubts.add(row.error(pair.to(), "an RTT of 0 is ambiguous: the ping can have failed, or " + pair.from()
                        + " and " + pair.to() + " can be in the same place. Write the measured RTT, or a small one"
                        + " such as 0.1ms."));
            }
        }
    }

    /** Compares each RTT with an earlier one of the opposite direction, unless one-way delays override both. */
    private void doubtDisagreements() {
        Map<RegionPair, Double> earlier = new LinkedHashMap<>();
        roundTrips.forEach((pair, millis) -> {
            RegionPair back = new RegionPair(pair.to(), pair.from());
            Double other = earlier.get(back);
            if (other != null && !oneWay.containsKey(pair)) {
                RttDoubts.disagreement(pair, other, millis).ifPresent(text -> doubts.add(fields.fields("roundTrips")
                        .fields(pair.from()).error(pair.to(), text + " Keep only the right one.")));
            }
            earlier.put(pair, millis);
        });
    }

    /** Beside measurements in a file, a small RTT is the way to put two sites in one place. */
    private void doubtUnit() {
        if (matrix != null || fields.has(Recordings.KEY) || namesUnit("roundTrips", roundTrips)
                || namesUnit("oneWay", oneWay)) {
            return;
        }
        double longest = Math.max(longest(roundTrips), longest(oneWay));
        RttDoubts.unit(longest).ifPresent(text -> doubts.add(fields.error(
                roundTrips.isEmpty() ? "oneWay" : "roundTrips",
                text + " Write each with its unit, as in " + (float) longest + "ms or " + (float) longest + "s.")));
    }

    private boolean namesUnit(String key, Map<RegionPair, Double> given) {
        return given.keySet().stream().map(pair -> fields.fields(key).fields(pair.from()).text(pair.to()))
                .anyMatch(text -> NumberText.decimal(text).isEmpty());
    }

    private static double longest(Map<RegionPair, Double> given) {
        return given.keySet().stream().filter(pair -> !pair.from().equals(pair.to())).mapToDouble(given::get).max()
                .orElse(0);
    }

    /** What the files say about the links, apart from their RTTs. */
    Estimates estimates() {
        Matrix measured = matrix == null ? new Matrix() : matrix;
        Estimates estimates = new Estimates(measured, nodes, clients, sources, PacketsReader.hasBursts(fields));
        if (estimates.hasLogs() && oneWay.isEmpty() && roundTrips.isEmpty()) {
            // Every RTT then comes from a file, so the topology's own source describes no figure.
            sources.remove("profile", "assumed");
        }
        return estimates;
    }

    /** Raises the doubts and prints the warnings. Both join the sources, so that reports show them too. */
    void report() {
        warnings.addAll(recordings.warnings());
        doubts.addAll(recordings.doubts());
        if (matrix != null) {
            doubts.addAll(matrix.doubts());
        }
        doubts.forEach(Doubts::raise);
        warnings.forEach(Warnings::add);
        doubts.forEach(doubt -> warnings.add(doubt.getMessage()));
        if (!warnings.isEmpty()) {
            sources.put(World.WARNINGS, String.join(" ", warnings));
        }
    }

    /** One-way delays in nanoseconds of all pairs that the links of these sites join. */
    Map<RegionPair, Long> oneWay() {
        refuseMisspelt("oneWay", oneWay);
        refuseMisspelt("roundTrips", roundTrips);
        Map<RegionPair, Long> delays = new LinkedHashMap<>();
        Double local = fields.has("local") ? local() : null;
        for (RegionPair pair : World.pairs(nodes, clients)) {
            String key = nodes.contains(pair.from()) && nodes.contains(pair.to()) ? "nodes" : "clients";
            double millis = pair.from().equals(pair.to()) ? local(local, pair) : between(pair, key);
            delays.put(pair, Math.round(millis * 1e6));
        }
        return delays;
    }

    /** One-way delays in nanoseconds of the sites that only {@code roundTrips} or {@code oneWay} names. */
    Map<RegionPair, Long> spare() {
        Map<RegionPair, Long> delays = new LinkedHashMap<>();
        for (RegionPair given : Stream.concat(oneWay.keySet().stream(), roundTrips.keySet().stream()).toList()) {
            RegionPair back = new RegionPair(given.to(), given.from());
            if (!sites.containsAll(List.of(given.from(), given.to()))
                    && oneWay.containsKey(given) == oneWay.containsKey(back)) {
                Stream.of(given, back).forEach(pair -> delays.put(pair, Math.round(between(pair, "nodes") * 1e6)));
            }
        }
        return delays;
    }

    /**
     * A region that this world does not use may stay in the file. One that is written nearly like one of its own is meant to be that one where
     * that one lacks what stands here.
     */
    private void refuseMisspelt(String key, Map<RegionPair, Double> given) {
        for (RegionPair pair : given.keySet()) {
            for (String region : List.of(pair.from(), pair.to())) {
                if (sites.contains(region) || matrix != null && matrix.has(region)) {
                    continue;
                }
                String other = region.equals(pair.from()) ? pair.to() : pair.from();
                List<String> meant = sites.stream().filter(site -> !site.equals(other) && !has(given, site, other))
                        .toList();
                String hint = Nearest.hint(region, meant);
                if (!hint.isEmpty()) {
                    Fields rows = fields.fields(key);
                    throw (region.equals(pair.from()) ? rows : rows.fields(pair.from())).error(region,
                            "this topology has no such region" + hint);
                }
            }
        }
    }

    private static boolean has(Map<RegionPair, Double> given, String a, String b) {
        return given.containsKey(new RegionPair(a, b)) || given.containsKey(new RegionPair(b, a));
    }

    private double local(Double local, RegionPair pair) {
        if (local == null && fields.has(Recordings.KEY)) {
            sources.put("local", "assumed: " + ASSUMED_LOCAL_MILLIS + " ms, because the topology has no 'local'");
            return ASSUMED_LOCAL_MILLIS / 2;
        }
        if (local == null) {
            String region = pair.from();
            boolean one = nodes.stream().filter(region::equals).count() == 1;
            throw fields.error(fields.has("clients") && one ? "clients" : "nodes", (one
                    ? "a node and a client are in " + region + (fields.has("clients")
                            ? ""
                            : " (by default, every region with a node has a client; set 'clients' to change"
                                    + " that)")
                    : "two nodes or clients are in " + region)
                    + ", so the RTT within a region is required. Add 'local: {roundTrip: MS, source:"
                    + " TEXT}'.");
        }
        return local / 2;
    }

    private double local() {
        Fields local = fields.fields("local", "roundTrip", "source", "matrix", "from", "to");
        if (local.has("roundTrip")) {
            sources.put("local", local.text("source"));
            return local.millis("roundTrip", MOST_MILLIS);
        }
        Matrix zones = MatrixFile.read(profile, local, List.of(local.text("from"), local.text("to")));
        String from = local.text("from");
        String to = local.text("to");
        String note = local.has("source") ? local.text("source") + "; " : "";
        sources.put("local", note + zones.file() + ", " + from + " to " + to + ": " + zones.provenance());
        double millis = zones.roundTrip(known(zones, local, "from", from), known(zones, local, "to", to))
                .orElseThrow(
                        () -> local.error("to", "no RTT from " + from + " to " + to + " in " + zones.file()));
        doubts.addAll(zones.doubts());
        return millis;
    }

    private double between(RegionPair pair, String key) {
        RegionPair back = new RegionPair(pair.to(), pair.from());
        if (oneWay.containsKey(pair)) {
            if (!oneWay.containsKey(back)) {
                throw fields.error("oneWay", "the delay from " + back.from() + " to " + back.to()
                        + " is missing. Specify both directions, or list the pair under 'roundTrips'.");
            }
            return oneWay.get(pair);
        }
        if (roundTrips.containsKey(pair) && roundTrips.containsKey(back)) {
            return (roundTrips.get(pair) + roundTrips.get(back)) / 4;
        }
        if (roundTrips.containsKey(pair) || roundTrips.containsKey(back)) {
            return roundTrips.getOrDefault(pair, roundTrips.get(back)) / 2;
        }
        if (recordings.roundTrips().containsKey(pair)) {
            sources.put(Recordings.KEY, "measured: median RTT of each pair in " + recordings.files());
            return recordings.roundTrips().get(pair) / 2;
        }
        for (String region : List.of(pair.from(), pair.to())) {
            if (!inlineRegions().contains(region) && matrix != null) {
                known(matrix, fields, key, region);
            }
        }
        double millis = (matrix == null ? OptionalDouble.empty() : matrix.roundTrip(pair.from(), pair.to()))
                .orElseThrow(() -> missing(pair, key));
        if (millis > MOST_MILLIS) {
            throw fields.error("matrix", "the median RTT between " + pair.from() + " and " + pair.to() + " is "
                    + Math.round(millis) + " ms, above the limit of " + (long) MOST_MILLIS + " ms. Check the unit.");
        }
        return millis / 2;
    }

    private ProfileException missing(RegionPair pair, String key) {
        String message = "no RTT between " + pair.from() + " and " + pair.to();
        if (fields.has(Recordings.KEY) && matrix == null) {
            return fields.error(Recordings.KEY, message + " in " + recordings.files() + ". Check the site names,"
                    + " and that their recorders reach each other. Or add the pair under 'roundTrips'.");
        }
        return Optional.ofNullable(matrix)
                .flatMap(read -> read.samples(pair.from(), pair.to()).or(() -> read.samples(pair.to(), pair.from())))
                .map(failed -> new ProfileException(failed.file(), failed.line(), message + ": every ping failed."
                        + " An RTT of 0 or -1, an empty RTT and 100% loss all mark a failed ping. Measure the pair"
                        + " again, or add it under 'roundTrips' in the topology file."))
                .orElseGet(() -> fields.error(key,
                        message + (matrix == null ? "" : " in " + matrix.file()) + ". Add it under 'roundTrips'."));
    }

    private Set<String> inlineRegions() {
        Set<String> regions = new LinkedHashSet<>();
        for (Map<RegionPair, Double> given : List.of(oneWay, roundTrips, recordings.roundTrips())) {
            given.keySet().forEach(pair -> regions.addAll(List.of(pair.from(), pair.to())));
        }
        return regions;
    }

    private static String known(Matrix matrix, Fields fields, String key, String region) {
        if (!matrix.has(region)) {
            String hint = Nearest.hint(region, matrix.regions());
            throw fields.errorAt(key, region, "unknown region '" + region + "' in " + matrix.file()
                    + (hint.isEmpty() && matrix.regions().size() <= MOST_LISTED
                            ? ". The measurements name " + String.join(", ", matrix.regions()) + ". If one of these is "
                                    + region + ", write matrix: [{file: FILE, hosts: {NAME: " + region + "}}]"
                            : hint));
        }
        return region;
    }
}
