package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A step of a schedule as a command line: {@code FAULT [TARGET] [KEY=VALUE...]}.
 *
 * @param lasts as in {@link Schedule.Step}; without the key {@code for}, the fault lasts until it is healed
 */
public record FaultLine(Fault fault, long lasts) {
    private static final String FAULT = "fault";
    private static final String FOR = "for";

    /**
     * Parses the words of a command line. A target may be the bare name of a service, a region or a node.
     *
     * @throws IllegalArgumentException with the mistake and its fix
     */
    public static FaultLine parse(List<String> words, Placement placement) {
        try {
            Map<String, Yaml> values = values(words, placement);
            FaultForm form = FaultForm.ALL.get(fields(values, List.of()).word(FAULT, ScheduleChoice.words()));
            refuseWrongTarget(form, values);
            Fields step = fields(values, Stream.of(List.of(FAULT, FOR), form.keys(),
                    form.aimed() ? StepSites.KEYS : List.<String>of()).flatMap(List::stream).toList());
            long unlimited = form.restarts() ? 0 : Schedule.TO_THE_END;
            return new FaultLine(ScheduleReader.fault(step, form, placement),
                    step.has(FOR) ? ScheduleReader.lasts(step) : unlimited);
        } catch (ProfileException wrong) {
            throw withoutPlace(wrong);
        }
    }

    /**
     * Parses an operator step, or returns nothing if the words are a fault. A value in brackets or braces is YAML.
     *
     * @throws IllegalArgumentException with the mistake and its fix
     */
    public static Optional<Procedure> operatorStep(List<String> words, Placement placement) {
        try {
            Map<String, Yaml> values = values(words, placement);
            if (!Procedure.isOperatorStep(fields(values, List.of()))) {
                return Optional.empty();
            }
            values.replaceAll((key, value) -> value instanceof Yaml.Scalar one && one.text().matches("(?s)[\\[{].*")
                    && !List.of("body", "text", "prints", "step").contains(key) ? Yaml.parse("", one.text()) : value);
            Fields step = fields(values, Procedure.KEYS);
            return Optional.of(Procedure.read(List.of(step), ScheduleReader.of(step, placement)));
        } catch (ProfileException wrong) {
            throw withoutPlace(wrong);
        }
    }

    /** A command line has no file, line or column. */
    private static IllegalArgumentException withoutPlace(ProfileException wrong) {
        return new IllegalArgumentException(wrong.getMessage().replaceFirst("^:\\d+:\\d+: ", ""), wrong);
    }

    private static void refuseWrongTarget(FaultForm form, Map<String, Yaml> values) {
        if (form.word().equals(FaultForm.ROLLING)) {
            throw new IllegalArgumentException("a rolling restart needs a schedule. Use 'restart' on each target.");
        }
        boolean aimed = values.containsKey(ScheduleReader.TARGET)
                || StepSites.KEYS.stream().anyMatch(values::containsKey);
        if (aimed != form.aimed()) {
            throw new IllegalArgumentException(aimed
                    ? "this fault takes no target. Remove it."
                    : "this fault needs a target. Add the name of a service, a node or a region.");
        }
    }

    private static Map<String, Yaml> values(List<String> words, Placement placement) {
        Map<String, Yaml> values = new LinkedHashMap<>(Map.of(FAULT, scalar(words.get(0))));
        List<String> target = new ArrayList<>();
        for (String word : words.subList(1, words.size())) {
            String[] pair = word.split("=", 2);
            if (pair.length == 1) {
                target.add(word);
            } else if (pair[0].equals(StepSites.BETWEEN)) {
                put(values, pair[0],
                        new Yaml.Sequence(Stream.of(pair[1].split(",")).map(FaultLine::scalar).toList(), Yaml.START));
            } else {
                put(values, pair[0], scalar(pair[1]));
            }
        }
        if (!target.isEmpty()) {
            put(values, ScheduleReader.TARGET, scalar(qualified(String.join(" ", target), placement)));
        }
        return values;
    }

    private static void put(Map<String, Yaml> values, String key, Yaml value) {
        if (values.put(key, value) != null) {
            throw new IllegalArgumentException(key + ": given twice. Keep only one.");
        }
    }

    /** A service goes first, because Compose files often call theirs "leader" and "follower". */
    private static String qualified(String target, Placement placement) {
        if (placement.serviceNames().contains(target)) {
            return ScheduleReader.SERVICE + target;
        }
        if (placement.worlds().stream()
                .anyMatch(world -> placement.withSupportingSites(world).nodes().contains(target))) {
            return "region " + target;
        }
        if (placement.worlds().stream().anyMatch(world -> world.clients().contains(target))) {
            return "client " + target;
        }
        return target.replaceFirst("^n(\\d+)$", "node $1");
    }

    private static Yaml scalar(String text) {
        return new Yaml.Scalar(text, Yaml.START);
    }

    private static Fields fields(Map<String, Yaml> values, List<String> known) {
        Map<String, Yaml.Place> places = new LinkedHashMap<>();
        values.keySet().forEach(key -> places.put(key, Yaml.START));
        return Fields.of("", "", new Yaml.Mapping(values, places, Yaml.START), known);
    }
}
