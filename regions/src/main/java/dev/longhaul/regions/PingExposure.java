package dev.longhaul.regions;

import dev.longhaul.regions.Exposure.Bin;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.Exposure.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the outages in ping logs into silences of sites and links. */
final class PingExposure {
    /** Pings that are farther apart, in seconds, miss silences that short election timeouts notice. */
    private static final double DENSE = 0.11;

    private final List<String> nodeSites;
    private final List<Series> series = new ArrayList<>();

    private PingExposure(List<String> nodes) {
        nodeSites = nodes.stream().distinct().toList();
    }

    static List<Series> of(OutageGroups outages, Map<RegionPair, Losses> logs, List<String> nodes) {
        PingExposure exposure = new PingExposure(nodes);
        outages.groups().stream().filter(group -> outages.log(group).observed() > 0)
                .forEach(group -> exposure.add(group, outages.log(group), outages.assumesCoincidence()));
        exposure.nodeSites.forEach(site -> exposure.addIfQuiet(site, logs));
        return exposure.series;
    }

    private void add(Outages group, Losses log, boolean assumed) {
        long step = nanos(log.step());
        Map<Bin, List<Long>> bins = new LinkedHashMap<>();
        group.gaps().stream().collect(Collectors.groupingBy(Outages::length, TreeMap::new, Collectors.toList()))
                .forEach((length, gaps) -> bins.put(new Bin(Math.max(0, length - step), length + step, gaps.size()),
                        gaps.stream().map(Losses.Gap::start).filter(Double::isFinite).map(PingExposure::nanos)
                                .toList()));
        String source = source(log)
                + (assumed && group.links().size() > 1 ? "; the links are assumed to fail together" : "");
        List<String> silent = nodeSites.stream().filter(site -> isolates(group.links(), site)).toList();
        if (!silent.isEmpty()) {
            add(Kind.SILENCE, silent, bins, log, source);
        }
        group.links().stream().filter(link -> silent.stream().noneMatch(site -> touches(link, site)))
                .forEach(link -> add(Kind.LINK_SILENCE, List.of(link.from(), link.to()), bins, log, source));
    }

    private void add(Kind kind, List<String> sites, Map<Bin, List<Long>> bins, Losses log, String source) {
        series.add(new Series(kind, sites, List.copyOf(bins.keySet()), nanos(log.observed()), true, source,
                nanos(log.resolution()), bins));
    }

    private boolean isolates(List<RegionPair> links, String site) {
        return nodeSites.size() > 1 && nodeSites.stream().filter(other -> !other.equals(site))
                .allMatch(other -> links.stream().anyMatch(link -> touches(link, site) && touches(link, other)));
    }

    /** One link that never fell silent shows that neither of its sites did, but only if its pings were dense. */
    private void addIfQuiet(String site, Map<RegionPair, Losses> logs) {
        if (series.stream().anyMatch(one -> one.kind() == Kind.SILENCE && one.sites().contains(site))) {
            return;
        }
        logs.entrySet().stream().filter(log -> touches(log.getKey(), site)).map(Map.Entry::getValue)
                .filter(log -> log.isTimed() && log.step() <= DENSE && !log.hasRuns())
                .max(Comparator.comparingDouble(Losses::observed))
                .ifPresent(log -> add(Kind.SILENCE, List.of(site), Map.of(), log, source(log)));
    }

    private static String source(Losses log) {
        return "ping logs, " + (log.isTimed() ? "" : "assuming ") + "one sample every " + Estimates.span(log.step())
                + ", which miss silences under " + Estimates.span(log.resolution());
    }

    private static boolean touches(RegionPair link, String site) {
        return Stream.of(link.from(), link.to()).anyMatch(site::equals);
    }

    /** Timestamps have rounding errors, which whole milliseconds hide. */
    private static long nanos(double seconds) {
        return Math.max(1, Math.round(seconds * 1000)) * 1_000_000;
    }
}
