package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the outages of different links that coincide, because those can isolate a site. */
final class OutageGroups {
    private final List<Log> logs = new ArrayList<>();
    private final List<Outages> groups;
    private final Map<List<RegionPair>, Losses> counted = new LinkedHashMap<>();
    private boolean assumed;

    /** @param ends the end of each outage, by its start */
    private record Log(RegionPair link, Losses losses, TreeMap<Double, Double> ends, double longest) {}

    OutageGroups(Map<RegionPair, Losses> losses) {
        losses.forEach(this::add);
        Map<List<RegionPair>, List<Losses.Gap>> all = new LinkedHashMap<>();
        for (Log log : logs) {
            Map<List<RegionPair>, List<Losses.Gap>> own = new LinkedHashMap<>();
            for (Losses.Gap gap : log.losses.outages()) {
                List<RegionPair> links = logs.stream().filter(other -> coincides(log.link, gap, other)).map(Log::link)
                        .distinct().sorted(Comparator.comparing(RegionPair::from).thenComparing(RegionPair::to))
                        .toList();
                own.computeIfAbsent(links, key -> new ArrayList<>()).add(gap);
            }
            // Several logs show the same outages. The one with the most downtime counts.
            own.forEach((links, gaps) -> {
                if (!all.containsKey(links) || sum(gaps) > sum(all.get(links))) {
                    all.put(links, gaps);
                    counted.put(links, log.losses);
                }
            });
        }
        groups = all.entrySet().stream().map(group -> new Outages(group.getKey(), group.getValue())).toList();
    }

    private void add(RegionPair pair, Losses losses) {
        TreeMap<Double, Double> ends = new TreeMap<>();
        losses.outages().forEach(gap -> ends.put(gap.start(), gap.start() + gap.seconds()));
        RegionPair link = pair.from().compareTo(pair.to()) < 0 ? pair : new RegionPair(pair.to(), pair.from());
        losses.outages().stream().mapToDouble(Losses.Gap::seconds).max()
                .ifPresent(longest -> logs.add(new Log(link, losses, ends, longest)));
    }

    private boolean coincides(RegionPair link, Losses.Gap gap, Log other) {
        if (other.link.equals(link)) {
            return true;
        }
        double middle = gap.start() + gap.seconds() / 2;
        if (other.losses.covers(middle)) {
            Map.Entry<Double, Double> near = other.ends.floorEntry(middle);
            return near != null && near.getValue() >= middle && near.getValue() - near.getKey() >= gap.seconds() / 2;
        }
        boolean possible = other.longest >= gap.seconds() / 2
                && !Collections.disjoint(List.of(link.from(), link.to()), List.of(other.link.from(), other.link.to()));
        assumed |= possible;
        return possible;
    }

    private static long sum(List<Losses.Gap> gaps) {
        return gaps.stream().mapToLong(Outages::length).sum();
    }

    List<Outages> groups() {
        return groups;
    }

    /** The log whose outages a group has. */
    Losses log(Outages group) {
        return counted.get(group.links());
    }

    /** Whether some outages were joined although their logs share no dated period. */
    boolean assumesCoincidence() {
        return assumed;
    }

    /** The outages and the assumptions behind them, for the topology's sources. */
    String source() {
        return "measured: " + groups.stream().map(Outages::text).collect(Collectors.joining("; ")) + "."
                + (logs.stream().allMatch(log -> log.losses.isTimed()) ? "" : " Lengths assume one ping a second.")
                + (assumed ? " The logs share no dated period, so a site's links are assumed to fail together." : "")
                + " Outages do not count as packet loss. Forecasts count them as silences, if their period is known.";
    }
}
