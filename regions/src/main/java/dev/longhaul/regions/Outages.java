package dev.longhaul.regions;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The outages in a topology's measurements that hit the same links at once.
 *
 * @param links each link once; both of its directions count as down
 * @param lengths in nanoseconds, shortest first
 */
record Outages(List<RegionPair> links, List<Long> lengths) {
    Outages {
        links = List.copyOf(links);
        lengths = lengths.stream().sorted().toList();
    }

    /** For example "between a and b, and between a and c". */
    private String place() {
        return links.stream().map(link -> "between " + link.from() + " and " + link.to())
                .collect(Collectors.joining(", and "));
    }

    /** For example "3 outages of 4 s between a and b". */
    String text() {
        String shortest = Estimates.span(lengths.get(0) / 1e9);
        String longest = Estimates.span(longest() / 1e9);
        return lengths.size() + (lengths.size() == 1 ? " outage of " : " outages of ")
                + (shortest.equals(longest) ? "" : shortest + " to ") + longest + " " + place();
    }

    /** In nanoseconds. */
    private long longest() {
        return lengths.get(lengths.size() - 1);
    }
}
