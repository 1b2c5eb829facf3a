package dev.longhaul.chaos.input;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.input.layout.SitePlan;
import dev.longhaul.chaos.input.schedule.Placement;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ComposeFile;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.chaos.product.descriptor.Packaging;
import dev.longhaul.chaos.product.descriptor.Procedures;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.workload.Mix;
import dev.longhaul.chaos.workload.Mix.Share;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * A system of a run, and the settings with which it is to run.
 *
 * @param described what stands in the nodes' place; empty: Longhaul's own node
 * @param timeouts in the order given; of another system as it can have them
 * @param option of {@code -Ddeployments}: where its processes run; empty: it was chosen by itself
 * @param timer of Longhaul's own node
 * @param timersOnly whether the built-in node runs in place of the described product, with that product's timers
 * @param fill the data to load before the trials
 */
public record SystemChoice(Optional<DescribedSystem> described, List<Timeouts> timeouts,
        Optional<SitePlan> option, ElectionTimer timer, boolean timersOnly, Optional<FillRecord> fill) {
    /** What Longhaul's own node does without any setting. */
    public static final Timeouts OWN_SHIPPED = new Timeouts(800_000_000, 1_200_000_000, 400_000_000);

    public SystemChoice {
        timeouts = List.copyOf(timeouts);
    }

    /** A system that starts empty. */
    public SystemChoice(Optional<DescribedSystem> described, List<Timeouts> timeouts, Optional<SitePlan> option,
            ElectionTimer timer, boolean timersOnly) {
        this(described, timeouts, option, timer, timersOnly, Optional.empty());
    }

    /** The system itself runs. */
    public SystemChoice(Optional<DescribedSystem> described, List<Timeouts> timeouts, Optional<SitePlan> option,
            ElectionTimer timer) {
        this(described, timeouts, option, timer, false);
    }

    /** Longhaul's own node has the timers of Raft's paper. */
    public SystemChoice(Optional<DescribedSystem> described, List<Timeouts> timeouts, Optional<SitePlan> option) {
        this(described, timeouts, option, ElectionTimer.RESET);
    }

    /** One that was chosen by itself. */
    public SystemChoice(Optional<DescribedSystem> described, List<Timeouts> timeouts) {
        this(described, timeouts, Optional.empty());
    }

    /**
     * The world as this choice has it.
     *
     * @throws BadChoice if that has no region for one of its processes, or has a role that the system lacks
     */
    public World place(World world) {
        if (described.isEmpty()) {
            return world;
        }
        if (packaging().placesNodes() && world.hasRoles()) {
            throw new BadChoice(OptionChoices.PROPERTY, name(), "this deployment places its own nodes, so the"
                    + " non-voters and witnesses of topology " + world.name() + " would not apply. Remove the roles"
                    + " from the topology.");
        }
        try {
            World place = packaging().placesNodes()
                    ? packaging().place(name(), world)
                    : option.orElse(SitePlan.NONE).place(described.get().descriptor(), name(), world);
            described.get().requireRoles(place);
            described.get().beside(place);
            return place;
        } catch (IllegalArgumentException nowhere) {
            throw new BadChoice(option.isPresent() ? OptionChoices.PROPERTY : SystemChoices.PROPERTY, name(),
                    nowhere.getMessage());
        }
    }

    /** What the steps of a schedule can target in all of these systems. */
    static Placement placement(List<SystemChoice> systems, List<World> worlds) {
        return new Placement(systems.stream().flatMap(system -> worlds.stream()
                .map(world -> system.packaging().placesNodes() ? system.place(world) : world)).toList(),
                systems.stream().map(SystemChoice::services).toList(),
                systems.stream().flatMap(system -> worlds.stream().map(world -> system.instances(system.place(world))))
                        .toList());
    }

    /** Everything that a fault can hit in a topology that this choice has {@link #place placed}. */
    public List<ServiceInstance> instances(World placed) {
        return running().map(system -> system.instances(placed))
                .orElseGet(() -> ServiceInstance.of(placed.nodes(), List.of(), List.of()));
    }

    /** Returns its supporting processes in each topology, as a run stores them. */
    public List<CompanionRecord> companions(List<World> topologies) {
        if (running().isEmpty()) {
            return List.of();
        }
        DescribedSystem system = running().get();
        List<CompanionRecord> all = new ArrayList<>();
        for (World topology : topologies) {
            World placed = place(topology);
            system.beside(placed).forEach(one -> all.add(new CompanionRecord(placed.name(), one.kind(), one.region(),
                    system.descriptor().kind(one.kind()).version())));
        }
        return all;
    }

    /** The services of a Compose project, by node id; empty for any other system. */
    public List<String> services() {
        return packaging().services();
    }

    /** How messages call a node. */
    public String nodeName(int node) {
        return services().isEmpty() ? "n" + node : services().get(node);
    }

    /** Returns what the system's own deployment files decide. */
    public Packaging packaging() {
        return described.map(system -> system.descriptor().packaging()).orElse(Packaging.NONE);
    }

    /** The file of the Compose project, if the system is one. */
    public Optional<ComposeFile> compose() {
        return described.flatMap(system -> system.descriptor().compose());
    }

    static SystemChoice builtInRaft(List<Timeouts> timeouts) {
        return new SystemChoice(Optional.empty(), timeouts);
    }

    /** Its name in cells. */
    public String name() {
        return fill.map(FillRecord::variant)
                .orElse((timersOnly ? "timers-of-" : "") + described.map(DescribedSystem::name).orElse(Cell.OWN));
    }

    /** Returns the value of {@link Cell#timersOf()} in the configurations of this system. */
    public String timersOf() {
        return timersOnly ? described.orElseThrow().name() : "";
    }

    /** Whether a descriptor gives its settings. It does for a simulated product too. */
    public boolean hasDescriptor() {
        return described.isPresent();
    }

    /** Whether the built-in node runs, on Raft or on Paxos. It also stands in for a simulated product. */
    public boolean isBuiltIn() {
        return running().map(DescribedSystem::isBuiltIn).orElse(true);
    }

    /** Whether the built-in node runs on Raft, also with a product's timers. */
    public boolean isBuiltInRaft() {
        return running().isEmpty();
    }

    /** Whether its nodes cannot run as local processes. */
    boolean needsContainers() {
        return !isBuiltIn();
    }

    /** Whether virtual time has it. */
    public boolean isSimulated() {
        return running().map(system -> system.simulated().isPresent()).orElse(true);
    }

    /** Returns the system whose nodes run; empty if the built-in Raft node does. */
    public Optional<DescribedSystem> running() {
        return described.filter(system -> !timersOnly);
    }

    /** Returns whether its nodes elect a leader by themselves, with a configurable election timeout. */
    public boolean hasElectionTimer() {
        return described.map(DescribedSystem::descriptor)
                .map(system -> !system.roles().leaderless() && !system.isAboutRegions()
                        && system.timing().filter(Timing::takesRanges).isPresent())
                .orElse(true);
    }

    /** Returns what the simulation runs for this choice: for a product, the built-in node with the product's timers. */
    public SystemChoice simulated() {
        return isBuiltIn() ? this : new SystemChoice(described, timeouts, option, timing().builtInTimer(), true);
    }

    /** Returns the timeouts that the nodes get for one of its {@link #timeouts()}. */
    public Timeouts nodeTimeouts(Timeouts setting) {
        return timersOnly ? timing().builtInTimeouts(setting) : setting;
    }

    /** Raft draws each election timeout from a range. ZooKeeper, for example, does not. */
    boolean hasRaftTimer() {
        return !hasDescriptor() || hasElectionTimer() && timing().spread() > 1;
    }

    private Timing timing() {
        return described.orElseThrow().descriptor().timing().orElseThrow();
    }

    /** The setting in the middle of its own: where the rarer faults are tried. */
    public Timeouts middle() {
        List<Timeouts> sorted = timeouts.stream().sorted((a, b) -> Long.compare(a.min(), b.min())).toList();
        return sorted.get((sorted.size() - 1) / 2);
    }

    /** The same with these timers, if it is Longhaul's own node. */
    public SystemChoice timedBy(ElectionTimer other) {
        return new SystemChoice(described, timeouts, option, other, timersOnly, fill);
    }

    /** What people have to know of its settings. */
    public List<String> warnings() {
        Stream<String> timers = described.flatMap(system -> system.descriptor().timing()).stream()
                .flatMap(timing -> timeouts.stream().flatMap(chosen -> timing.warning(name(), chosen).stream()));
        Stream<String> age = running().map(DescribedSystem::descriptor).stream()
                .filter(system -> system.version().equals("1.7.3") && system.nodes().images().contains("consul:1.7.3"))
                .map(system -> "the results of " + name() + " describe Consul 1.7.3, from 2020, which has no pre-vote."
                        + " Releases since late 2024 have it, and can fail over faster.");
        return Stream.of(age, timers, TermChoices.warning(name(), timeouts).stream(),
                described.stream().flatMap(system -> system.descriptor().warnings().stream()))
                .flatMap(lines -> lines).toList();
    }

    /** Returns the roles of a product's processes; none for built-in nodes. */
    public List<RoleRecord> roles() {
        if (isBuiltIn()) {
            return List.of();
        }
        if (packaging().placesNodes()) {
            return packaging().serviceRoles();
        }
        SystemDescriptor system = described.orElseThrow().descriptor();
        List<RoleRecord> roles = new ArrayList<>(
                List.of(new RoleRecord(List.of(ServiceInstance.NODE), !system.roles().leaderless())));
        // A placement makes the first supporting process of its kind the primary.
        system.placement().filter(placed -> !placed.kind().equals(system.nodes().name()))
                .ifPresent(placed -> roles.add(new RoleRecord(List.of(placed.kind() + "-1"), false)));
        system.processes().stream().skip(1)
                .forEach(kind -> roles.add(new RoleRecord(List.of(kind.name()), false).voting(kind.quorum())));
        return roles;
    }

    /** Returns its traits, with its processes in a topology that it has {@link #place placed}. */
    public Traits traits(World placed) {
        return isBuiltIn()
                ? traits()
                : traits().with(new Traits.Processes(instances(placed), roles(), home(placed)));
    }

    /** Returns a node of the region in which the descriptor's placement puts the leader, if that applies. */
    private OptionalInt home(World placed) {
        SystemDescriptor system = described.orElseThrow().descriptor();
        if (system.placement().isEmpty()) {
            return OptionalInt.empty();
        }
        Procedures.Placement placement = system.placement().get();
        List<String> regions = placement.kind().equals(system.nodes().name())
                ? placed.nodes()
                : instances(placed).stream().filter(one -> one.kind().equals(placement.kind()))
                        .map(ServiceInstance::region).toList();
        return placement.home(regions).stream().map(index -> Math.max(0, placed.nodes().indexOf(regions.get(index))))
                .findFirst();
    }

    /** What of it shapes its trials. */
    public Traits traits() {
        return running().map(SystemChoice::traits).orElse(Traits.ofBuiltInRaft(timer));
    }

    private static Traits traits(DescribedSystem system) {
        Traits.Nodes nodes = system.isBuiltIn() ? Traits.Nodes.BUILT_IN_DESCRIBED : Traits.Nodes.PRODUCT;
        return new Traits(nodes, has(system, Share.STALE_GET), system.descriptor().tellsWhenSteady(),
                !system.descriptor().setUp().isEmpty(), system.descriptor().isAboutRegions(), true,
                system.descriptor().timing().filter(timing -> timing.timer() == FollowerTimer.LAST_CONTACT)
                        .isPresent(),
                system.descriptor().roles().leaderless(), system.descriptor().packaging().failover(),
                Traits.Processes.UNKNOWN);
    }

    private static boolean has(DescribedSystem system, Share share) {
        return system.descriptor().operations().containsKey(switch (share) {
            case PUT, LOGIN -> Kind.PUT;
            case CAS, LOCK -> Kind.PUT_IF;
            case APPEND -> Kind.APPEND;
            case ADD -> Kind.ADD;
            case DELETE -> Kind.DELETE;
            case GET -> Kind.GET;
            case STALE_GET -> Kind.STALE_GET;
        });
    }

    /** What clients that do this would ask for and the system does not have; empty if it has all. */
    Optional<String> lacks(Mix mix) {
        return running().flatMap(system -> mix.shares().keySet().stream().filter(share -> !has(system, share))
                .findFirst().map(share -> system.name() + " has no operation for '" + share.text() + "'"));
    }

    /**
     * Whether a key's version outlasts its deletion, or restarts after it, as in a KV v2 engine. A correct
     * compare-and-set would then look like a violation.
     */
    boolean reusesVersions() {
        return running().map(system -> system.descriptor().operations().get(Kind.DELETE))
                .filter(delete -> delete.ask().path().text().matches("/v1/.+/(meta)?data/.+")).isPresent();
    }

    /**
     * Why it cannot go through the schedules of a choice; empty if it can.
     *
     * @param schedule the first of them
     */
    public Optional<String> refusal(ScheduleChoice choice, Schedule schedule) {
        Optional<String> unmodeled = unmodeled(choice);
        if (unmodeled.isPresent()) {
            return unmodeled;
        }
        if (isBuiltInRaft()) {
            return schedule.steps().stream().map(step -> step.fault().kind()).filter(FaultKind::needsProduct)
                    .findFirst().map(kind -> "the built-in node does not support " + kind.text());
        }
        if (choice instanceof ScheduleChoice.Drawn) {
            return Optional.of("random schedules include clock faults, which " + name() + " does not support");
        }
        return described.flatMap(system -> schedule.steps().stream().map(step -> step.fault().kind())
                .filter(kind -> !system.supports().contains(kind)).findFirst()
                .map(kind -> system.name() + " does not support " + kind.text()
                        + ", which needs " + (kind.needsPods() ? "Kubernetes" : "the built-in Raft node")
                        + (kind.nature().hits() == FaultNature.Hits.DISK ? " or a product" : "")))
                .or(() -> schedule.workload().flatMap(workload -> lacks(workload.mix())));
    }

    /** Why imitated timers say nothing about the schedules of a choice; empty if they do, or if the system runs. */
    Optional<String> unmodeled(ScheduleChoice choice) {
        if (choice instanceof ScheduleChoice.Drawn && timersOnly) {
            return Optional.of(onlyTimers() + "the disk and clock faults of random schedules. Use -Dfaults=each");
        }
        Stream<FaultKind> kinds = choice instanceof ScheduleChoice.Given given
                ? given.schedule().steps().stream().map(step -> step.fault().kind())
                : choice instanceof ScheduleChoice.Named named ? Stream.of(named.kind()) : Stream.empty();
        return kinds.filter(kind -> timersOnly && !kind.isModeledByTimers()).findFirst()
                .map(kind -> onlyTimers() + kind.text() + (described.orElseThrow().supports().contains(kind)
                        ? ". Use -Dcluster=containers"
                        : ". Only the built-in node supports that fault"));
    }

    private String onlyTimers() {
        return "the simulation imitates only the election timers of " + timersOf() + ", which do not model ";
    }

    /** Returns a deployment under another name. */
    SystemChoice called(String name, String title) {
        return new SystemChoice(described().map(system -> system.called(name, title)), timeouts(), option());
    }
}
