package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.compose.Digest;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.schedule.Schedule;
import dev.longhaul.chaos.schedule.ScheduleChoice;
import dev.longhaul.chaos.schedule.ScheduleWriter;
import dev.longhaul.chaos.system.SystemInputs;
import dev.longhaul.results.record.RunHeader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The digests of the files that shape a run's trials, for {@link RunHeader#inputs()}. Topologies and properties need
 * none, because run.json has their values.
 */
final class RunInputs {
    private RunInputs() {
    }

    static Map<String, Map<String, String>> digests(RunConfig config, Plan plan) {
        Map<String, Map<String, String>> inputs = new TreeMap<>();
        config.systems().stream().filter(system -> !system.timersOnly()).forEach(system -> system.described()
                .ifPresent(product -> inputs.putAll(SystemInputs.digests(product.descriptor()))));
        config.installation().ifPresent(cluster -> inputs.putAll(SystemInputs.digests(cluster)));
        for (Plan.CellPlan cell : plan.cells()) {
            List<ScheduleChoice> choices = cell.rounds().choices();
            for (int i = 0; i < choices.size(); i++) {
                if (choices.get(i) instanceof ScheduleChoice.Given given) {
                    inputs.put("the schedule " + given.schedule().name(), parts(given.schedule()));
                } else if (choices.get(i) instanceof ScheduleChoice.Recorded) {
                    inputs.put("the recordings of " + cell.cell().world(), Map.of("disturbances",
                            Digest.of(String.join("", ScheduleWriter.steps(cell.rounds().round(0).get(i))))));
                }
            }
        }
        return inputs;
    }

    private static Map<String, String> parts(Schedule schedule) {
        List<String> steps = schedule.procedure().isEmpty()
                ? ScheduleWriter.steps(schedule).stream().map(Digest::of).toList()
                : schedule.procedure().actions().stream().map(action -> Digest.of(action.fields().document())).toList();
        Map<String, String> parts = new LinkedHashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            parts.put("step " + (i + 1), steps.get(i));
        }
        parts.put("length", Digest.of(Long.toString(schedule.length())));
        ScheduleWriter.workload(schedule).ifPresent(load -> parts.put("workload", Digest.of(load)));
        return parts;
    }

    /** Returns the inputs of several runs that have no {@link #difference}. */
    static Map<String, Map<String, String>> of(List<RunHeader> runs) {
        Map<String, Map<String, String>> inputs = new TreeMap<>();
        runs.forEach(run -> inputs.putAll(run.inputs()));
        return inputs;
    }

    /** Names the first part that differs, such as "the schedule drill (step 1)", among the inputs of both runs. */
    static Optional<String> difference(RunHeader first, RunHeader second) {
        return first.inputs().entrySet().stream().filter(input -> second.inputs().containsKey(input.getKey()))
                .flatMap(input -> {
                    Map<String, String> other = second.inputs().get(input.getKey());
                    return Stream.concat(input.getValue().keySet().stream(), other.keySet().stream())
                            .filter(part -> !Objects.equals(input.getValue().get(part), other.get(part)))
                            .map(part -> input.getKey() + " (" + part + ")");
                }).findFirst();
    }
}
