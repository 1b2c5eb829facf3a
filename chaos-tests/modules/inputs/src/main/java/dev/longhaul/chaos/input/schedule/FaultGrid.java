package dev.longhaul.chaos.input.schedule;

import dev.longhaul.regions.World;
import dev.longhaul.text.Aliases;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A fault whose target, links, strength and length may each be a list: one fault for every combination of them. */
public final class FaultGrid {
    private static final String AT = "at";
    private static final String FAULT = "fault";
    private static final String FOR = "for";
    /** Before the fault the cluster is watched for so long. */
    private static final String BEGIN = "1 s";
    private static final String LEADER = "leader";
    private static final int MOST = 1000;

    private FaultGrid() {
    }

    /**
     * Reads an entry such as {@code {fault: slow, delay: [50 ms, 100 ms], links: into, for: 10 s}}; the keys are those of a step of a schedule
     * but {@code at}, and a target that is not named is the leader.
     *
     * @param path the key that the entry is under
     * @param worlds in which they are to run
     * @param backend which is to run them
     * @return by a name that says all of it, in the order of the file
     * @throws ProfileException naming file, line, column, key and what would be right
     */
    public static List<ScheduleChoice.Once> read(String file, String path, Yaml.Mapping entry, List<World> worlds,
            String backend) {
        Fields own = Fields.of(file, path, entry,
                ScheduleReader.STEP.stream().filter(key -> !key.equals(AT)).toList());
        Optional<FaultForm> form = ScheduleReader.form(own.text(FAULT));
        if (form.filter(known -> !known.restarts()).isPresent()) {
            own.value(FOR);
        }
        List<Map<String, Yaml>> combinations = new ArrayList<>(List.of(new LinkedHashMap<>()));
        for (Map.Entry<String, Yaml> field : entry.fields().entrySet()) {
            combinations = times(combinations, field.getKey(), items(field));
            if (combinations.size() > MOST) {
                throw new ProfileException(file, entry.place(), path + ": the lists expand to more than " + MOST
                        + " combinations. Shorten the lists.");
            }
        }
        List<ScheduleChoice.Once> faults = new ArrayList<>();
        for (Map<String, Yaml> fields : combinations) {
            String name = name(fields);
            boolean aimed = form.filter(FaultForm::aimed).isPresent();
            faults.add(new ScheduleChoice.Once(name,
                    ScheduleReader.step(step(file, path, entry, fields, aimed), worlds, backend)));
        }
        return faults;
    }

    private static List<Yaml> items(Map.Entry<String, Yaml> field) {
        // One pair of sites is a single value. Only a list of pairs expands.
        return field.getValue() instanceof Yaml.Sequence list && !field.getKey().equals(FAULT)
                && !list.items().isEmpty()
                && (!field.getKey().equals(StepSites.BETWEEN) || list.items().get(0) instanceof Yaml.Sequence)
                        ? list.items()
                        : List.of(field.getValue());
    }

    private static List<Map<String, Yaml>> times(List<Map<String, Yaml>> combinations, String key, List<Yaml> items) {
        List<Map<String, Yaml>> more = new ArrayList<>();
        for (Map<String, Yaml> fields : combinations) {
            for (Yaml item : items) {
                Map<String, Yaml> one = new LinkedHashMap<>(fields);
                one.put(key, item);
                more.add(one);
            }
        }
        return more;
    }

    /** "slow, delay 50 ms, for 10 s". */
    private static String name(Map<String, Yaml> fields) {
        return fields.entrySet().stream().map(field -> (field.getKey().equals(FAULT) ? "" : field.getKey() + " ")
                + text(field.getKey(), field.getValue())).collect(Collectors.joining(", "));
    }

    private static String text(String key, Yaml value) {
        if (value instanceof Yaml.Sequence list) {
            return list.items().stream().map(item -> text(key, item)).collect(Collectors.joining(" and "));
        }
        return value instanceof Yaml.Scalar scalar ? released(key, scalar) : "";
    }

    /** The name is recorded, so an alias gives way to the released word. */
    private static String released(String key, Yaml.Scalar value) {
        return Aliases.WORDS.resolve(value.text().strip(),
                key.equals(FAULT) ? FaultForm.ALL.keySet() : ScheduleReader.TARGETS);
    }

    private static Fields step(String file, String path, Yaml.Mapping entry, Map<String, Yaml> fields,
            boolean aimed) {
        Map<String, Yaml> all = new LinkedHashMap<>(fields);
        Map<String, Yaml.Place> places = new LinkedHashMap<>(entry.keyPlaces());
        all.put(AT, new Yaml.Scalar(BEGIN, entry.place()));
        places.put(AT, entry.place());
        if (aimed && !fields.containsKey(ScheduleReader.TARGET)
                && StepSites.KEYS.stream().noneMatch(fields::containsKey)) {
            all.put(ScheduleReader.TARGET, new Yaml.Scalar(LEADER, entry.place()));
            places.put(ScheduleReader.TARGET, entry.place());
        }
        return Fields.of(file, path, new Yaml.Mapping(all, places, entry.place()), List.of());
    }
}
