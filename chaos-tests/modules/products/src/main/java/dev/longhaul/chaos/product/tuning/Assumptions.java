package dev.longhaul.chaos.product.tuning;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses values for the settings that a user's file does not show. */
final class Assumptions {
    private static final int MAX_HALVINGS = 10;

    private Assumptions() {
    }

    /**
     * A running cluster has values with which it starts. If the defaults do not fit the known values, this returns
     * nearby ones that do.
     *
     * @param unknown the names of the values that may change
     */
    static Map<String, Long> thatStart(Tuning tuning, Map<String, Long> values, Set<String> unknown) {
        Map<String, Long> fixed = tuning.fixed(values);
        Stream<Map<String, Long>> others = Stream.concat(Stream.of(fixed),
                Stream.iterate(2, divisor -> 2 * divisor).limit(MAX_HALVINGS).map(divisor -> {
                    Map<String, Long> smaller = new LinkedHashMap<>(values);
                    smaller.replaceAll((name, value) -> value / divisor);
                    return smaller;
                }));
        return Stream.concat(Stream.of(values), others.map(other -> {
            Map<String, Long> merged = new LinkedHashMap<>(values);
            unknown.forEach(name -> merged.put(name, other.get(name)));
            return merged;
        })).filter(candidate -> !tuning.refuses(candidate)).findFirst().orElse(values);
    }
}
