package dev.longhaul.chaos.tool.distance;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.DistanceChoices;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.WordList;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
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
 * @param topology the user's own, which is stretched to each RTT; empty for three equidistant nodes
 */
public record DistancePlan(List<Long> distances, List<Long> measured, List<SystemChoice> systems, long seed,
        Map<String, String> given, Optional<World> topology) {
    /** The round trips that are simulated. */
    public static final String DISTANCES = "distances";
    /** Those that have trials on real nodes. */
    public static final String MEASURED = "measured";
    private static final Setting<List<Long>> SIMULATED_RTTS = Setting
            .of("Distances", DISTANCES, "LIST", DistancePlan::simulatedRtts).byDefault("1,8,18,50,100,150,300")
            .help("RTTs to simulate, in whole ms.");
    private static final Setting<List<Long>> MEASURED_RTTS = Setting
            .of("Distances", MEASURED, "LIST", DistanceChoices::parse)
            .byDefault("1,18,150").help("RTTs in ms to test on real nodes in addition to the simulation, or `none`.");
    private static final Setting<?> SYSTEMS = Settings.SYSTEMS.byDefault("etcd,openbao");
    private static final Setting<?> TIMEOUTS = Settings.TIMEOUTS.byDefault("default");
    private static final Setting<?> TOPOLOGY = Setting.of("Distances", Settings.REGIONS.name(), "NAME",
            Settings.REGIONS.parser()).help("A topology to stretch, in place of three equidistant nodes.");
    private static final Setting<?> SEED = Settings.SEED.byDefault("1");
    /** The properties of {@code longhaul distance}, with its defaults. */
    public static final List<Setting<?>> SETTINGS = List.of(SIMULATED_RTTS, MEASURED_RTTS, SYSTEMS, TIMEOUTS,
            TOPOLOGY, Settings.SITES,
            Settings.TRIALS, Settings.BUDGET, SEED, Settings.CLIENT_RATE, Settings.CLIENT_KEYS, Settings.CLIENT_TIMEOUT,
            Settings.CLUSTER, Settings.LINKS, Settings.IMAGE_NODE, Settings.IMAGE_TOXIPROXY, Settings.IMAGE_JRE,
            Settings.IMAGE_LINKS, Settings.IMAGE_PACKETS, Settings.VERBOSE);
    private static final String CLUSTER = "cluster";
    private static final long MILLISECOND = 1_000_000;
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
        List<String> taken = SETTINGS.stream().map(Setting::name).toList();
        all.forEach((name, value) -> {
            if (takes(name) && !taken.contains(name)) {
                throw new BadChoice(Settings.typedName(name), value, "'longhaul distance' does not support this "
                        + "property, because it sets its own faults. It accepts -D"
                        + String.join(", -D", taken));
            }
        });
        Map<String, String> chosen = new TreeMap<>(all);
        chosen.keySet()
                .removeIf(name -> !taken.contains(name) || name.equals(DISTANCES) || Settings.named(name).isEmpty());
        boolean simulated = chosen.getOrDefault(CLUSTER, "").strip().equals(Backend.SIMULATED);
        if (simulated) {
            chosen.remove(CLUSTER);
        }
        Stream.of(SYSTEMS, TIMEOUTS, SEED)
                .forEach(setting -> chosen.putIfAbsent(setting.name(), setting.defaultText()));
        RunConfig config = new RunProperties(chosen).run(1);
        config.systems().forEach(DistancePlan::refuseOtherElections);
        List<Long> measured = simulated ? List.of() : MEASURED_RTTS.read(all);
        if (simulated && all.containsKey(MEASURED)) {
            throw new BadChoice(MEASURED, all.get(MEASURED),
                    "-D" + CLUSTER + "=simulated runs no trials on real nodes. Remove one of the two "
                            + "properties.");
        }
        Optional<World> topology = topology(config);
        SortedSet<Long> distances = new TreeSet<>(SIMULATED_RTTS.read(all));
        topology.ifPresent(world -> distances.add(Distances.longest(world)));
        return new DistancePlan(List.copyOf(distances), measured, config.systems(), config.seed(), chosen, topology);
    }

    /** Whether a property means something here, if only to be refused. */
    public static boolean takes(String name) {
        return names().contains(name) || name.startsWith("objective.");
    }

    private static Set<String> names() {
        Set<String> names = new TreeSet<>(List.of(DISTANCES, MEASURED));
        Settings.all().forEach(setting -> names.add(setting.name()));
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
        return Stream.of(SIMULATED_RTTS, MEASURED_RTTS).filter(setting -> "help".equals(all.get(setting.name())))
                .map(Setting::longHelp).reduce((first, second) -> first + System.lineSeparator() + second)
                .or(() -> new RunProperties(all).help());
    }

    private static List<Long> simulatedRtts(String name, String value) {
        List<Long> rtts = DistanceChoices.parse(name, value);
        if (rtts.isEmpty()) {
            throw new BadChoice(name, value, "at least one RTT is needed, such as 1,18,150.");
        }
        return rtts;
    }

    /** Returns the user's own topology, if they gave one. */
    private static Optional<World> topology(RunConfig config) {
        Setting<?> setting = config.values().has(Settings.SITES) ? Settings.SITES : Settings.REGIONS;
        if (!config.values().has(setting)) {
            return Optional.empty();
        }
        World world = config.worlds().getFirst();
        if (config.worlds().size() > 1 || !DistanceChoices.stretches(config, world)) {
            throw new BadChoice(setting.name(), config.settings().get(setting.name()),
                    "'longhaul distance' needs one topology, with clients and at least two sites.");
        }
        return Optional.of(world);
    }

    /** Virtual time has Raft's elections alone, among nodes that all vote. */
    private static void refuseOtherElections(SystemChoice system) {
        if (!system.hasElectionTimer()) {
            throw new BadChoice("systems", system.name(),
                    "'longhaul distance' needs a system in which all nodes vote and the election timeout is "
                            + "configurable, such as etcd, openbao, vault, consul or longhaul. Use 'longhaul run' to "
                            + "test this system in your own topologies.");
        }
    }

    /** Round trips at which bad links are simulated, too: the usual ones, else the shortest and the longest. */
    List<Long> withBadLinks() {
        return distances.containsAll(BAD_LINKS)
                ? BAD_LINKS
                : Stream.of(distances.get(0), distances.get(distances.size() - 1)).distinct().toList();
    }

    /** Returns the RTT at which clusters start if the user gave no topology. */
    long evenRtt() {
        return (measured.isEmpty() ? distances : measured).getFirst();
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
        return trips.stream().map(trip -> Numbers.significant((double) trip / MILLISECOND))
                .collect(Collectors.joining(", ")) + " ms";
    }

    /** The run that tests one of the systems on real nodes, by default in the topology that {@code folder} holds. */
    public RunConfig realRun(SystemChoice system, Path folder) {
        Map<String, String> run = new TreeMap<>(given);
        run.put("systems", system.described().map(one -> named(one.name())).orElse(system.name()));
        if (topology.isEmpty()) {
            run.put("regions", EvenWorld.file(folder, evenRtt()).toString());
        }
        run.put(DISTANCES, measured.stream().map(rtt -> Long.toString(rtt / MILLISECOND))
                .collect(Collectors.joining(",")));
        run.put("faults", "cut-off");
        run.put("suites", "TimeToLeader,WriteLatency,ElectionFrequency");
        run.put("disturbances", "none");
        run.put("twin", "off");
        if (!Host.isLinux()) {
            // a fallback to the simulation would pass for a measurement
            run.merge(CLUSTER, Backend.CONTAINERS,
                    (chosen, containers) -> chosen.strip().equals(Backend.AUTO) ? containers : chosen);
        }
        return RunProperties.ofCommandLine(run).run(seed);
    }

    /** As it was given: a path stays one. */
    private String named(String name) {
        return WordList.list(given.get("systems")).stream()
                .filter(word -> word.equals(name) || Path.of(word).getFileName().toString().startsWith(name + "."))
                .findFirst().orElse(name);
    }
}
