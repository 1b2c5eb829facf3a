package dev.longhaul.chaos.input;

import dev.longhaul.text.Nearest;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The messages for a user who mistypes a property's name or asks for its help. */
final class PropertyHints {
    /** Names that users of other tools try, and what Longhaul calls them. */
    private static final Map<String, String> FOREIGN_NAMES = Map.of("world", "-Dregions=NAME", "worlds",
            "-Dregions=NAMES", "nodes", "-Dregions=FILE.yaml with a topology of that size", "heartbeat",
            "-Dtimeouts=MIN-MAX/HEARTBEAT", "backend", "-Dcluster=NAME", "duration", "-Dbudget=TIME", "time",
            "-Dbudget=TIME", "schedule", "-Dfaults=FILE.yaml", "clients", "-Dworkload=KIND", "products",
            "-Dsystems=NAMES");
    private static final Map<String, String> EXAMPLES = Map.of("TIME", "2s", "N", "3", "on/off", "on");
    private static final List<String> SPELLINGS = Settings.all().stream()
            .filter(setting -> !Settings.OBJECTIVES.contains(setting)).flatMap(setting -> setting.spellings().stream())
            .toList();

    private PropertyHints() {
    }

    /**
     * Maven passes all system properties, so only an unknown name that is close to a setting's name is an error.
     *
     * @throws BadChoice if the name is an unknown objective, or differs from a setting by one edit or one swap
     */
    static void refuseTypo(String name, String value) {
        if (name.startsWith(Settings.OBJECTIVE_PREFIX)) {
            throw new BadChoice(name, value, "unknown objective; did you mean '"
                    + Choices.nearest(name, Settings.OBJECTIVES.stream().map(Setting::name).toList()).orElseThrow()
                    + "'?");
        }
        for (String known : SPELLINGS) {
            int edits = Nearest.distance(name, known);
            if (known.length() > 3 && (edits == 1 || edits == 2 && haveSameLetters(name, known))) {
                throw new BadChoice(name, value, "unknown property; did you mean -D" + known + "?");
            }
        }
    }

    private static boolean haveSameLetters(String one, String other) {
        return Arrays.equals(one.chars().sorted().toArray(), other.chars().sorted().toArray());
    }

    /** The error for an unknown property. */
    static String unknown(String name) {
        String ours = FOREIGN_NAMES.get(name.toLowerCase(Locale.ROOT));
        String hint = ours == null ? Nearest.hint(name, SPELLINGS) : ". Use " + ours + " instead.";
        return "unknown property" + (hint.isEmpty() ? ". 'longhaul run --help-all' lists all properties." : hint);
    }

    static boolean asksForObjectives(String name, String value) {
        return (name + ".").startsWith(Settings.OBJECTIVE_PREFIX) && value.strip().equals("help");
    }

    /** The answer to {@code -Dobjective=help}. */
    static String objectives() {
        return Settings.OBJECTIVES.stream().map(objective -> objective.name() + "=" + EXAMPLES.get(objective.label()))
                .collect(Collectors.joining(", ", "Objectives, with example values: ", ""));
    }
}
