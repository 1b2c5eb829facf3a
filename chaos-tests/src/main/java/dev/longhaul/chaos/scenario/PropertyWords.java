package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.text.Aliases;
import dev.longhaul.text.Nearest;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The names of {@link Properties}, their defaults, and the words that they take. */
final class PropertyWords {
    static final String LINKS = "links";
    static final String OBJECTIVE = "objective";
    static final String OBJECTIVE_PREFIX = OBJECTIVE + ".";
    /** The budget where other systems stand in the run: some take half a minute for each failover. */
    static final String BUDGET_OF_OTHERS = "10m";
    private static final long DAY = 24L * 3600 * 1_000_000_000;
    /** How long the twin is quiet: "fits" needs four days. */
    static final Map<String, Long> TWINS = new TreeMap<>(Map.of("off", 0L, "on", 4 * DAY, "month", 30 * DAY));

    /** What others call it, and how it is said here. */
    private static final Map<String, String> ELSEWHERE = Map.of("world", "-Dregions=NAME", "worlds",
            "-Dregions=NAMES",
            "nodes", "-Dregions=FILE.yaml with a topology of that size", "heartbeat", "-Dtimeouts=MIN-MAX/HEARTBEAT",
            "backend", "-Dcluster=NAME", "duration", "-Dbudget=TIME", "time", "-Dbudget=TIME", "schedule",
            "-Dfaults=FILE.yaml", "clients", "-Dworkload=KIND", "products",
            "-Dsystems=NAMES");

    /** Name to default, in the order in which help lists them. */
    static final Map<String, String> DEFAULTS = defaults();

    /** What the run of the decision page has in place of some defaults. */
    static final Map<String, String> DECISION = Map.of("systems", "longhaul,etcd,openbao", "regions", "us-eu-ap",
            "faults",
            "kill,region,cut-off", "suites", "TimeToLeader,SplitBrain,WriteLatency,ElectionFrequency,Revocation",
            "twin",
            "off",
            "budget", "17m");

    /** And where options are compared: some have their database far away, and take a write a second then, after seconds. */
    static final Map<String, String> OF_OPTIONS = Map.of(ClientChoices.RATE, "1", ClientChoices.KEYS, "100",
            ClientChoices.TIMEOUT, "10s");

    private PropertyWords() {
    }

    /** @throws BadChoice if the name is a misspelling of one of ours: one edit away, or two letters changed places */
    static void refuseSlip(String name, String value) {
        for (String ours : Aliases.NAMES.with(DEFAULTS.keySet())) {
            if (ours.length() > 3 && (Nearest.distance(name, ours) == 1 || changedPlaces(name, ours))) {
                throw new BadChoice(name, value, "unknown property; did you mean -D" + ours + "?");
            }
        }
    }

    /** Of a property that is not ours. */
    static String unknown(String name) {
        String said = ELSEWHERE.get(name.toLowerCase(Locale.ROOT));
        String hint = Nearest.hint(name, Aliases.NAMES.with(DEFAULTS.keySet()));
        return "ignoring unknown property -D" + name
                + (said != null
                        ? ". Use " + said + " instead."
                        : hint.isEmpty() ? ". 'longhaul run --help' lists all properties." : hint);
    }

    private static boolean changedPlaces(String name, String ours) {
        return Nearest.distance(name, ours) == 2 && Arrays.equals(name.chars().sorted().toArray(),
                ours.chars().sorted().toArray());
    }

    /** What the property is for and which values it takes. */
    static String help(String name) {
        List<Property> described = Property.only(List.of(name));
        if (described.isEmpty()) {
            return "Objectives, with example values: " + String.join(", ", ObjectiveChoices.examples());
        }
        List<String> values = switch (name) {
            case "regions" -> World.names();
            case "systems" -> SystemChoices.names();
            case "options" -> OptionChoices.names();
            case ClientChoices.KIND -> Workload.Kind.names();
            case "faults" -> FaultChoices.words();
            case "suites" -> suites();
            default -> List.of();
        };
        Property property = described.get(0);
        return "-D" + property.spellings().get(0) + ": " + property.description() + " Default: "
                + property.shownDefault() + "."
                + (values.isEmpty() ? "" : System.lineSeparator() + Choices.listed(values))
                + (name.equals(TopologyChoices.SITES) ? System.lineSeparator() + SiteHelp.text() : "");
    }

    /** Names of all suites. */
    static List<String> suites() {
        return List.of(Suite.values()).stream().map(Suite::text).toList();
    }

    private static Map<String, String> defaults() {
        Map<String, String> defaults = new LinkedHashMap<>();
        Property.ALL.stream().filter(property -> !property.name().startsWith(OBJECTIVE_PREFIX))
                .forEach(property -> defaults.put(property.name(), property.byDefault()));
        return Collections.unmodifiableMap(defaults);
    }
}
