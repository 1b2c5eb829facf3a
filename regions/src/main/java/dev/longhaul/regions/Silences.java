package dev.longhaul.regions;

import dev.longhaul.regions.Exposure.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Works out from the silences of single links whether all sites, one site or only a link was silent. */
final class Silences {
    /** Milliseconds by which the recorded starts of one silence may differ, besides the RTT. */
    private static final long SLACK = 60;

    private final Map<List<String>, TreeMap<Long, Gap>> gapsByLink = new LinkedHashMap<>();
    private final long skew;

    /** A disturbance with the bounds of its length, in milliseconds. */
    record Gap(long start, long shortest, long longest) {
        long end() {
            return start + longest;
        }

        long middle() {
            return start + longest / 2;
        }
    }

    /** Where disturbances of one kind occur. */
    record Place(Kind kind, List<String> sites) {}

    /** @param longestRtt a recorder cannot tell where on its path a link was cut, so starts differ by half of this */
    Silences(double longestRtt) {
        skew = SLACK + Math.round(longestRtt / 2);
    }

    /** Adds a link with the gaps of both directions. Those that overlap are one silence. */
    void add(List<String> link, List<Gap> gaps) {
        TreeMap<Long, Gap> merged = new TreeMap<>();
        for (Gap gap : gaps.stream().sorted(Comparator.comparingLong(Gap::start)).toList()) {
            Gap last = merged.isEmpty() ? null : merged.lastEntry().getValue();
            if (last != null && gap.start() <= last.end()) {
                merged.put(last.start(), merge(last, gap));
            } else {
                merged.put(gap.start(), gap);
            }
        }
        gapsByLink.put(link, merged);
    }

    /** If both directions show the same silence, each narrows its bounds. Otherwise the longer one counts. */
    private Gap merge(Gap first, Gap second) {
        long shortest = Math.max(first.shortest(), second.shortest());
        long longest = Math.min(first.longest(), second.longest());
        if (Math.min(first.shortest(), second.shortest()) == 0 || shortest > longest
                || second.start() - first.start() > skew) {
            longest = Math.max(Math.max(first.longest(), second.longest()), second.end() - first.start() - skew);
        }
        return new Gap(first.start(), shortest, longest);
    }

    /** Returns each silence once, at the widest place that explains it. Places without any silence are included. */
    Map<Place, List<Gap>> classify(List<String> nodeSites) {
        List<String> sites = nodeSites.stream()
                .filter(site -> gapsByLink.keySet().stream().anyMatch(link -> link.contains(site))).toList();
        Map<Place, List<Gap>> places = new LinkedHashMap<>();
        boolean star = sites.stream().anyMatch(site -> gapsByLink.keySet().stream().allMatch(l -> l.contains(site)));
        if (nodeSites.size() == 2 || !star) {
            places.put(new Place(Kind.SILENCE, sites), take(List.copyOf(gapsByLink.keySet())));
        }
        if (nodeSites.size() > 2) {
            for (String site : sites) {
                List<List<String>> links = gapsByLink.keySet().stream().filter(link -> link.contains(site)).toList();
                if (links.size() > 1) {
                    places.put(new Place(Kind.SILENCE, List.of(site)), take(links));
                }
            }
            gapsByLink.forEach((link, gaps) -> places.put(new Place(Kind.LINK_SILENCE, link),
                    List.copyOf(gaps.values())));
        }
        return places;
    }

    /** Finds the times at which all these links were silent, and removes the gaps that they explain. */
    private List<Gap> take(List<List<String>> links) {
        List<List<Gap>> groups = gapsByLink.get(links.get(0)).values().stream().map(List::of).toList();
        for (List<String> link : links.subList(1, links.size())) {
            groups = groups.stream().flatMap(group -> extended(group, gapsByLink.get(link))).toList();
        }
        List<Gap> found = new ArrayList<>();
        for (List<Gap> group : groups) {
            Gap common = common(group);
            found.add(common);
            for (int i = 0; i < links.size(); i++) {
                // A link that was silent for clearly longer has had a silence of its own.
                if (group.get(i).shortest() <= common.longest() + skew) {
                    gapsByLink.get(links.get(i)).remove(group.get(i).start());
                }
            }
        }
        return found;
    }

    private static Stream<List<Gap>> extended(List<Gap> group, TreeMap<Long, Gap> gaps) {
        long start = latestStart(group);
        return gaps.subMap(Objects.requireNonNullElse(gaps.floorKey(start), start), earliestEnd(group)).values()
                .stream().filter(gap -> gap.end() > start)
                .map(gap -> Stream.concat(group.stream(), Stream.of(gap)).toList());
    }

    private Gap common(List<Gap> group) {
        long start = latestStart(group);
        long overlap = earliestEnd(group) - start;
        long longest = group.stream().mapToLong(Gap::longest).min().orElseThrow();
        if (overlap + skew >= longest) {
            return new Gap(start, group.stream().mapToLong(Gap::shortest).min().orElseThrow(), longest);
        }
        long certainEnd = group.stream().mapToLong(gap -> gap.start() + gap.shortest()).min().orElseThrow();
        return new Gap(start, Math.max(0, certainEnd - start - skew), overlap + skew);
    }

    private static long latestStart(List<Gap> group) {
        return group.stream().mapToLong(Gap::start).max().orElseThrow();
    }

    private static long earliestEnd(List<Gap> group) {
        return group.stream().mapToLong(Gap::end).min().orElseThrow();
    }
}
