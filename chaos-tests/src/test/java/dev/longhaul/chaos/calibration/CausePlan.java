package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The weaknesses of one {@link CausedCluster}, and the faults that expose them. It shares no type with the rule under
 * test. Times are nanoseconds.
 *
 * @param lengths for how long each planted weakness keeps clients waiting, unless it lasts until the heal
 * @param symptom what a request gets while nobody can serve it
 * @param forwards whether a node passes requests on to the leader
 * @param scheduled whether a schedule injects the faults, instead of a trial that waits for the service
 * @param capacity the share of its load that an overloaded store serves, roughly
 */
record CausePlan(long seed, Map<Flaw, Long> lengths, Shape shape, Hit hit, Plant.Symptom symptom, boolean forwards,
        boolean scheduled, double probeRate, double capacity) {
    /** The eight causes of an outage, and two outages that have none of them. */
    enum Flaw {
        LAYOUT,
        ELECTION,
        LEASE,
        REPLICA,
        ROUTING,
        STALE_ROUTE,
        OVERLOAD,
        OPERATOR,
        /** The leader stays, and holds reads and writes alike. */
        FROZEN,
        /** A new leader says that it is ready, but fails each request itself. */
        COLD;

        boolean isCause() {
            return this != FROZEN && this != COLD;
        }
    }

    /** How the store is deployed. */
    enum Shape {
        /** Three voters, two of them in the first site. */
        RAFT,
        /** The same nodes, with their lock in a DCS that has a member in each site. */
        LOCK,
        /** The same nodes, over that DCS and two databases whose roles the record does not show. */
        LAYERED,
        /** A Compose project with a proxy and a database in each site. */
        COMPOSE
    }

    /** What the first fault does to its victim. */
    enum Hit {
        KILL,
        CUT
    }

    /** Each flaw alone, each pair of causes, and each of the other two with an election. */
    static final List<List<Flaw>> COMBINATIONS = combinations();

    private static List<List<Flaw>> combinations() {
        List<List<Flaw>> all = new ArrayList<>();
        for (Flaw one : Flaw.values()) {
            all.add(List.of(one));
            for (Flaw other : Flaw.values()) {
                boolean ofCauses = other.isCause() && one.compareTo(other) < 0;
                if (ofCauses || one == Flaw.ELECTION && !other.isCause()) {
                    all.add(List.of(one, other));
                }
            }
        }
        return all;
    }

    /** Consecutive seeds take the combinations in turn. */
    static CausePlan draw(long seed) {
        RandomGenerator random = new Streams(seed).named("causes").generator();
        Map<Flaw, Long> lengths = new EnumMap<>(Flaw.class);
        for (Flaw flaw : COMBINATIONS.get(Math.floorMod(seed, COMBINATIONS.size()))) {
            lengths.put(flaw, random.nextLong(5000, 11_000) * Plant.MILLISECOND);
        }
        Shape shape = pick(random, List.of(Shape.values()));
        if (lengths.containsKey(Flaw.STALE_ROUTE)) {
            shape = Shape.COMPOSE;
        } else if (lengths.containsKey(Flaw.LEASE)) {
            shape = Shape.RAFT;
        }
        boolean twoFaults = lengths.size() > 1
                && (lengths.containsKey(Flaw.LAYOUT) || lengths.containsKey(Flaw.ROUTING));
        boolean forwards = !lengths.containsKey(Flaw.ROUTING);
        return new CausePlan(seed, lengths, shape, pick(random, List.of(Hit.values())),
                pick(random, List.of(Plant.Symptom.ERROR, Plant.Symptom.SILENCE)), forwards,
                twoFaults || random.nextInt(3) == 0, pick(random, List.of(1.0, 2.0, 5.0)),
                random.nextDouble(0.3, 0.7));
    }

    private static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean has(Flaw flaw) {
        return lengths.containsKey(flaw);
    }

    long length(Flaw flaw) {
        return lengths.getOrDefault(flaw, 0L);
    }

    boolean failsOver() {
        return Stream.of(Flaw.ELECTION, Flaw.LEASE, Flaw.STALE_ROUTE, Flaw.OPERATOR, Flaw.COLD).anyMatch(this::has);
    }

    VirtualCase spec() {
        boolean compose = shape == Shape.COMPOSE;
        VirtualCase.Style routing = seed % 3 == 0 && forwards ? VirtualCase.Style.NEAREST : VirtualCase.Style.LEADER;
        return new VirtualCase(seed, new Plant(Behavior.HEALTHY, symptom, 0, 0, 0),
                compose ? VirtualCase.Style.ENDPOINTS : routing,
                compose ? VirtualCase.TWO_TIERS : VirtualCase.TWO_PLUS_ONE, TrialKind.KILL, scheduled,
                Workload.Kind.MIXED, 0.5);
    }

    /** The timeouts that the record states, which fit the planted failover. */
    Timeouts timeouts() {
        long longest = has(Flaw.LEASE) ? 200 * Plant.MILLISECOND : Math.max(Plant.SECOND, length(Flaw.ELECTION));
        return new Timeouts(longest / 2, longest, longest / 10);
    }

    List<CompanionRecord> companions(World world) {
        List<String> sites = world.clients();
        List<CompanionRecord> all = new ArrayList<>();
        if (shape == Shape.LOCK || shape == Shape.LAYERED) {
            sites.forEach(site -> all.add(new CompanionRecord(world.name(), "dcs", site)));
        }
        if (shape == Shape.LAYERED) {
            sites.subList(0, 2).forEach(site -> all.add(new CompanionRecord(world.name(), "db", site)));
        }
        return all;
    }

    List<String> services() {
        return shape == Shape.COMPOSE ? List.of("s0", "s1", "s2", "s3", "s4", "s5") : List.of();
    }

    List<RoleRecord> roles() {
        if (shape == Shape.COMPOSE) {
            return List.of(new RoleRecord(services().subList(0, 3), false),
                    new RoleRecord(services().subList(3, 6), true).voting(has(Flaw.LAYOUT)));
        }
        return List.of(new RoleRecord(List.of(ServiceInstance.NODE), true), new RoleRecord(List.of("db-1"), false),
                new RoleRecord(List.of("dcs"), false).voting(true), new RoleRecord(List.of("db"), false));
    }

    /** Returns the faults, by their nanoseconds since the first. */
    List<Map.Entry<Long, Fault>> faults(World world) {
        List<Map.Entry<Long, Fault>> all = new ArrayList<>();
        long exposed = 0;
        for (Flaw flaw : lengths.keySet()) {
            exposed += flaw == Flaw.LAYOUT || flaw == Flaw.ROUTING ? 0 : length(flaw);
        }
        if (exposed > 0) {
            all.add(Map.entry(0L, hit == Hit.KILL ? new Fault.Kill(victim()) : new Fault.CutOff(victim())));
        }
        if (has(Flaw.ROUTING)) {
            int leaderSite = shape == Shape.COMPOSE && failsOver() ? 1 : 0;
            Target link = Target.between(world.clients().get(leaderSite), world.clients().get(2));
            all.add(Map.entry(0L, new Fault.CutOff(link)));
        }
        if (has(Flaw.LAYOUT)) {
            long after = all.isEmpty() ? 0 : Math.max(exposed, length(Flaw.ROUTING)) - Plant.SECOND / 2;
            quorumFaults(world, all.isEmpty()).forEach(fault -> all.add(Map.entry(after, fault)));
        }
        return all;
    }

    private Target victim() {
        return switch (shape) {
            case RAFT, LOCK -> Target.node(failsOver() ? 0 : 2);
            case LAYERED -> new Target.Service(failsOver() ? "db-1" : "db-2");
            case COMPOSE -> Target.node(failsOver() ? 3 : 4);
        };
    }

    private List<Fault> quorumFaults(World world, boolean only) {
        if (shape == Shape.RAFT && only) {
            Target site = new Target.Region(world.nodes().getFirst());
            return List.of(hit == Hit.KILL ? new Fault.RegionLoss(site) : new Fault.CutOff(site));
        }
        return switch (shape) {
            case RAFT -> Stream.of(1, failsOver() ? 2 : 0).<Fault>map(node -> new Fault.Kill(Target.node(node)))
                    .toList();
            case LOCK, LAYERED -> List.of(new Fault.Kill(new Target.Service("dcs")));
            case COMPOSE -> Stream.of(5, failsOver() ? 4 : 3).<Fault>map(node -> new Fault.Kill(Target.node(node)))
                    .toList();
        };
    }
}
