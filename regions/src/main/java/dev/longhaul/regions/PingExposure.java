package dev.longhaul.regions;

import dev.longhaul.regions.Exposure.Bin;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.Exposure.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
        Map<Long, Integer> counts = new TreeMap<>();
        group.lengths().forEach(length -> counts.merge(length, 1, Integer::sum));
        List<Bin> bins = counts.entrySet().stream()
                .map(count -> new Bin(Math.max(0, count.getKey() - step), count.getKey() + step, count.getValue()))
                .toList();
        String source = source(log)
                + (assumed && group.links().size() > 1 ? "; the links are assumed to fail together" : "");
        long period = nanos(log.observed());
        List<String> silent = nodeSites.stream().filter(site -> isolates(group.links(), site)).toList();
        if (!silent.isEmpty()) {
            series.add(new Series(Kind.SILENCE, silent, bins, period, true, source));
        }
        group.links().stream().filter(link -> silent.stream().noneMatch(site -> touches(link, site)))
                .forEach(link -> series.add(
                        new Series(Kind.LINK_SILENCE, List.of(link.from(), link.to()), bins, period, true, source)));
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
                .ifPresent(log -> series.add(new Series(Kind.SILENCE, List.of(site), List.of(), nanos(log.observed()),
                        true, source(log))));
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
