package dev.longhaul.results.page.section;

import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Says which of a topology's parameters are measured, which are assumed, and which its measurements do not show. */
final class SourceNotes {
    private static final Map<String, String> LABELS = Map.of("episodes", "latency spikes", "matrix", "RTTs", "loss",
            "packet loss", "local", "the RTT within a site", "profile", "the RTTs given in its file");

    private SourceNotes() {
    }

    static List<String> of(String topology, Map<String, String> sources) {
        List<String> notes = new ArrayList<>();
        String subject = "The " + topology + " topology ";
        List<String> measured = parameters(sources, source -> source.startsWith("measured"));
        if (!measured.isEmpty()) {
            notes.add(subject + "uses measured values for " + Words.list(measured)
                    + ". The network may behave differently outside the measured period.");
        }
        List<String> assumed = parameters(sources, "assumed"::equals);
        if (!assumed.isEmpty()) {
            notes.add(subject + "uses assumed values, not measurements, for " + Words.list(assumed) + ".");
        }
        List<String> unknown = parameters(sources, source -> source.startsWith("off: not measured"));
        if (!unknown.isEmpty()) {
            notes.add(subject + "leaves out " + Words.list(unknown)
                    + ", because its measurements are not enough for an estimate.");
        }
        if (sources.containsKey("notes")) {
            notes.add(subject + "does not use all of its measurements: " + sources.get("notes") + ".");
        }
        return notes;
    }

    private static List<String> parameters(Map<String, String> sources, Predicate<String> which) {
        return new TreeMap<>(sources).entrySet().stream().filter(source -> which.test(source.getValue()))
                .map(source -> LABELS.getOrDefault(source.getKey(), source.getKey())).toList();
    }
}
