package dev.longhaul.chaos.runner.merge;

import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The exposure of a topology that several runs share. It shapes no trial, so the latest value of each key applies to
 * all of them. A run that lacks a key keeps the earlier value.
 */
final class CombinedExposure {
    private final Map<String, WorldRecord> topologies = new HashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /** @param runs oldest first */
    CombinedExposure(List<RunHeader> runs) {
        runs.forEach(run -> run.worlds().forEach(world -> topologies.merge(world.topology(), world,
                (before, now) -> combine(before, now, run.id()))));
    }

    WorldRecord applyTo(WorldRecord world) {
        return world.exposedAs(topologies.get(world.topology()));
    }

    /** Says which value was used wherever the runs differ. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    private WorldRecord combine(WorldRecord before, WorldRecord now, String run) {
        Choice choice = new Choice(now.topology(), run, notes);
        List<Series> series = new ArrayList<>(now.disturbances());
        for (boolean recorded : List.of(false, true)) {
            List<Series> earlier = before.disturbances().stream().filter(one -> isRecording(one) == recorded).toList();
            List<Series> later = now.disturbances().stream().filter(one -> isRecording(one) == recorded).toList();
            // A recording that replaces an assumed rate must not count on top of it.
            List<Series> kept = earlier.stream().filter(one -> later.isEmpty()
                    && now.disturbances().stream().noneMatch(other -> overlap(one, other))).toList();
            series.addAll(kept);
            choice.note(recorded ? "recordings" : "disturbances", earlier, later.isEmpty() ? kept : later, later);
        }
        return now.exposedTo(series, choice.of("failures", before.failures(), now.failures()),
                choice.of("observed", before.observed(), now.observed()));
    }

    /** The source of a recording is the name of its file. */
    private static boolean isRecording(Series series) {
        return series.measured() && series.source().endsWith(".rec");
    }

    private static boolean overlap(Series one, Series other) {
        return one.kind() == other.kind() && !Collections.disjoint(one.sites(), other.sites());
    }

    private record Choice(String topology, String run, Set<String> notes) {
        <T> List<T> of(String key, List<T> earlier, List<T> later) {
            List<T> used = later.isEmpty() ? earlier : later;
            note(key, earlier, used, later);
            return used;
        }

        <T> void note(String key, List<T> earlier, List<T> used, List<T> later) {
            if (!later.containsAll(used)) {
                notes.add("in run " + run + ", the topology " + topology + " has no '" + key
                        + "', so the earlier value applies.");
            }
            if (!earlier.isEmpty() && !Set.copyOf(earlier).equals(Set.copyOf(used))) {
                notes.add("the runs differ in '" + key + "' of the topology " + topology + ". The value of run " + run
                        + " replaces the earlier one.");
            }
        }
    }
}
