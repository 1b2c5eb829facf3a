package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.schedule.FaultGrid;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.chaos.runner.simulation.NamedSchedule;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The faults of a sweep's file.
 *
 * @param kinds that take the leader away for certain
 * @param disturbances that need not
 */
record SweptFaults(List<TrialKind> kinds, List<NamedSchedule> disturbances) {
    private static final String KEY = "faults";
    private static final Map<String, TrialKind> LOSSES = losses();

    private static Map<String, TrialKind> losses() {
        Map<String, TrialKind> losses = new LinkedHashMap<>();
        Extent.KINDS.forEach(kind -> losses.put(spelled(kind.name().toLowerCase(Locale.ROOT)), kind));
        return losses;
    }

    /** What a file may name. */
    private static List<String> words() {
        List<String> words = new ArrayList<>(LOSSES.keySet());
        ScheduleChoice.words().stream().map(SweptFaults::spelled).filter(word -> !LOSSES.containsKey(word))
                .forEach(words::add);
        return words;
    }

    private static String spelled(String word) {
        return word.replace('_', '-');
    }

    /**
     * @param file as it was named
     * @param clients those of the sweep
     */
    static SweptFaults read(String file, Fields fields, List<World> worlds, Clients clients) {
        if (!fields.has("failovers")) {
            if (fields.has(KEY)) {
                throw fields.error(KEY, "faults need a number of trials. Add 'failovers: {most: 1000}'.");
            }
            return new SweptFaults(List.of(), List.of());
        }
        if (!fields.has(KEY)) {
            return new SweptFaults(List.of(TrialKind.KILL, TrialKind.CUT_OFF), List.of());
        }
        List<TrialKind> kinds = new ArrayList<>();
        List<NamedSchedule> disturbances = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (Yaml item : Lists.items(fields, KEY)) {
            TrialKind loss = item instanceof Yaml.Mapping
                    ? null
                    : LOSSES.get(fields.word(KEY, item, words()));
            if (loss != null) {
                Lists.add(fields, KEY, item, kinds, loss);
            } else {
                for (NamedSchedule one : disturbances(file, fields, item, worlds, clients)) {
                    Lists.add(fields, KEY, item, names, one.name());
                    disturbances.add(one);
                }
            }
        }
        return new SweptFaults(kinds, disturbances);
    }

    private static List<NamedSchedule> disturbances(String file, Fields fields, Yaml item, List<World> worlds,
            Clients clients) {
        if (item instanceof Yaml.Mapping mapping) {
            List<NamedSchedule> all = new ArrayList<>();
            for (ScheduleChoice.Once one : FaultGrid.read(file, KEY, mapping, worlds, Backend.SIMULATED)) {
                refuseUnfelt(fields, item, spelled(one.step().fault().kind().text()), clients);
                all.add(new NamedSchedule(one.name(), one));
            }
            return all;
        }
        String word = fields.word(KEY, item, words());
        ScheduleChoice usual = new ScheduleChoice.Named(word.replace('-', '_'));
        usual.refusal(worlds, Backend.SIMULATED).ifPresent(why -> {
            throw fields.error(KEY, item.place(), why);
        });
        refuseUnfelt(fields, item, word, clients);
        return List.of(new NamedSchedule(word, usual));
    }

    private static void refuseUnfelt(Fields fields, Yaml item, String word, Clients clients) {
        // it syncs nothing, and sends heartbeats alone
        FaultNature fault = FaultNature.of(word.replace('-', '_'));
        boolean unfelt = fault.hits() == FaultNature.Hits.DISK || fault == FaultNature.BANDWIDTH;
        if (clients == Clients.NONE && unfelt) {
            throw fields.error(KEY, item.place(), word + " has no effect on a cluster without writes. Add 'clients: "
                    + "working'.");
        }
    }
}
