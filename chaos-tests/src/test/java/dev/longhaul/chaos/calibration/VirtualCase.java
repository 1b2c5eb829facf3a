package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.chaos.trial.Trial;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One calibration case in virtual time.
 *
 * @param scheduled whether a schedule injects the fault, instead of a fault trial
 */
record VirtualCase(long seed, Plant plant, Style style, String topology, TrialKind fault, boolean scheduled,
        Workload.Kind workload, double rate) {
    /** A topology with two nodes in each of three regions: nodes 0 to 2, and nodes 3 to 5. */
    static final String TWO_TIERS = "two-tiers";
    /** A topology with one node in each of two regions. */
    static final String PAIR = "pair";
    /** A topology with two nodes in the first region, one in the second, and only clients in the third. */
    static final String TWO_PLUS_ONE = "two-plus-one";

    private static final long SECOND = Plant.SECOND;
    private static final Timeouts TIMEOUTS = new Timeouts(SECOND, 2 * SECOND, SECOND / 10);
    /** A Compose project's shortest fault. With this and the timeouts, the time limit of a fault is about 20 s. */
    private static final long FAILOVER = 7 * SECOND;
    private static final Map<String, World> WORLDS = new ConcurrentHashMap<>();

    private static final Map<Map<String, String>, RunConfig> CONFIGS = new ConcurrentHashMap<>();

    /** How clients choose a node. */
    enum Style {
        LEADER,
        NEAREST,
        NEAREST_LEADERLESS,
        ENDPOINTS;

        boolean leaderless() {
            return this == NEAREST_LEADERLESS || this == ENDPOINTS;
        }
    }

    /** Consecutive seeds take the behaviors in turn. */
    static VirtualCase draw(long seed) {
        RandomGenerator random = new Streams(seed).named("case").generator();
        Behavior behavior = Behavior.values()[Math.floorMod(seed, Behavior.values().length)];
        boolean leaders = behavior == Behavior.STALE_LEADER || behavior == Behavior.TWO_LEADERS;
        Style style = pick(random, leaders ? List.of(Style.LEADER, Style.NEAREST) : List.of(Style.values()));
        boolean scheduled = !leaders && random.nextInt(3) == 0;
        String topology = pick(random, List.of("single-zone", "three-az", "us-eu-ap", "global-5"));
        List<TrialKind> faults = List.of(TrialKind.CUT_OFF, TrialKind.KILL, TrialKind.REGION_LOSS);
        TrialKind fault = faults.get(random.nextInt(leaders ? 1 : topology.equals("single-zone") ? 2 : 3));
        long length = switch (behavior) {
            case HEALTHY, DROPS_LAST_WRITES, LOSES_OLD_DATA -> 0;
            case FIXED_LATENCY -> random.nextLong(20, 900);
            case STALE_LEADER, TWO_LEADERS -> random.nextLong(100, 3000);
            case SOME_KEYS_DOWN, SHARD_DOWN, SMALL_SHARD_DOWN -> random.nextLong(8000, 13_000);
            default -> random.nextLong(1000, 7000);
        };
        // A second outage must start while the trial still has a reason to watch.
        long pause = behavior == Behavior.DOWN_TWICE
                ? random.nextLong(300, scheduled ? 9000 : style == Style.ENDPOINTS ? 5500 : 1000)
                : 0;
        Plant plant = new Plant(behavior, pick(random, List.of(Plant.Symptom.values())), length * Plant.MILLISECOND,
                pause * Plant.MILLISECOND, 1 << random.nextInt(8));
        // The highest rate exhausts the connection pool of a slow store's client.
        double rate = pick(random, List.of(0.5, 2.0, 5.0, behavior == Behavior.FIXED_LATENCY ? 120.0 : 20.0));
        // A read that finds a lock free does not say which release it saw, so its staleness cannot be counted.
        Workload.Kind workload = pick(random, Stream.of(Workload.Kind.values())
                .filter(kind -> kind != Workload.Kind.LOCK || behavior != Behavior.STALE_READS).toList());
        return new VirtualCase(seed, plant, style, topology, fault, scheduled, workload, rate);
    }

    private static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    World world() {
        return WORLDS.computeIfAbsent(topology, name -> switch (name) {
            case TWO_TIERS -> World.load("us-eu-ap").placed("shop", List.of("1", "2", "3", "1", "2", "3"));
            case PAIR -> World.load("us-eu-ap").placed("pair", List.of("1", "2"));
            case TWO_PLUS_ONE -> World.load("us-eu-ap").placed(name, List.of("1", "1", "2"));
            default -> World.load(name);
        });
    }

    /** Trials take shortcuts on the simulated backend, so this one poses as real processes. */
    static Backend backend() {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "name" -> Backend.PROCESSES;
            case "facts" -> Map.of();
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
        return (Backend) Proxy.newProxyInstance(Backend.class.getClassLoader(), new Class<?>[]{Backend.class}, handler);
    }

    List<LoadSite.ClientSite> clients() {
        return IntStream.range(0, world().clients().size()).mapToObj(client -> LoadSite.ClientSite.of(world(), client))
                .map(site -> style == Style.ENDPOINTS ? site.through(site.nearest()) : site).toList();
    }

    /** How long a client stays with the node that it has chosen; empty if it follows the leader. */
    OptionalLong stay() {
        return style == Style.LEADER ? OptionalLong.empty() : OptionalLong.of(5 * SECOND);
    }

    Cell cell(String system) {
        return new Cell(world().name(), system, TIMEOUTS, "all");
    }

    Trials trials(Map<String, String> properties) {
        // Hundreds of concurrent requests on a few keys would keep the linearizability checker busy.
        Workload load = Workload.of(workload, rate, "").onKeys(rate > 20 ? 300 : rate > 5 ? 30 : 4);
        return new Trials(TIMEOUTS, world(), Clients.WORKING, load,
                new Traits(Traits.Nodes.PRODUCT, false, false, false, false, true, false,
                        style.leaderless(), style == Style.ENDPOINTS ? FAILOVER : 0, Traits.Processes.UNKNOWN),
                properties.containsKey("suites")
                        ? Plan.of(config(properties)).cells().get(0).in(world()).settings()
                        : config(properties).values());
    }

    static RunConfig config(Map<String, String> properties) {
        return CONFIGS.computeIfAbsent(Map.copyOf(properties), all -> new RunProperties(all).run(1));
    }

    /** The slowest request opens a connection to the most distant node. */
    long latency() {
        return plant.latency() + 2 * world().clientLinks().stream().mapToLong(world()::roundTrip).max().orElseThrow();
    }

    /** Runs the trials on one cluster, stores them in a new run directory, and compares that run with the truth. */
    Comparison run(Path directory, double probeRate) throws IOException {
        TrialKind kind = scheduled ? TrialKind.SCHEDULE : fault;
        int count = plant.behavior() == Behavior.LOSES_OLD_DATA ? 3 : 1;
        Cell cell = cell("calibration");
        Trials trials = trials(Map.of("probe.rate", "" + probeRate, "objective.rto", "4s", "watch", "1s"));
        List<String> log = new ArrayList<>();
        try (RunWriter writer = new RunWriter(directory,
                header(cell, Map.of(kind, count), Map.of(Goals.RTO, 4 * SECOND)));
                Cluster cluster = new VirtualCluster(this, writer::accept, log::add)) {
            for (int index = 0; index < count; index++) {
                String name = "t" + (index + 1);
                Trial trial = scheduled ? trials.schedule(schedule(), name) : trials.fault(fault, name, index);
                cluster.trial(name);
                TrialResult result = trial.run(cluster, new Streams(seed).named(name));
                cluster.trial("");
                result.faults(cluster, name).forEach(writer::accept);
                writer.accept(result.record(cluster, name, cell, kind, List.of(), seed, trials.cap(kind)));
            }
            ProbeWatch.readAllBack(cluster);
        }

        return new Comparison(plant.behavior(), new Truth(log),
                new Reported(Analysis.of(RunReader.read(directory)), kind, latency()));
    }

    private Schedule schedule() {
        Fault injected = switch (fault) {
            case KILL -> new Fault.Kill(Target.LEADER);
            case CUT_OFF -> new Fault.CutOff(Target.LEADER);
            default -> new Fault.RegionLoss(Target.LEADER);
        };
        long lasts = plant.pause() + plant.length() + 2 * SECOND;
        return new Schedule("planted", "One fault", lasts + 4 * SECOND,
                List.of(Schedule.Step.at(SECOND, injected, lasts)), Optional.empty());
    }

    RunHeader header(Cell cell, Map<TrialKind, Integer> planned, Map<String, Long> objectives) {
        return header(cell, planned, objectives, List.of());
    }

    RunHeader header(Cell cell, Map<TrialKind, Integer> planned, Map<String, Long> objectives, List<RoleRecord> roles) {
        SystemRecord system = new SystemRecord(cell.system(), "Calibration store", "1", "", "", "", TIMEOUTS, false,
                FollowerTimer.RESET, Map.of(), style.leaderless()).withRoles(roles);
        if (style == Style.ENDPOINTS) {
            system = system.withServices(IntStream.range(0, world().nodes().size()).mapToObj(id -> "s" + id).toList());
        }
        return new RunHeader(RunHeader.FORMAT, "case-" + seed, Instant.EPOCH.toString(), "", seed, Backend.PROCESSES,
                "",
                Map.of(), List.of(WorldRecords.of(world())), List.of(system),
                List.of(new RunHeader.PlannedCell(cell, planned, List.of())), objectives, Map.of(),
                Map.of(), "complete", 0, 0, 0);
    }
}
