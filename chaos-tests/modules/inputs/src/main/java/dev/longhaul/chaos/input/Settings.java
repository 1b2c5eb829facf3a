package dev.longhaul.chaos.input;

import static dev.longhaul.chaos.input.Mode.CHAOS;
import static dev.longhaul.chaos.input.Mode.DECISION;
import static dev.longhaul.chaos.input.Mode.DEPLOYMENTS;
import static dev.longhaul.chaos.input.Mode.EXISTING_CLUSTER;
import static dev.longhaul.chaos.input.Mode.NO_PROXY;
import static dev.longhaul.chaos.input.Mode.SCENARIO;
import static dev.longhaul.chaos.input.Pooling.POOLED;
import static dev.longhaul.chaos.input.Pooling.SEPARATE;
import static dev.longhaul.chaos.input.Pooling.SETUP;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.NodeParameter;
import dev.longhaul.chaos.cluster.Protections;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.Sysctls;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.input.schedule.ScheduleReader;
import dev.longhaul.chaos.product.cluster.InstalledSystem;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.page.section.FindingList.Baseline;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Shard;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Every property of a run, in the order in which help lists them. To add a property, declare a constant here and read
 * it with {@link RunConfig#get}. Durations are in nanoseconds.
 */
public final class Settings {
    /** The limit on the trials of one kind in one configuration. */
    public static final int MAX_TRIALS = 100_000;
    public static final String OBJECTIVE_PREFIX = "objective.";
    static final String BUILT_IN_ONLY = "this setting applies only to the built-in node. Remove it, or add longhaul to"
            + " -Dsystems.";

    private static final Map<Setting<?>, Pooling> ALL = new LinkedHashMap<>();
    private static final String SUBJECT = "What to test";
    private static final String TRIAL = "Faults and trials";
    private static final String CLIENT = "Clients";
    private static final String NODE = "Built-in node";
    private static final String BACKEND = "Backend";
    private static final String OUTPUT = "Output";

    private static final String FIXED_BY_CLUSTER = "cannot be combined with -Dexisting-cluster, because that cluster"
            + " has its own nodes and settings. Remove this property.";
    private static final String NOT_IN_CHAOS = "chaos mode does not use this property. Set the duration with -Dfor and"
            + " select schedules with -Dfaults.";
    private static final String ONLY_IN_CHAOS = "only chaos mode uses this property. Use -Dbudget to limit the time of"
            + " this run.";
    private static final String NOT_SIMULATED = "simulated nodes do not support this setting. Use -Dcluster=processes"
            + " or -Dcluster=containers.";
    private static final String USE_RUN = "'longhaul decision', or 'longhaul run' without a scenario file.";
    private static final String OWN_NODES = " starts its own nodes. To test an existing cluster, use " + USE_RUN;
    private static final String NO_EARLIER_RUN = " cannot include the trials of an earlier run. Use " + USE_RUN;
    private static final String DEFAULT_SUITES = "ElectionFrequency,TimeToLeader,SplitBrain,WriteLatency,Safety";
    /** A pass for spurious elections needs four days of steady state. */
    private static final Map<String, Long> SIMULATED_DAYS = Map.of("month", 30L, "off", 0L, "on", 4L);

    public static final Setting<List<World>> REGIONS = add(SETUP, Setting
            .of(SUBJECT, "regions", "NAMES", TopologyChoices::topologies).spelled("regions", "topology", "topologies")
            .byDefault("single-zone,three-az,us-eu-ap").defaultIn(DECISION, "us-eu-ap")
            .defaultIn(NO_PROXY, "single-zone").refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER).listing(World::names)
            .help("Topologies to test: names from `longhaul topologies`, or"
                    + " [YAML files](../guides/define-a-topology.md)."));
    public static final Setting<List<World>> SITES = add(SETUP, Setting
            .of(SUBJECT, "sites", "SITES", TopologyChoices::sites)
            .conflictsWith(REGIONS, "cannot be combined with -Dregions, because each of them selects the topology."
                    + " Remove one of the two.")
            .refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER).details(SiteHelp::text)
            .help("[Cloud regions](../guides/define-a-topology.md#list-cloud-regions) of the nodes, one entry per "
                    + "node, such as `aws:eu-west-1,aws:eu-west-1,gcp:europe-west4`. Use this property instead of "
                    + "`-Dregions`. `longhaul topologies --sites` lists the known regions."));
    public static final Setting<List<String>> SYSTEMS = add(SETUP, Setting
            .of(SUBJECT, "systems", "NAMES", Parsers.namesOrPaths(SystemChoices::allNames)).byDefault(Cell.OWN)
            .defaultIn(DECISION, "longhaul,etcd,openbao").refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER)
            .listing(SystemChoices::names)
            .help("[Systems](systems.md) to test, such as `etcd,openbao`. `longhaul systems` lists the names. You can "
                    + "also give the YAML file that describes your own product or [Compose project](compose.md). The "
                    + "name `longhaul` selects the built-in Raft node. Third-party products need a container engine. "
                    + "With `-Dcluster=simulated`, Longhaul runs its own node with the product's election timers "
                    + "instead."));
    public static final Setting<Path> STUDY = add(SEPARATE, Setting.of(SUBJECT, "study", "FILE", Study::path)
            .refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER).refusedIn(CHAOS, NOT_IN_CHAOS)
            .refusedIn(SCENARIO, "a run takes either a study or a scenario. Remove one of them.")
            .help("A [study file](../guides/study.md) with your sites, load, objectives and candidates. Properties "
                    + "override the file."));
    public static final Setting<List<String>> OPTIONS = add(SETUP, Setting
            .of(SUBJECT, "options", "NAMES", Parsers::words)
            .spelled("deployments", "deployment").refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER)
            .listing(OptionChoices::names)
            .help("[Deployments](../guides/compare-systems.md#compare-deployments) to compare: names, YAML files or "
                    + "`all`. A deployment is a system with specific settings and node placement. To test Longhaul's "
                    + "built-in node alongside the deployments, add `-Dsystems=longhaul`."));
    public static final Setting<Boolean> PRIVILEGED = add(POOLED, Setting.flag(SUBJECT, "privileged")
            .help("Allows [Kubernetes nodes](../guides/kubernetes.md#safety), and "
                    + "[Compose services](compose.md#safety) that could take control of the host, such as "
                    + "privileged containers or those that mount the Docker socket."));
    public static final Setting<InstalledSystem> INSTALLATION = add(SETUP, Setting
            .of(SUBJECT, "installation", "FILE", Parsers::existingCluster).spelled("existing-cluster")
            .refusedIn(CHAOS, "chaos mode" + OWN_NODES).refusedIn(SCENARIO, "a scenario" + OWN_NODES)
            .help("A YAML file that describes [a running cluster](../guides/existing-cluster.md) to test. Use this "
                    + "property instead of `-Dsystems` and `-Dregions`."));
    public static final Setting<List<String>> TIMEOUTS = add(SETUP, Setting
            .of(SUBJECT, "timeouts", "RANGES", SystemChoices::timeoutWords).byDefault("50-100,150-300,800-1200")
            .refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER)
            .help("Election timeouts in ms, as `MIN-MAX` or `MIN-MAX/HEARTBEAT`. HEARTBEAT defaults to half of MIN. "
                    + "`adaptive` makes the built-in Raft node derive its timeouts from the RTT. `default` selects the "
                    + "timeouts that each system ships with. Third-party products keep their own timeouts unless you "
                    + "set this property. They also take their own settings, such "
                    + "as `performance_multiplier=1` or `ttl=60+loop_wait=20`."));
    public static final Setting<List<Map<String, String>>> SYSCTLS = add(SETUP, Setting
            .of(SUBJECT, "sysctls", "LIST", SysctlChoices::parse).shownDefault(SystemChoices.SHIPPED)
            .refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER)
            .refusedIn(CHAOS, "chaos mode tests only the built-in node, and sysctls apply only to products.")
            .refusedIn(Mode.SIMULATED, "the simulation has no kernel. Use -Dcluster=containers.")
            .details(Sysctls::help)
            .help("[Kernel settings](../guides/compare-systems.md#compare-kernel-settings) to compare for each "
                    + "product, such as `default,tcp_retries2=5`. To apply several sysctls together, join them with "
                    + "`+`."));

    public static final Setting<List<FillRecord>> FILL = add(SETUP, Setting
            .of(SUBJECT, "fill", "SIZES", FillChoices::parse)
            .refusedIn(EXISTING_CLUSTER, "Longhaul loads data only into clusters that it starts. Remove this property.")
            .refusedIn(CHAOS, "chaos mode starts with empty clusters. Use 'longhaul run'.")
            .refusedIn(Mode.SIMULATED, "the simulation holds no real data. Use -Dcluster=containers.")
            .help("How much [data to load](../guides/data-size.md) before the trials, such as `100MB`, or `10000x1KB` "
                    + "for 10,000 keys of 1 KB. To compare sizes, list several: `100MB,1GB`. If you set this "
                    + "property, the run by default also measures catch-up, node replacement and restore."));

    public static final Setting<Long> BANDWIDTH = add(SEPARATE, Setting
            .of(SUBJECT, "bandwidth", "RATE", FillChoices::bandwidth)
            .shownDefault(FillChoices.DEFAULT_BANDWIDTH).refusedIn(CHAOS, "chaos mode does not use this property.")
            .ignoredIn(SCENARIO)
            .help("Bandwidth between nodes while Longhaul measures [catch-up, node replacement and restore](#suites), "
                    + "from 1Mbit to 10Gbit."));

    public static final Setting<List<String>> FAULTS = add(POOLED, Setting.of(TRIAL, "faults", "NAMES", Parsers::words)
            .byDefault("cold-start,kill,cut-off,one-way,bridge").defaultIn(DECISION, "kill,region,cut-off")
            .defaultIn(Mode.COMPOSE, "kill,region,cut-off")
            .defaultIn(CHAOS, ScheduleChoice.RANDOM).defaultIn(NO_PROXY, "cold-start,kill").ignoredIn(SCENARIO)
            .listing(FaultChoices::words)
            .help("[Faults](faults.md) to inject, such as `kill,partition`. `each` injects every supported fault, and "
                    + "`random` injects a random sequence. You can also give a YAML file with your own schedule of "
                    + "faults."));
    public static final Setting<Set<Suite>> SUITES = add(POOLED, Setting.of(TRIAL, "suites", "NAMES", Parsers::suites)
            .byDefault(DEFAULT_SUITES).defaultIn(Mode.COMPOSE, "TimeToLeader,WriteLatency")
            .defaultIn(DECISION, "TimeToLeader,SplitBrain,WriteLatency,ElectionFrequency,Revocation,Recovery")
            .refusedIn(CHAOS, NOT_IN_CHAOS).ignoredIn(SCENARIO).listing(Parsers::suiteNames)
            .help("[What to measure](#suites). Besides the default suites, you can choose "
                    + Parsers.suiteNames().stream()
                            .filter(suite -> !DEFAULT_SUITES.contains(suite)).collect(Collectors.joining(", "))
                    + "."));
    public static final Setting<Long> TRIALS = add(POOLED, Setting
            .of(TRIAL, "trials", "N", Parsers.whole(0, MAX_TRIALS))
            .shownDefault("6").refusedIn(CHAOS, NOT_IN_CHAOS)
            .help("How many times to repeat each leader failure (such as a kill), for each system, topology and "
                    + "timeout setting. With `-Dcluster=simulated`, the default is 10."));
    public static final Setting<List<Long>> PARTITIONS = add(POOLED, Setting
            .of(TRIAL, "partitions", "TIMES", TrialOptions::partitions).shownDefault(TrialOptions.DEFAULT_LENGTHS)
            .defaultIn(DECISION, "30s").refusedIn(CHAOS, NOT_IN_CHAOS).ignoredIn(SCENARIO)
            .help("How long each network partition lasts in the [recovery tests](#suites), from 1s to 1h. Setting this "
                    + "property turns those tests on."));
    public static final Setting<List<DisturbanceKind>> DISTURBANCES = add(POOLED, DisturbanceChoices.setting(TRIAL));
    public static final Setting<List<Long>> DISTANCES = add(POOLED, DistanceChoices.setting(TRIAL));
    public static final Setting<Long> BUDGET = add(POOLED, Setting.of(TRIAL, "budget", "TIME", Parsers::duration)
            .refusedIn(CHAOS, NOT_IN_CHAOS).ignoredIn(SCENARIO)
            .help("A [deadline](#time-budget) for the trials. The most important ones [run first](#order-of-trials)."));
    public static final Setting<Boolean> UNTIL_CONFIDENT = add(POOLED, Setting.flag(TRIAL, "until-confident")
            .refusedIn(CHAOS, NOT_IN_CHAOS).ignoredIn(SCENARIO)
            .help("[Adds trials](../guides/compare-systems.md#run-until-the-result-is-certain) until there is enough "
                    + "evidence to confirm or disprove each objective, such as the RTO. The run stops after 2 hours "
                    + "unless you set `-Dbudget`."));
    public static final Setting<Long> CONCURRENCY = add(POOLED, Setting
            .of(TRIAL, "concurrency", "N", Parsers.whole(1, 64))
            .shownDefault("automatic")
            .refusedIn(EXISTING_CLUSTER, "there is only one existing cluster. Remove this property.")
            .help("Number of [clusters that run at the same time](#concurrency). By default, the number "
                    + "depends on the host's cores."));
    public static final Setting<Long> FOR = add(POOLED,
            Setting.of(TRIAL, "for", "TIME", Parsers::duration).byDefault("30m")
                    .refusedIn(Mode.RUN, ONLY_IN_CHAOS).refusedIn(DECISION, ONLY_IN_CHAOS)
                    .ignoredIn(SCENARIO, EXISTING_CLUSTER)
                    .help("Duration of `longhaul chaos`."));
    public static final Setting<Long> SEED = add(POOLED, Setting
            .of(TRIAL, "seed", "N", Parsers.whole(Long.MIN_VALUE, Long.MAX_VALUE)).shownDefault("random")
            .help("Seed for every random choice. On real nodes, two runs with the same seed can still have different "
                    + "results."));
    /** The value is the length of the simulated steady state; 0 turns the simulations off. */
    public static final Setting<Long> TWIN = add(POOLED, Setting.of(TRIAL, "twin", "MODE", Settings::simulatedTime)
            .spelled("simulation").byDefault("on").defaultIn(DECISION, "off").defaultIn(CHAOS, "off")
            .defaultIn(Mode.COMPOSE, "off").defaultIn(SCENARIO, "off").defaultIn(EXISTING_CLUSTER, "off")
            .ignoredIn(EXISTING_CLUSTER)
            .help("Whether to [simulate each configuration](../guides/simulate.md#add-simulations-to-a-real-run) after "
                    + "the real trials: `on`, `month` or `off`. To find rare spurious elections, `on` simulates 4 "
                    + "days of normal operation, and `month` simulates 30 days."));

    public static final Setting<Workload.Kind> WORKLOAD = add(SEPARATE, Setting
            .of(CLIENT, "workload", "NAME", ClientChoices::kind).byDefault("mixed").listing(Workload.Kind::names)
            .help("The [operations](faults.md#workloads) that clients send during fault trials. Write latency trials"
                    + " ignore this property."));
    public static final Setting<Boolean> LOAD = add(SEPARATE, Setting.of(CLIENT, "load", "on/off", Choices::isOn)
            .byDefault("on")
            .refusedIn(CHAOS, NOT_IN_CHAOS).ignoredIn(SCENARIO)
            .help("Whether clients keep sending requests during a failover trial. Use `off` to measure the failover of "
                    + "an idle cluster."));
    public static final Setting<Double> CLIENT_RATE = add(SEPARATE, Setting
            .of(CLIENT, "client.rate", "N", ClientChoices::rate)
            .byDefault("20")
            .help("Requests per second from each client, 0.1 to 1000. With a product, the default is 5, and Longhaul "
                    + "lowers it for a product that "
                    + "[cannot sustain it](../explanation/probes.md#sustained-load)."));
    /** The value is empty if each region has its own keys. */
    public static final Setting<OptionalInt> CLIENT_KEYS = add(SEPARATE, Setting
            .of(CLIENT, "client.keys", "N", ClientChoices::keys).byDefault("4").defaultIn(DEPLOYMENTS, "100")
            .help("Number of keys that all clients share, 1 to 1000. With OpenBao on Raft, Vault, Galera or Cassandra, "
                    + "the default is 100. To give each region separate keys, pass `own` instead of a number."));
    public static final Setting<Long> CLIENT_TIMEOUT = add(SEPARATE, Setting
            .of(CLIENT, "client.timeout", "TIME", ClientChoices::timeout).byDefault("2s").defaultIn(DEPLOYMENTS, "10s")
            .help("How long a client waits for a response, at most 60s. With a Compose project, the default is `5s`."));
    public static final Setting<Double> LATENCY_RATE = add(SEPARATE, Setting
            .of(CLIENT, "latency.rate", "N", ClientChoices::rate)
            .help("Requests per second from each client while write latency is measured, 0.1 to 1000. The default is "
                    + "`-Dclient.rate`."));
    public static final Setting<Double> PROBE_RATE = add(SEPARATE, ProbeRate.setting(CLIENT));
    public static final Setting<Long> WATCH = add(POOLED, TrialOptions.watch(CLIENT));

    static {
        ApplicationSettings.ALL.forEach(one -> add(one == ApplicationSettings.OPERATIONS ? POOLED : SEPARATE, one));
        Maintenance.SETTINGS.forEach(one -> add(SEPARATE, one));
    }

    /** The objectives that the user sets go to {@code run.json}. The results module applies the defaults. */
    static final List<Setting<Long>> OBJECTIVES = ObjectiveSettings.ALL.stream().map(one -> add(POOLED, one)).toList();

    public static final Setting<Protections> PROTECTION = add(SETUP, Setting
            .of(NODE, "protection", "NAMES", NodeSettings::protections)
            .byDefault("all").refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER)
            .help("Raft extensions against spurious elections and stale leaders: `all`, `none`, or a list of"
                    + " `prevote`, `checkquorum` and `stickiness`."));
    // run.json lists the node settings in this order in the title of the built-in node. Add new ones at the end.
    public static final Setting<NodeParameter.Reads> NODE_READS = add(SETUP, node("reads", "MODE", NodeSettings::reads)
            .shownDefault("log").refusedIn(Mode.SIMULATED, NOT_SIMULATED)
            .help("How [nodes](node.md) serve reads: `log`, `index`, `lease` or `follower`. Not available for"
                    + " simulated nodes."));
    public static final Setting<NodeParameter.PreferredLeaders> NODE_PREFERRED_LEADERS = add(SETUP,
            node("preferred-leaders", "IDS", NodeSettings::preferredLeaders)
                    .help("IDs of the nodes that should be leader, such as `0,1`."));
    public static final Setting<NodeParameter.SegmentBytes> NODE_SEGMENT_BYTES = add(SETUP,
            node("segment-bytes", "N", NodeSettings::segmentBytes).shownDefault("16777216")
                    .refusedIn(Mode.SIMULATED, NOT_SIMULATED)
                    .help("Size of a log segment in bytes. Not available for simulated nodes."));
    public static final Setting<NodeParameter.Timer> NODE_ELECTION_TIMER = add(SETUP,
            node("election-timer", "MODE", NodeSettings::timer).shownDefault("reset")
                    .help("How followers [detect a failed leader](node.md#election-timer). `reset` follows the Raft "
                            + "paper: each heartbeat restarts the election timer. `last-contact` imitates OpenBao, "
                            + "Vault and Consul, whose followers check periodically for a recent heartbeat."));
    public static final Setting<NodeParameter.NodeTimeouts> NODE_TIMEOUTS = add(SETUP,
            node("timeouts", "LIST", NodeSettings::timeouts)
                    .help("Election timeouts of individual nodes, as `ID:MIN-MAX/HEARTBEAT` in ms, such as "
                            + "`0:1000-2000/100`. Node IDs start at 0. A node's maximum timeout must not exceed the "
                            + "maximum in `-Dtimeouts`."));

    public static final Setting<String> CLUSTER = add(SETUP, Setting
            .of(BACKEND, "cluster", "NAME", Parsers.oneOf(BackendFactory::names)).byDefault(Backend.AUTO)
            .refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER)
            .help("Where nodes run: `containers`, `processes` or `simulated`. `auto` takes the first of these that"
                    + " the [operating system](#operating-systems) supports."));
    public static final Setting<String> LINKS = add(SETUP, Setting
            .of(BACKEND, "links", "NAME", Parsers.oneOf(LinkServer::names)).spelled("proxy", "links", "proxies")
            .shownDefault("toxiproxy").refusedIn(EXISTING_CLUSTER, FIXED_BY_CLUSTER)
            .help("How to emulate the network between containers. `packets` delays and drops IP packets. `toxiproxy` "
                    + "uses Toxiproxy, and `longhaul` uses Longhaul's [own TCP proxy](proxy.md). `none` adds no "
                    + "latency and allows no network faults. Unless you set this property, Longhaul [switches from "
                    + "Toxiproxy to another method](systems.md#links) when the run's products, faults or "
                    + "suites call for one."));
    public static final Setting<String> IMAGE_NODE = add(SETUP, image("node", ImageNames.NODE)
            .help("[Image](../guides/install.md#images) of the built-in node. If the default image is missing, "
                    + "Longhaul builds it."));
    public static final Setting<String> IMAGE_TOXIPROXY = add(SETUP,
            image("toxiproxy", ImageNames.TOXIPROXY).help("Image of Toxiproxy."));
    public static final Setting<String> IMAGE_JRE = add(SETUP,
            image("jre", ImageNames.JRE).help("Base image for the images that Longhaul builds."));
    public static final Setting<String> IMAGE_LINKS = add(SETUP,
            image("links", "longhaul/links:TAG").shownDefault("built")
                    .help("Container image of Longhaul's own TCP proxy, which `-Dlinks=longhaul` selects."));
    public static final Setting<String> IMAGE_PACKETS = add(SETUP,
            image("packets", "longhaul/packets:TAG").shownDefault("built").help("Container image of the packet router, "
                    + "which `-Dlinks=packets` selects."));

    public static final Setting<Boolean> VERBOSE = add(POOLED, Setting.flag(OUTPUT, "verbose")
            .help("Prints one line per trial, and all figures with their definitions at the end."));
    public static final Setting<Path> ADD = add(POOLED, Setting.of(OUTPUT, "add", "DIR", Parsers::path)
            .refusedIn(CHAOS, "chaos mode" + NO_EARLIER_RUN).refusedIn(SCENARIO, "a scenario" + NO_EARLIER_RUN)
            .help("[Merges the results](../guides/compare-systems.md#add-more-trials) of an earlier run into this "
                    + "run's report, to [continue it](../guides/compare-systems.md#continue-a-stopped-run), or to "
                    + "add trials or [systems](../guides/compare-systems.md#add-a-system)."));
    public static final Setting<Shard> SHARD = add(POOLED, TrialOptions.shard(OUTPUT, UNTIL_CONFIDENT, ADD));
    public static final Setting<List<Documented>> DOCUMENTED = add(POOLED, Setting
            .of(OUTPUT, "documented", "FILE", (name, text) -> DocumentedFile.read(Parsers.path(name, text)))
            .ignoredIn(CHAOS, SCENARIO)
            .help("A YAML file of [vendor-documented "
                    + "figures](../guides/compare-systems.md#include-a-product-that-longhaul-cannot-start) to show "
                    + "beside the measured products."));

    public static final Setting<String> AUTHOR = add(POOLED, Setting.of(OUTPUT, "author", "TEXT", Parsers::line)
            .ignoredIn(CHAOS, SCENARIO).help("The name to print as the author of the run's [test "
                    + "record](../guides/read-the-report.md#sign-and-file-it)."));
    public static final Setting<Baseline> BASELINE = add(POOLED, Setting
            .of(OUTPUT, "baseline", "DIR", BaselineRun::read)
            .ignoredIn(CHAOS, SCENARIO)
            .help("An earlier run to [retest](../guides/read-the-report.md#show-what-is-fixed). The faults that it "
                    + "missed run first, and the pages show what is fixed."));

    /** Lets schedule files and scenario files accept the same timeouts and protection as the properties. */
    public static final ScheduleReader.Settings IN_FILES = new ScheduleReader.Settings(
            Parsers.inFile(TIMEOUTS.name(), SystemChoices::timeouts),
            Parsers.inFile(PROTECTION.name(), PROTECTION.parser()).andThen(Protections::text));

    private Settings() {
    }

    /** Every setting, in the order of declaration. */
    public static List<Setting<?>> all() {
        return List.copyOf(ALL.keySet());
    }

    /** The settings that have an effect in a mode, with the defaults of that mode. */
    public static List<Setting<?>> in(Mode mode) {
        return all().stream().filter(setting -> setting.isUsedIn(mode)).<Setting<?>>map(setting -> setting.in(mode))
                .toList();
    }

    /** The setting with this stored name or alias. Case, {@code -} and {@code _} do not matter in an alias. */
    public static Optional<Setting<?>> named(String spelling) {
        // Each simulated trial looks up exact names, which are much quicker to compare than aliases.
        return all().stream().filter(setting -> setting.name().equals(spelling)).findFirst()
                .or(() -> all().stream().filter(setting -> setting.hasAlias(spelling)).findFirst());
    }

    /** The released name for an alias. Any other name stays as it is. */
    public static String releasedName(String spelling) {
        return named(spelling).map(Setting::name).orElse(spelling);
    }

    /** The given name, or the one that users type if only stored files have the given one. */
    public static String typedName(String name) {
        return named(name).filter(setting -> setting.name().equals(name)).map(Setting::typedName).orElse(name);
    }

    static Pooling pooling(Setting<?> setting) {
        return ALL.get(setting);
    }

    private static <T> Setting<T> add(Pooling pooling, Setting<T> setting) {
        ALL.put(setting, pooling);
        return setting;
    }

    private static <T extends NodeParameter> Setting<T> node(String name, String label, Setting.Parser<T> parser) {
        return Setting.of(NODE, NodeSettings.PREFIX + name, label, parser).refusedIn(Mode.ONLY_PRODUCTS, BUILT_IN_ONLY)
                .ignoredIn(EXISTING_CLUSTER);
    }

    private static Setting<String> image(String role, String usual) {
        return Setting.of(BACKEND, "image." + role, "IMAGE", (name, text) -> {
            if (!text.matches(ImageNames.VALID)) {
                throw new BadChoice(name, text, "invalid image name. Use a name such as " + usual + ".");
            }
            return text;
        }).shownDefault(usual);
    }

    private static long simulatedTime(String name, String text) {
        List<String> modes = SIMULATED_DAYS.keySet().stream().sorted().toList();
        return TimeUnit.DAYS.toNanos(SIMULATED_DAYS.get(Choices.oneOf(name, text, modes)));
    }
}
