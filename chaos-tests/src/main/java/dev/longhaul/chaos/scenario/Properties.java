package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.chaos.schedule.Scenario;
import dev.longhaul.chaos.schedule.ScheduleChoice;
import dev.longhaul.chaos.schedule.ScheduleReader;
import dev.longhaul.chaos.system.InstallationFile;
import dev.longhaul.chaos.system.InstalledSystem;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.ProfileException;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.regions.World;
import dev.longhaul.regions.Yaml;
import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.NumberText;
import dev.longhaul.text.UserPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties by which a run is chosen ({@code -Dregions=...} of Maven, {@code --regions ...} of the command line), with their
 * defaults and the words they take.
 */
public final class Properties {
    private static final String TIMEOUTS = "timeouts";
    private static final String INSTALLATION = "installation";
    private static final String CONTAINERS = "containers";
    private static final Pattern IMAGE = Pattern.compile("[a-z0-9][a-zA-Z0-9._:/@-]*");
    /** Trials of each kind in a cell at most. */
    public static final int MOST_TRIALS = 100_000;
    /** How schedules read settings of nodes: as these properties do. */
    public static final ScheduleReader.Settings SETTINGS = new ScheduleReader.Settings(
            text -> cured(Properties::timeouts, text), text -> cured(word -> protection(word), text));

    private final GivenProperties given;
    /** Released name to the name that the user typed, for error messages. */
    private final Map<String, String> spellings = new TreeMap<>();
    private final boolean verbose;

    /**
     * @param all properties of any origin; those that are not ours are left alone unless one is a slip of ours
     * @throws BadChoice naming a property that is a misspelling of ours
     */
    public Properties(Map<String, String> all) {
        Map<String, String> ours = new TreeMap<>();
        all.keySet().forEach(name -> spellings.put(Property.released(name), name));
        Property.released(all).forEach((name, value) -> {
            if (name.equals(PropertyWords.OBJECTIVE) && value.strip().equals("help")) {
                ours.put(name, value);
            } else if (PropertyWords.DEFAULTS.containsKey(name) || name.startsWith(PropertyWords.OBJECTIVE_PREFIX)) {
                ours.put(name, value);
            } else {
                PropertyWords.refuseSlip(name, value);
            }
        });
        String loud = ours.getOrDefault(Property.VERBOSE, "off").strip();
        verbose = !loud.equals("help") && (loud.isEmpty() || Choices.isOn(Property.VERBOSE, loud));
        given = new GivenProperties(ours);
    }

    /** Whether the user asked for one line per trial. */
    public boolean verbose() {
        return verbose;
    }

    /** Reads a selection; an error names the property as the user typed it. */
    private Selection asTyped(Supplier<Selection> reading) {
        try {
            return reading.get();
        } catch (BadChoice wrong) {
            String typed = spellings.getOrDefault(wrong.property(), wrong.property());
            throw typed.equals(wrong.property()) ? wrong : new BadChoice(typed, wrong.value(), wrong.cure());
        }
    }

    /** What is to be said of properties where all are meant for this program; a line each. */
    public static List<String> remarks(Map<String, String> all) {
        return Stream.concat(unknown(all).stream(), new Properties(all).thousands().stream()).toList();
    }

    /** What is to be said of properties that are not ours, where all are meant for this program; a line each. */
    static List<String> unknown(Map<String, String> all) {
        return all.keySet().stream().map(Property::released)
                .filter(name -> !PropertyWords.DEFAULTS.containsKey(name)
                        && !name.startsWith(PropertyWords.OBJECTIVE_PREFIX))
                .map(PropertyWords::unknown).toList();
    }

    /** What is to be said of numbers that some people write for thousands; a line each. */
    public List<String> thousands() {
        return Stream.of(TIMEOUTS, ClientChoices.RATE).filter(given::has)
                .flatMap(name -> NumberText.thousands(given.value(name)).map(remark -> "-D" + name + ": " + remark)
                        .stream())
                .toList();
    }

    /** Where one of the choices is {@code help}: the words that may stand there. */
    public Optional<String> help() {
        return given.all().entrySet().stream().filter(entry -> entry.getValue().equals("help"))
                .map(entry -> PropertyWords.help(entry.getKey()))
                .reduce((a, b) -> a + System.lineSeparator() + b);
    }

    /**
     * Reads the choices.
     *
     * @param freshSeed taken when none is given
     * @throws BadChoice naming the property, the value and what would be right
     */
    public Selection selection(long freshSeed) {
        long seed = seed(freshSeed);
        return asTyped(() -> selection(seed, given.command("mvn verify -Pcross-region", seed)));
    }

    /**
     * Reads the choices of a run that somebody needs who has to choose between systems: with other defaults, and tokens and secrets withdrawn.
     *
     * @param freshSeed taken when none is given
     * @throws BadChoice naming the property, the value and what would be right
     */
    public Selection decision(long freshSeed) {
        long seed = seed(freshSeed);
        Map<String, String> all = new TreeMap<>(PropertyWords.DECISION);
        if (given.has(INSTALLATION)) {
            all.keySet().removeAll(List.of(SystemChoices.PROPERTY, "regions", "faults"));
        } else if (given.has(OptionChoices.PROPERTY)) {
            all.remove(SystemChoices.PROPERTY);
            all.putAll(PropertyWords.OF_OPTIONS);
        }
        if (TopologyChoices.chosen(given)) {
            all.remove(TopologyChoices.REGIONS);
        }
        all.putAll(given.all());
        String command = given.command(given.has(INSTALLATION)
                ? "java -jar chaos-tests/target/longhaul.jar decision"
                : "mvn verify -Pdecision", seed);
        return asTyped(() -> new Properties(all).selection(seed, command).withRealProducts());
    }

    /** A system that already runs: it stands where it stands, and alone in its run. */
    private Selection installed(long seed, String command) {
        for (String other : List.of(SystemChoices.PROPERTY, OptionChoices.PROPERTY, "regions", TopologyChoices.SITES,
                TIMEOUTS, "protection", "cluster", PropertyWords.LINKS)) {
            given.refuse(other,
                    "cannot be combined with -Dexisting-cluster, because that cluster"
                            + " has its own nodes and settings. Remove this property.");
        }
        InstalledSystem system = InstallationFile.read(file(INSTALLATION),
                variable -> Optional.ofNullable(System.getenv(variable)));
        Set<Suite> suites = suites();
        if (suites.contains(Suite.REGION_LOSS)) {
            throw new BadChoice("suites", given.value("suites"),
                    "on an existing cluster, Longhaul can only fail the leader's region."
                            + " Use -Dfaults=region instead of the RegionLoss suite.");
        }
        List<SystemChoice> systems = List
                .of(new SystemChoice(Optional.of(system.described()), List.of(system.described().usual()
                        .orElseThrow(() -> new BadChoice(INSTALLATION, given.value(INSTALLATION),
                                "the descriptor named by 'like' has no 'timeouts' key. Add one, so"
                                        + " that Longhaul knows how long to wait for a leader.")))));
        Set<TrialKind> faults = InstalledFaults.of(system,
                given.has("faults") ? Optional.of(given.words("faults")) : Optional.empty());
        return measuring(List.of(system.installation().world()), systems, INSTALLATION, images(Optional.empty()),
                suites)
                .faults(faults, List.of()).installation(system).selection(seed, command);
    }

    /** What a run that answers suites takes, whoever starts its nodes. */
    private SelectionBuilder measuring(List<World> worlds, List<SystemChoice> systems, String backend,
            ImageNames images, Set<Suite> suites) {
        return new SelectionBuilder(worlds, systems, backend, images).suites(suites).trials(trials())
                .budget(budget(systems)).clients(underLoad(), workload(systems)).objectives(objectives())
                .beside(documented(), added());
    }

    private Selection selection(long seed, String command) {
        if (given.has(INSTALLATION)) {
            return installed(seed, command);
        }
        given.refuse("for", "only chaos mode uses this property. Use -Dbudget to limit the time of this run.");
        List<World> worlds = worlds();
        List<SystemChoice> systems = systems();
        if (systems.stream().noneMatch(SystemChoice::own)) {
            given.refuse("protection",
                    "this setting applies only to the built-in node. Remove it, or add longhaul to -Dsystems.");
        }
        Set<Suite> suites = suites();
        List<String> faults = faults(suites);
        List<ScheduleChoice> schedules = new ArrayList<>(
                worked(FaultChoices.schedules(faults, worlds, backend(systems), SETTINGS)));
        boolean named = suites.contains(Suite.REGION_LOSS);
        if (FaultChoices.kinds(faults).contains(TrialKind.REGION_LOSS)
                && systems.stream().anyMatch(system -> system.traits().leaderless())) {
            // beside the region of a leader, which not all of them have, all lose the same ones
            suites.add(Suite.REGION_LOSS);
        }
        if (suites.contains(Suite.REGION_LOSS)) {
            schedules.add(new ScheduleChoice.EachRegion(named));
        }
        ImageNames images = images(ProxyChoice.of(given, backend(), systems, worlds, schedules));
        if (given.direct()) {
            DirectLinks.check(worlds, FaultChoices.kinds(faults), schedules, suites);
        }
        if (!schedules.isEmpty()) {
            suites.add(Suite.SAFETY);
        }
        return measuring(worlds, systems, backend(systems), images, suites)
                .nodes(protection(), nodeFlags(systems, worlds))
                .faults(FaultChoices.kinds(faults), schedules).twin(twin()).selection(seed, command);
    }

    /**
     * Reads the choices of a run that plays schedules, one after the other, for as long as it is told to; of chance unless others are named.
     *
     * @param freshSeed taken when none is given
     * @throws BadChoice naming the property, the value and what would be right
     */
    public Selection chaos(long freshSeed) {
        return asTyped(() -> readChaos(freshSeed));
    }

    private Selection readChaos(long freshSeed) {
        for (String other : List.of("budget", "trials", "suites", "load")) {
            given.refuse(other, "chaos mode does not use this property. Set the duration"
                    + " with -Dfor and select schedules with -Dfaults.");
        }
        refuseOthers("chaos mode");
        if (!given.words(SystemChoices.PROPERTY).equals(List.of(Cell.OWN))) {
            throw new BadChoice(SystemChoices.PROPERTY, given.value(SystemChoices.PROPERTY),
                    "chaos mode uses faults that only the built-in node supports. Use"
                            + " 'longhaul run' or -Pcross-region, and select faults with -Dfaults.");
        }
        long seed = seed(freshSeed);
        List<World> worlds = worlds();
        List<String> faults = given.has("faults") ? given.words("faults") : List.of(ScheduleChoice.RANDOM);
        return playing(worlds, List.of(SystemChoice.own(timeouts())), protection(),
                worked(FaultChoices.schedulesOnly(faults, worlds, backend(), SETTINGS)))
                .endless(GivenProperties.duration("for", given.value("for")))
                .selection(seed, given.command("mvn verify -Pchaos", seed));
    }

    /**
     * Reads a file with one scenario; properties that are given go before what it says of the same.
     *
     * @param freshSeed taken when neither gives one
     * @throws BadChoice naming the property, the value and what would be right
     * @throws ProfileException naming the place in the file, and what would be right
     */
    public Selection scenario(Path file, long freshSeed) {
        return asTyped(() -> readScenario(file, freshSeed));
    }

    private Selection readScenario(Path file, long freshSeed) {
        refuseOthers("a scenario");
        List<World> chosen = TopologyChoices.chosen(given) ? worlds() : List.of();
        Scenario scenario = ScheduleReader.read(file, backend(), chosen, SETTINGS);
        if (chosen.isEmpty() && scenario.world().isEmpty()) {
            throw missing(file, "the scenario has no topology. Add a 'topology' key or pass -Dregions.");
        }
        Map<String, String> all = new TreeMap<>();
        scenario.properties().forEach((name, said) -> all.put(name, said.value()));
        if (given.words(SystemChoices.PROPERTY).equals(List.of(Cell.OWN))) {
            // those of the file are meant for the system that it names, or for Longhaul's own node
            scenario.timeouts().ifPresent(timeouts -> all.put(TIMEOUTS, timeouts.label()));
        }
        all.putAll(given.all());
        long seed = seed(scenario.seed().orElse(freshSeed));
        try {
            return new Properties(all)
                    .played(file, scenario, chosen.isEmpty() ? List.of(scenario.world().get()) : chosen)
                    .selection(seed, given.command("longhaul run " + file, seed));
        } catch (BadChoice wrong) {
            Scenario.Given said = scenario.properties().get(wrong.property());
            throw said == null || given.has(wrong.property()) ? wrong : said.refusal().apply(wrong.cure());
        }
    }

    private SelectionBuilder played(Path file, Scenario scenario, List<World> worlds) {
        List<SystemChoice> systems = systems();
        if (!given.has(TIMEOUTS) && systems.stream().anyMatch(SystemChoice::own)) {
            throw missing(file, "the scenario has no election timeouts. Add a key such as"
                    + " 'timeouts: 150-300/50' or pass -Dtimeouts.");
        }
        return playing(worlds, systems,
                given.has("protection") ? protection() : scenario.protection().orElseGet(this::protection),
                List.of(new ScheduleChoice.Given(scenario.schedule()))).trials(trials());
    }

    /** What a run that only plays schedules takes. */
    private SelectionBuilder playing(List<World> worlds, List<SystemChoice> systems, String protection,
            List<ScheduleChoice> schedules) {
        return new SelectionBuilder(worlds, systems, backend(systems),
                images(ProxyChoice.of(given, backend(), systems, worlds, schedules)))
                .nodes(protection, nodeFlags(systems, worlds))
                .faults(Set.of(), schedules).clients(true, workload(systems)).twin(given.has("twin") ? twin() : 0)
                .objectives(objectives());
    }

    private static ProfileException missing(Path file, String key) {
        return new ProfileException(file.toString(), new Yaml.Place(1, 1), key);
    }

    private void refuseOthers(String what) {
        given.refuse(INSTALLATION,
                what + " starts its own nodes. To test an existing cluster, use 'longhaul"
                        + " decision', or 'longhaul run' without a scenario file.");
        given.refuse("add",
                what + " cannot include the trials of an earlier run. Use 'longhaul"
                        + " decision', or 'longhaul run' without a scenario file.");
    }

    /** A workload that is named stands in schedules of chance, too. */
    private List<ScheduleChoice> worked(List<ScheduleChoice> schedules) {
        return given.has(ClientChoices.KIND)
                ? schedules.stream().map(choice -> choice instanceof ScheduleChoice.Drawn
                        ? new ScheduleChoice.Drawn(false)
                        : choice).toList()
                : schedules;
    }

    private long seed(long otherwise) {
        return given.has("seed") ? given.whole("seed", Long.MIN_VALUE, Long.MAX_VALUE) : otherwise;
    }

    private OptionalInt trials() {
        return given.has("trials")
                ? OptionalInt.of((int) given.whole("trials", 0, MOST_TRIALS))
                : OptionalInt.empty();
    }

    /** Every property with its default, one a line. */
    public static Map<String, String> all() {
        return PropertyWords.DEFAULTS;
    }

    private List<World> worlds() {
        return TopologyChoices.of(given);
    }

    private List<Timeouts> timeouts() {
        return systems().get(0).timeouts();
    }

    private List<SystemChoice> systems() {
        List<String> words = given.words(TIMEOUTS);
        GivenProperties.refuseTwice(TIMEOUTS, words.stream()
                .map(word -> word.equals(SystemChoices.SHIPPED) ? word : timeouts(word).label()).toList());
        List<SystemChoice> systems = new ArrayList<>();
        if (!given.has(OptionChoices.PROPERTY) || given.has(SystemChoices.PROPERTY)) {
            systems.addAll(SystemChoices.of(given.words(SystemChoices.PROPERTY),
                    given.has(TIMEOUTS) ? Optional.of(words) : Optional.empty(), words));
        }
        if (given.has(OptionChoices.PROPERTY)) {
            systems.addAll(OptionChoices.of(given.words(OptionChoices.PROPERTY)));
        }
        GivenProperties.refuseTwice(SystemChoices.PROPERTY, systems.stream().map(SystemChoice::name).toList());
        return backend().equals("simulated") ? SystemChoices.simulated(systems) : systems;
    }

    static Timeouts timeouts(String word) {
        try {
            return TimeoutText.parse(word);
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(TIMEOUTS, word, wrong.getMessage());
        }
    }

    private String protection() {
        return protection(given.value("protection"));
    }

    private static String protection(String value) {
        if (value.matches("\\[\\s*]")) {
            return "none";
        }
        List<String> right = new ArrayList<>(Protection.NAMES);
        right.addAll(Protection.WHOLE);
        List<String> chosen = GivenProperties.words("protection", value).stream()
                .map(word -> Choices.oneOf("protection", word, right))
                .toList();
        if (chosen.size() == 1 && Protection.WHOLE.contains(chosen.get(0))) {
            return chosen.get(0);
        }
        if (chosen.contains("all") || chosen.contains("none")) {
            throw new BadChoice("protection", value, "'all' and 'none' cannot be combined with other values.");
        }
        return Protection.of(chosen);
    }

    /** A simulated node has few such settings, and so has a twin. */
    private List<String> nodeFlags(List<SystemChoice> systems, List<World> worlds) {
        for (String name : NodeSettings.NAMES) {
            if (systems.stream().noneMatch(SystemChoice::own)) {
                given.refuse(name,
                        "this setting applies only to the built-in node. Remove it, or add longhaul to -Dsystems.");
            }
            if (backend().equals("simulated") && NodeSettings.REAL.contains(name)) {
                given.refuse(name, "simulated nodes do not support this setting. Use"
                        + " -Dcluster=processes or -Dcluster=containers.");
            }
        }
        List<String> flags = NodeSettings.flags(given.all());
        if (given.has(NodeSettings.PREFERRED_LEADERS)) {
            NodeSettings.checkPreferredLeaders(given.value(NodeSettings.PREFERRED_LEADERS), worlds);
        }
        if (given.has(NodeSettings.TIMEOUTS)) {
            NodeSettings.checkNodes(given.value(NodeSettings.TIMEOUTS), worlds, systems.stream()
                    .filter(SystemChoice::own).flatMap(system -> system.timeouts().stream()).toList());
        }
        if (systems.stream().anyMatch(system -> system.own()
                && system.timeouts().stream().anyMatch(Timeouts::adaptive))) {
            refuseBesideAdaptive(NodeSettings.ELECTION_TIMER, ElectionTimer.LAST_CONTACT.text(), flags);
            refuseBesideAdaptive(NodeSettings.READS, ReadKind.LEASE.text(), flags);
        }
        return flags;
    }

    private static void refuseBesideAdaptive(String name, String value, List<String> flags) {
        if (flags.contains(value)) {
            throw new BadChoice(name, value,
                    "this setting needs fixed timeouts. Remove it, or remove 'adaptive' from -Dtimeouts.");
        }
    }

    private Set<Suite> suites() {
        List<String> names = PropertyWords.suites();
        EnumSet<Suite> suites = EnumSet.noneOf(Suite.class);
        for (String word : given.words("suites")) {
            suites.add(Suite.values()[names.indexOf(Choices.oneOf("suites", word, names))]);
        }
        return suites;
    }

    /** Who asks for Safety alone and names no fault means every one. */
    private List<String> faults(Set<Suite> suites) {
        boolean each = suites.equals(EnumSet.of(Suite.SAFETY)) && !given.has("faults");
        return each ? List.of("each") : given.words("faults");
    }

    private boolean underLoad() {
        return Choices.isOn("load", given.value("load"));
    }

    private Workload workload() {
        return ClientChoices.of(given.all());
    }

    private Workload workload(List<SystemChoice> systems) {
        Workload.Kind chosen = ClientChoices.kind(given.all());
        systems.stream().flatMap(system -> system.lacks(chosen.mix()).stream()).findFirst().ifPresent(lack -> {
            throw new BadChoice("workload", chosen.text(), lack + ". Workloads that all selected systems support: "
                    + Stream.of(Workload.Kind.values())
                            .filter(kind -> systems.stream().allMatch(system -> system.lacks(kind.mix()).isEmpty()))
                            .map(Workload.Kind::text).collect(Collectors.joining(", ")));
        });
        boolean many = !given.has(ClientChoices.KEYS) && systems.stream().flatMap(system -> system.running().stream())
                .anyMatch(system -> system.descriptor().needsManyKeys());
        return many ? workload().onKeys(ClientChoices.MANY_KEYS) : workload();
    }

    /** What runs in virtual time already needs no twin, and none has what only real nodes have. */
    private long twin() {
        boolean none = backend().equals("simulated") || NodeSettings.WITHOUT_TWIN.stream().anyMatch(given::has);
        long chosen = PropertyWords.TWINS
                .get(Choices.oneOf("twin", given.value("twin"), List.copyOf(PropertyWords.TWINS.keySet())));
        return none ? 0 : chosen;
    }

    private String backend() {
        return Choices.oneOf("cluster", given.value("cluster"), Backend.names());
    }

    /** Other systems stand in containers alone, and virtual time does not have all that Longhaul's own nodes can be told. */
    private String backend(List<SystemChoice> systems) {
        String chosen = backend();
        if (chosen.equals("simulated")) {
            systems.stream().filter(system -> system.isOwnNode() && !system.isSimulated()).findFirst()
                    .ifPresent(real -> {
                        throw new BadChoice("cluster", chosen,
                                real.name() + " cannot be simulated. Use -Dcluster=processes.");
                    });
        }
        Optional<SystemChoice> other = systems.stream().filter(system -> !system.isOwnNode()).findFirst();
        if (other.isEmpty() || chosen.equals(CONTAINERS)) {
            return chosen;
        }
        if (!chosen.equals("auto")) {
            throw new BadChoice("cluster", chosen,
                    other.get().name() + " needs containers. Use -Dcluster=containers.");
        }
        return CONTAINERS;
    }

    /** Who asks for a number of trials gets it, unless a budget is given as well. */
    private long budget(List<SystemChoice> systems) {
        if (given.has("budget")) {
            return GivenProperties.duration("budget", given.value("budget"));
        }
        if (given.has("trials")) {
            return Selection.NO_BUDGET;
        }
        return GivenProperties.duration("budget",
                systems.stream().allMatch(SystemChoice::own) ? given.value("budget") : PropertyWords.BUDGET_OF_OTHERS);
    }

    private ImageNames images(Optional<LinkServer> links) {
        return new ImageNames(image("image.node"), image("image.toxiproxy"), image("image.jre"), links);
    }

    private Optional<String> image(String name) {
        Optional<String> chosen = Optional.ofNullable(given.all().get(name)).map(String::strip);
        chosen.filter(image -> !IMAGE.matcher(image).matches()).ifPresent(wrong -> {
            throw new BadChoice(name, wrong,
                    "invalid image name. Use a name such as " + PropertyWords.DEFAULTS.get(name) + ".");
        });
        return chosen;
    }

    private List<Documented> documented() {
        return given.has("documented") ? DocumentedFile.read(file("documented")) : List.of();
    }

    private Path file(String property) {
        return ProfileException.told(() -> UserPaths.find(given.value(property)));
    }

    private Optional<Path> added() {
        return given.has("add") ? Optional.of(file("add")) : Optional.empty();
    }

    private Map<String, Long> objectives() {
        return ObjectiveChoices.of(given.all());
    }

    /** Without the name of a property, where a file gave the value. */
    private static <T> T cured(Function<String, T> read, String text) {
        try {
            return read.apply(text);
        } catch (BadChoice wrong) {
            throw new IllegalArgumentException("'" + text + "': " + wrong.cure(), wrong);
        }
    }

}
