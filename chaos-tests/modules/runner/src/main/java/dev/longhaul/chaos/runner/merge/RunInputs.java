package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.input.schedule.ScheduleWriter;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.product.cluster.SystemInputs;
import dev.longhaul.chaos.runner.merge.DigestKey.Match;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The digests of the files that shape a run's trials, for {@link RunHeader#inputs()}. Topologies and properties need
 * none, because run.json has their values.
 */
public final class RunInputs {
    private RunInputs() {
    }

    public static Map<String, Map<String, String>> digests(RunConfig config, Plan plan) {
        Map<String, Map<String, String>> inputs = new TreeMap<>();
        config.systems().stream().filter(system -> !system.timersOnly()).flatMap(system -> system.described().stream())
                .forEach(product -> {
                    Map<String, Map<String, Digest>> digests = SystemInputs.digests(product.descriptor());
                    boolean shipped = SystemInputs.isShipped(product.descriptor(), digests);
                    digests.forEach((name, parts) -> inputs.put(name, stored(parts, shipped)));
                    inputs.putAll(SystemChanges.markers(product.descriptor()));
                });
        if (config.find(Settings.STUDY).isPresent()) {
            Map<String, String> load = new TreeMap<>();
            load.put("rate", DigestKey.plain(Digest.of(config.get(Settings.CLIENT_RATE).toString())));
            load.put("writes", DigestKey.plain(
                    Digest.of(String.format(Locale.ROOT, "%.4f", config.workload().mix().writeShare()))));
            double logins = config.workload().mix().loginShare();
            if (logins > 0) {
                load.put("logins", DigestKey.plain(Digest.of(String.format(Locale.ROOT, "%.4f", logins))));
            }
            config.systems().forEach(system -> inputs.put("the load of " + Cell.withoutFill(system.name()), load));
        }
        config.installation().ifPresent(
                cluster -> SystemInputs.digests(cluster)
                        .forEach((name, parts) -> inputs.put(name, stored(parts, false))));
        for (Plan.CellPlan cell : plan.cells()) {
            List<ScheduleChoice> choices = cell.rounds().choices();
            for (int i = 0; i < choices.size(); i++) {
                if (choices.get(i) instanceof ScheduleChoice.Given given) {
                    inputs.put("the schedule " + given.schedule().name(),
                            stored(parts(given.schedule()), given.schedule().procedure().isEmpty()));
                } else if (choices.get(i) instanceof ScheduleChoice.Recorded) {
                    inputs.put("the recordings of " + cell.cell().world(), Map.of("disturbances",
                            DigestKey.plain(
                                    Digest.of(String.join("", ScheduleWriter.steps(cell.rounds().round(0).get(i)))))));
                }
            }
        }
        return inputs;
    }

    private static Map<String, String> stored(Map<String, Digest> parts, boolean isPublic) {
        Map<String, String> stored = new LinkedHashMap<>();
        parts.forEach((name, digest) -> stored.put(name,
                isPublic ? DigestKey.plain(digest) : DigestKey.ofUser().keyed(DigestKey.plain(digest))));
        return stored;
    }

    private static Map<String, Digest> parts(Schedule schedule) {
        List<Digest> steps = schedule.procedure().isEmpty()
                ? ScheduleWriter.steps(schedule).stream().map(Digest::of).toList()
                : schedule.procedure().actions().stream().map(action -> Digest.of(action.fields().document())).toList();
        Map<String, Digest> parts = new LinkedHashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            parts.put("step " + (i + 1), steps.get(i));
        }
        parts.put("length", Digest.of(Long.toString(schedule.length())));
        ScheduleWriter.workload(schedule).ifPresent(load -> parts.put("workload", Digest.of(load)));
        return parts;
    }

    /** Returns the inputs of several runs that have no {@link #difference}. */
    public static Map<String, Map<String, String>> of(List<RunHeader> runs) {
        Map<String, Map<String, String>> inputs = new TreeMap<>();
        runs.forEach(run -> run.inputs().forEach((name, parts) -> inputs.put(name, new LinkedHashMap<>(parts))));
        // The plain digests of earlier releases must not reach a new run directory.
        inputs.values().forEach(parts -> parts
                .replaceAll((part, digest) -> digest.contains(":") ? digest : DigestKey.ofUser().keyed(digest)));
        return inputs;
    }

    /** Names the first part that differs, such as "the schedule drill (step 1)", among the inputs of both runs. */
    public static Optional<String> difference(RunHeader first, RunHeader second) {
        return find(Match.DIFFERENT, first.inputs(), second.inputs()).or(() -> SystemChanges.difference(first, second));
    }

    /** Returns whether two runs differ in an input of one system. */
    static boolean differFor(String system, RunHeader first, RunHeader second) {
        Map<String, Map<String, String>> own = new TreeMap<>(first.inputs());
        own.keySet().removeIf(input -> !input.endsWith(" of " + system));
        return find(Match.DIFFERENT, own, second.inputs()).isPresent();
    }

    /** Files the inputs of a system under another name. */
    static void rename(Map<String, Map<String, String>> inputs, String system, String name) {
        for (String input : List.copyOf(inputs.keySet())) {
            if (input.endsWith(" of " + system)) {
                inputs.put(input.substring(0, input.length() - system.length()) + name, inputs.remove(input));
            }
        }
    }

    /** Warns if runs without a {@link #difference} may still have had different inputs. */
    static Optional<String> doubt(List<RunHeader> runs) {
        Map<String, Map<String, String>> all = of(runs);
        return runs.stream().flatMap(run -> find(Match.UNVERIFIED, run.inputs(), all).stream()).findFirst()
                .map(part -> part + " could not be compared in full, so check that the runs had the same files. A"
                        + " full comparison needs runs of this version, and the same ~/.cache/longhaul/digest-key on"
                        + " every host.");
    }

    private static Optional<String> find(Match wanted, Map<String, Map<String, String>> first,
            Map<String, Map<String, String>> second) {
        DigestKey key = DigestKey.ofUser();
        return first.entrySet().stream().filter(input -> second.containsKey(input.getKey()))
                .flatMap(input -> {
                    Map<String, String> other = second.get(input.getKey());
                    return Stream.concat(input.getValue().keySet().stream(), other.keySet().stream())
                            .filter(part -> wanted == (input.getValue().containsKey(part) && other.containsKey(part)
                                    ? key.compare(input.getValue().get(part), other.get(part))
                                    : Match.DIFFERENT))
                            .map(part -> input.getKey() + " (" + part + ")");
                }).findFirst();
    }
}
