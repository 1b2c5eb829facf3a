package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/** Measured round trips in milliseconds between named regions. */
final class Matrix {

    private final String file;
    private final List<String> comments = new ArrayList<>();
    private final Set<String> regions = new LinkedHashSet<>();
    private final Map<RegionPair, Double> measured = new LinkedHashMap<>();
    private final Map<RegionPair, Integer> lines = new HashMap<>();

    Matrix(String file) {
        this.file = file;
    }

    /** Adds what the file says of itself. */
    void comment(String text) {
        comments.add(text);
    }

    List<String> comments() {
        return comments;
    }

    /** Two regions that are in the file, without a round trip. */
    void unmeasured(String from, String to) {
        regions.add(from);
        regions.add(to);
    }

    /** @throws ProfileException if another line has another round trip for them */
    void put(String from, String to, double millis, int line) {
        unmeasured(from, to);
        RegionPair pair = pair(from, to);
        Double before = measured.putIfAbsent(pair, millis);
        if (before != null && before != millis) {
            throw new ProfileException(file, line, "conflicting RTTs from " + from + " to " + to + ": " + before
                    + " ms on line " + lines.get(pair) + " and " + millis
                    + " ms on this line. Keep one value, or use the mean.");
        }
        lines.putIfAbsent(pair, line);
    }

    /** Letter case does not tell two regions apart. */
    private static RegionPair pair(String from, String to) {
        return new RegionPair(from.toLowerCase(Locale.ROOT), to.toLowerCase(Locale.ROOT));
    }

    boolean has(String region) {
        return regions.stream().anyMatch(region::equalsIgnoreCase);
    }

    boolean isEmpty() {
        return measured.isEmpty();
    }

    String file() {
        return file;
    }

    Set<String> regions() {
        return regions;
    }

    /** The comment lines at the top in one line: what was measured, by whom, how and when. */
    String provenance() {
        return String.join("; ", comments);
    }

    /** What was measured from one end, in milliseconds. */
    OptionalDouble measured(String from, String to) {
        Double millis = measured.get(pair(from, to));
        return millis == null ? OptionalDouble.empty() : OptionalDouble.of(millis);
    }

    /** The pair's round trip: the mean of what both ends measured, or what the one did. */
    OptionalDouble roundTrip(String a, String b) {
        OptionalDouble there = measured(a, b);
        OptionalDouble back = measured(b, a);
        if (there.isPresent() && back.isPresent()) {
            return OptionalDouble.of((there.getAsDouble() + back.getAsDouble()) / 2);
        }
        return there.isPresent() ? there : back;
    }
}
