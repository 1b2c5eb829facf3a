package dev.longhaul.regions;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The outages in a topology's measurements that hit the same links at once.
 *
 * @param links each link once; both of its directions count as down
 * @param gaps shortest first
 */
record Outages(List<RegionPair> links, List<Losses.Gap> gaps) {
    private static final long RESOLUTION_NANOS = 10_000_000;

    Outages {
        links = List.copyOf(links);
        gaps = gaps.stream().sorted(Comparator.comparingLong(Outages::length)).toList();
    }

    /** In nanoseconds. */
    static long length(Losses.Gap gap) {
        return Math.round(gap.seconds() * 1e9 / RESOLUTION_NANOS) * RESOLUTION_NANOS;
    }

    /** For example "between a and b, and between a and c". */
    private String place() {
        return links.stream().map(link -> "between " + link.from() + " and " + link.to())
                .collect(Collectors.joining(", and "));
    }

    /** For example "3 outages of 4 s between a and b". */
    String text() {
        String shortest = Estimates.span(length(gaps.get(0)) / 1e9);
        String longest = Estimates.span(longest() / 1e9);
        return gaps.size() + (gaps.size() == 1 ? " outage of " : " outages of ")
                + (shortest.equals(longest) ? "" : shortest + " to ") + longest + " " + place();
    }

    /** In nanoseconds. */
    private long longest() {
        return length(gaps.get(gaps.size() - 1));
    }
}
