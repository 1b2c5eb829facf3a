package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.record.Probe;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarizes why probes failed. */
public final class FailureReasons {
    private FailureReasons() {
    }

    /** Returns the most frequent reason of the failed probes, or nothing if none has a reason. */
    public static String commonest(Stream<Probe> probes) {
        return probes.filter(probe -> probe.result() == Probe.Result.FAILED).map(Probe::reason)
                .collect(Collectors.groupingBy(reason -> reason, TreeMap::new, Collectors.counting())).entrySet()
                .stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey).orElse("");
    }
}
