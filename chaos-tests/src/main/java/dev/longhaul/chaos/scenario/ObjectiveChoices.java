package dev.longhaul.chaos.scenario;

import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.measure.Objectives;
import dev.longhaul.text.Durations;
import dev.longhaul.text.NumberText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The properties {@code -Dobjective.NAME=LIMIT}: limits behind the verdicts, and those of the decision page. */
final class ObjectiveChoices {
    private static final long MOST = 1_000_000;

    private ObjectiveChoices() {
    }

    /** All names that can be set. */
    static List<String> names() {
        List<String> names = new ArrayList<>(Objectives.settable());
        names.addAll(Goals.names());
        return names;
    }

    /** An example of each, for help. */
    static List<String> examples() {
        return names().stream().map(name -> PropertyWords.OBJECTIVE_PREFIX + name
                + (name.equals(Goals.ENFORCE) ? "=on" : isTime(name) ? "=2s" : "=3")).toList();
    }

    /**
     * Name to limit: times in ns, the switch as 1 or 0.
     *
     * @param given all properties
     * @throws BadChoice naming the property, the value and what would be right
     */
    static Map<String, Long> of(Map<String, String> given) {
        Map<String, Long> objectives = new TreeMap<>();
        given.forEach((property, value) -> {
            if (property.startsWith(PropertyWords.OBJECTIVE_PREFIX)) {
                String name = property.substring(PropertyWords.OBJECTIVE_PREFIX.length());
                if (!names().contains(name)) {
                    throw new BadChoice(property, value, "unknown objective; did you mean 'objective."
                            + Choices.nearest(name, names()).orElseThrow() + "'?");
                }
                objectives.put(name, limit(property, name, value.strip()));
            }
        });
        return objectives;
    }

    private static boolean isTime(String name) {
        return name.startsWith("time") || Goals.names().contains(name);
    }

    private static long limit(String property, String name, String value) {
        if (name.equals(Goals.ENFORCE)) {
            return Choices.isOn(property, value) ? 1 : 0;
        }
        if (!isTime(name)) {
            OptionalLong number = NumberText.whole(value);
            if (number.isPresent() && number.getAsLong() >= 1 && number.getAsLong() <= MOST) {
                return number.getAsLong();
            }
            throw new BadChoice(property, value, "invalid number. Use a whole number from 1 to " + MOST + ".");
        }
        boolean mayBeNone = Goals.names().contains(name);
        long nanos;
        try {
            nanos = mayBeNone && value.equals("0") ? 0 : Durations.nanos(value);
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(property, value, wrong.getMessage());
        }
        if (nanos == 0 && !mayBeNone) {
            throw new BadChoice(property, value, "the duration must be above 0.");
        }
        return nanos;
    }
}
