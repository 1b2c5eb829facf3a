package dev.longhaul.chaos.distance;

import dev.longhaul.chaos.engine.Host;
import dev.longhaul.chaos.scenario.BadChoice;
import dev.longhaul.chaos.scenario.Properties;
import dev.longhaul.chaos.scenario.Selection;
import dev.longhaul.chaos.scenario.SystemChoice;
import dev.longhaul.text.Durations;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.WordList;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a person chose to see over distance.
 *
 * @param distances round trips that are simulated, ns, ascending
 * @param measured those with trials on real nodes, too; none where all is simulated
 * @param systems each with its settings
 * @param seed of every random stream
 * @param given properties of the main job, as they were given
 */
public record DistancePlan(List<Long> distances, List<Long> measured, List<SystemChoice> systems, long seed,
        Map<String, String> given) {
    /** The round trips that are simulated. */
    public static final String DISTANCES = "distances";
    /** Those that have trials on real nodes. */
    public static final String MEASURED = "measured";
    private static final Map<String, String> USUAL = Map.of(DISTANCES, "1,8,18,50,100,150,300", MEASURED, "1,18,150",
            "systems", "etcd,openbao", "timeouts", "default", "seed", "1");
    /** What the main job takes and this one does, too. */
    private static final List<String> TAKEN = List.of("systems", "timeouts", "seed", "cluster", "links", "image.node",
            "image.toxiproxy", "image.jre", "trials", "budget", "client.rate", "client.keys", "client.timeout");
    private static final String NONE = "none";
    private static final String CLUSTER = "cluster";
    private static final String SIMULATED = "simulated";
    private static final long MILLISECOND = 1_000_000;
    private static final long LONGEST = 2000 * MILLISECOND;
    /** Between two regions of one country, and on two continents. */
    private static final List<Long> BAD_LINKS = List.of(18 * MILLISECOND, 150 * MILLISECOND);

    public DistancePlan {
        distances = List.copyOf(distances);
        measured = List.copyOf(measured);
        systems = List.copyOf(systems);
    }

    /**
     * Reads the choices.
     *
     * @param all properties of any origin; those that are nobody's of ours are left alone
     * @throws BadChoice naming the property, the value and what would be right
     */
    public static DistancePlan of(Map<String, String> all) {
        Map<String, String> ours = new TreeMap<>();
        all.forEach((name, value) -> {
            if (TAKEN.contains(name)) {
                ours.put(name, value);
            } else if (Properties.all().containsKey(name) || name.startsWith("objective.")) {
                throw new BadChoice(name, value, "'longhaul distance' does not support this property, because it "
                        + "sets its own topologies and faults. It accepts "
                        + Stream.concat(Stream.of(DISTANCES, MEASURED), TAKEN.stream())
                                .map(taken -> "-D" + taken).collect(Collectors.joining(", ")));
            }
        });
        boolean simulated = ours.getOrDefault(CLUSTER, "").strip().equals(SIMULATED);
        if (simulated) {
            ours.remove(CLUSTER);
        }
        Map<String, String> chosen = new TreeMap<>(ours);
        List.of("systems", "timeouts", "seed").forEach(name -> chosen.putIfAbsent(name, USUAL.get(name)));
        Selection selection = new Properties(chosen).selection(1);
        selection.systems().forEach(DistancePlan::refuseOtherElections);
        List<Long> measured = simulated || value(all, MEASURED).equals(NONE) ? List.of() : trips(all, MEASURED);
        if (simulated && all.containsKey(MEASURED)) {
            throw new BadChoice(MEASURED, all.get(MEASURED),
                    "-D" + CLUSTER + "=" + SIMULATED + " runs no trials on real nodes. Remove one of the two "
                            + "properties.");
        }
        return new DistancePlan(trips(all, DISTANCES), measured, selection.systems(), selection.seed(), chosen);
    }

    /** Whether a property means something here, if only to be refused. */
    public static boolean takes(String name) {
        return names().contains(name) || name.startsWith("objective.");
    }

    private static Set<String> names() {
        Set<String> names = new TreeSet<>(Properties.all().keySet());
        names.addAll(List.of(DISTANCES, MEASURED));
        return names;
    }

    /** @throws BadChoice if one of them is nobody's, where all are meant for this program */
    public static void refuseUnknown(Map<String, String> all) {
        all.keySet().stream().filter(name -> !takes(name)).findFirst().ifPresent(name -> {
            throw new BadChoice(name, all.get(name), "unknown property" + Nearest.hint(name, names()));
        });
    }

    /** Where one of the choices is {@code help}: the words that may stand there. */
    public static Optional<String> help(Map<String, String> all) {
        List<String> help = Stream.of(DISTANCES, MEASURED).filter(name -> all.getOrDefault(name, "").equals("help"))
                .map(name -> "-D" + name + ": a list of RTTs in ms, such as " + USUAL.get(name)
                        + (name.equals(MEASURED) ? ", or none" : ""))
                .toList();
        return help.isEmpty() ? new Properties(all).help() : Optional.of(String.join(System.lineSeparator(), help));
    }

    private static String value(Map<String, String> all, String name) {
        return all.getOrDefault(name, USUAL.get(name)).strip();
    }

    private static List<Long> trips(Map<String, String> all, String name) {
        String value = value(all, name);
        List<Long> trips = WordList.list(value).stream().map(word -> trip(name, value, word)).sorted().toList();
        if (trips.stream().distinct().count() < trips.size()) {
            throw new BadChoice(name, value, "an RTT is listed twice. Remove the duplicate.");
        }
        return trips;
    }

    private static long trip(String name, String value, String word) {
        long nanos;
        try {
            nanos = Durations.nanos(word, "ms");
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(name, value,
                    "invalid RTT '" + word + "'. Use a list of RTTs in ms, such as " + USUAL.get(name) + ".");
        }
        if (nanos < MILLISECOND || nanos > LONGEST || nanos % MILLISECOND != 0) {
            throw new BadChoice(name, value,
                    "invalid RTT '" + word + "'. Use a whole number of milliseconds from 1 to " + LONGEST / MILLISECOND
                            + ".");
        }
        return nanos;
    }

    /** Virtual time has Raft's elections alone, among nodes that all vote. */
    private static void refuseOtherElections(SystemChoice system) {
        if (!system.hasElectionTimer()) {
            throw new BadChoice("systems", system.name(),
                    "'longhaul distance' needs a system in which all nodes vote and the election timeout is "
                            + "configurable, such as etcd, openbao, vault or longhaul. Use 'longhaul run' to test "
                            + "this system in your own topologies.");
        }
    }

    /** Round trips at which bad links are simulated, too: the usual ones, else the shortest and the longest. */
    List<Long> withBadLinks() {
        return distances.containsAll(BAD_LINKS)
                ? BAD_LINKS
                : Stream.of(distances.get(0), distances.get(distances.size() - 1)).distinct().toList();
    }

    /** What is to come, for people. */
    public String text() {
        String names = systems.stream().map(SystemChoice::name).collect(Collectors.joining(", "));
        return "Longhaul distance: " + names + ". Simulated RTTs: " + milliseconds(distances) + ". "
                + (measured.isEmpty()
                        ? "No trials run on real nodes."
                        : "RTTs tested on real nodes: " + milliseconds(measured) + ".");
    }

    private static String milliseconds(List<Long> trips) {
        return trips.stream().map(trip -> Long.toString(trip / MILLISECOND)).collect(Collectors.joining(", ")) + " ms";
    }

    /** The run of the main job that tries one of the systems on real nodes, in worlds of {@code folder}. */
    public Selection real(SystemChoice system, Path folder) {
        Map<String, String> run = new TreeMap<>(given);
        run.put("systems", system.described().map(one -> named(one.name())).orElse(system.name()));
        run.put("regions", measured.stream().map(trip -> EvenWorld.file(folder, trip).toString())
                .collect(Collectors.joining(",")));
        run.put("faults", "kill");
        run.put("suites", "TimeToLeader,WriteLatency,ElectionFrequency");
        run.put("twin", "off");
        if (!Host.isLinux()) {
            // a fallback to the simulation would pass for a measurement
            run.merge(CLUSTER, "containers",
                    (chosen, containers) -> chosen.strip().equals("auto") ? containers : chosen);
        }
        return new Properties(run).selection(seed);
    }

    /** As it was given: a path stays one. */
    private String named(String name) {
        return WordList.list(given.get("systems")).stream()
                .filter(word -> word.equals(name) || Path.of(word).getFileName().toString().startsWith(name + "."))
                .findFirst().orElse(name);
    }
}
