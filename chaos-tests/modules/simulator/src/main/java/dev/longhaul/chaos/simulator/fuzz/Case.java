package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.Behaviour;
import dev.longhaul.chaos.simulator.DiskModel;
import dev.longhaul.chaos.simulator.LinkMode;
import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.paxos.Options.OnConflict;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.ServerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What one seed draws: a cluster, its links, its load, and what is done to it when.
 *
 * @param topology who is where
 * @param load what each client does
 * @param length nanoseconds until all is healed
 * @param steps by time
 */
record Case(long seed, Setup setup, Topology topology, Workload load, long length, List<FuzzStep> steps) {
    private static final long MILLI = 1_000_000;
    private static final int MOST_CLIENTS = 3;
    /** Between nodes that run Paxos, as long as they have not measured it. */
    private static final long ROUND_TRIP = 200 * MILLI;
    private static final long SLOW_SNAPSHOT = 500 * MILLI;
    private static final int[] SIZES = {3, 3, 3, 3, 5, 5, 5, 1, 2, 4, 6, 7};
    private static final long[] TIMEOUTS = {50, 100, 150, 300};
    private static final int[] SNAPSHOTS = {0, 5, 20, 60};
    private static final List<List<ReadKind>> READS = List.of(List.of(ReadKind.LOG),
            List.of(ReadKind.INDEX, ReadKind.FOLLOWER), List.of(ReadKind.values()), List.of(ReadKind.LEASE));
    /** In tenths of T_min. */
    private static final int SHORT_LEASE = 2;
    private static final long[] SYNCS = {0, 200_000, 2 * MILLI, 10 * MILLI};

    Case {
        steps = List.copyOf(steps);
    }

    static Case of(long seed) {
        return seed < Fuzzer.FIRST_PAXOS_SEED ? ofRaft(seed) : ofPaxos(seed);
    }

    /** Paxos has no snapshots, membership changes or timers, so its cases draw fewer kinds of steps. */
    private static Case ofPaxos(long seed) {
        Streams streams = new Streams(seed);
        RandomGenerator random = streams.named("case").generator();
        Options timing = options(random);
        OnConflict conflicts = random.nextBoolean() ? OnConflict.HAND_ON : OnConflict.RACE;
        Setup raft = new Setup(SIZES[random.nextInt(SIZES.length)], 1 + random.nextInt(MOST_CLIENTS), timing,
                disk(random), random.nextBoolean() ? LinkMode.STREAM : datagrams(random, timing),
                (10 + random.nextInt(90)) * MILLI);
        long length = (3_000 + random.nextInt(7_000)) * MILLI;
        List<FuzzStep> steps = DrawnSteps.draw(random, raft, length);
        steps.addAll(DrawnSteps.failedSyncs(streams.named("failed syncs").generator(), raft, length));
        steps.sort(Comparator.comparingLong(FuzzStep::at));
        Setup setup = Setup.ofPaxos(raft.nodes(), raft.clients(),
                new dev.longhaul.paxos.Options(conflicts, ROUND_TRIP), raft.disk(), raft.links(), raft.start());
        return new Case(seed, setup, Topology.draw(random, raft.nodes(), raft.clients()), DrawnLoad.draw(random),
                length, steps);
    }

    private static Case ofRaft(long seed) {
        RandomGenerator random = new Streams(seed).named("case").generator();
        int nodes = SIZES[random.nextInt(SIZES.length)];
        Options options = options(random);
        LinkMode links = random.nextBoolean() ? LinkMode.STREAM : datagrams(random, options);
        int clients = 1 + random.nextInt(MOST_CLIENTS);
        DiskModel disk = disk(random);
        long start = (10 + random.nextInt(90)) * MILLI;
        Setup setup = setup(seed, nodes, clients, options, disk, links, start);
        long length = (3_000 + random.nextInt(7_000)) * MILLI;
        Topology topology = Topology.draw(random, nodes, clients);
        Workload load = DrawnLoad.draw(random);
        List<FuzzStep> steps = DrawnSteps.draw(random, setup, length);
        steps.addAll(DrawnSteps.more(new Streams(seed).named("more steps").generator(), setup, length));
        if (setup.behaviour().changes()) {
            steps.addAll(DrawnSteps.members(new Streams(seed).named("member steps").generator(), setup, length));
            // a majority of those who are left may be nodes that never start again
            steps.removeIf(step -> step.kind() == FuzzStep.Kind.BIT_FLIP);
            steps.addAll(DrawnSteps.losses(new Streams(seed).named("losses").generator(), setup, length));
        }
        if (setup.behaviour().losesDisks()) {
            // a majority has to have its data at the end
            steps.removeIf(step -> step.kind() == FuzzStep.Kind.BIT_FLIP);
            steps.addAll(DrawnSteps.losses(new Streams(seed).named("lost disks").generator(), setup, length));
        }
        steps.addAll(DrawnSteps.failedSyncs(new Streams(seed).named("failed syncs").generator(), setup, length));
        steps.removeIf(step -> drifts(step, setup.options()));
        steps.sort(Comparator.comparingLong(FuzzStep::at));
        return new Case(seed, setup, topology, load, length, steps);
    }

    private static Setup setup(long seed, int nodes, int clients, Options options, DiskModel disk,
            LinkMode links, long start) {
        Streams streams = new Streams(seed);
        RandomGenerator random = streams.named("behaviour").generator();
        int snapshotAfter = SNAPSHOTS[random.nextInt(SNAPSHOTS.length)];
        List<ServerId> preferred = random.nextInt(3) > 0 ? List.of() : List.of(new ServerId(random.nextInt(nodes)));
        RandomGenerator reads = streams.named("reads").generator();
        int firstMembers = firstMembers(streams, nodes, options);
        Behaviour behaviour = new Behaviour(snapshotAfter, READS.get(reads.nextInt(READS.size())),
                streams.named("sessions").generator().nextInt(3) == 0,
                firstMembers,
                firstMembers == 0 && streams.named("disks").generator().nextBoolean());
        boolean leases = options.stickiness() && behaviour.reads().contains(ReadKind.LEASE);
        long lease = options.electionTimeoutMin() / 10 * (reads.nextBoolean() ? 9 : SHORT_LEASE);
        boolean lastContact = streams.named("timers").generator().nextBoolean();
        Options chosen = options.preferring(preferred).leasing(leases ? lease : 0)
                .timedBy(lastContact ? ElectionTimer.LAST_CONTACT : ElectionTimer.RESET);
        boolean adaptive = !leases && !lastContact
                && streams.named("adaptive").generator().nextBoolean();
        return new Setup(nodes, clients, adaptive ? chosen.adapting() : chosen, disk, links, start, behaviour);
    }

    /** A removed server that does not know it disturbs the others where nothing protects them (thesis 4.2.3). */
    private static int firstMembers(Streams streams, int nodes, Options options) {
        RandomGenerator random = streams.named("members").generator();
        boolean changes = options.preVote() && options.stickiness() && options.checkQuorum() && nodes > 1
                && random.nextBoolean();
        return changes ? 1 + random.nextInt(nodes) : 0;
    }

    /** Whether clocks would differ by more than leases allow: the quickest goes four times as fast as the slowest. */
    private static boolean drifts(FuzzStep step, Options options) {
        return options.lease() > 0 && step.kind() == FuzzStep.Kind.CLOCK_STEP
                || options.lease() > options.electionTimeoutMin() / 10 * SHORT_LEASE
                        && step.kind() == FuzzStep.Kind.CLOCK_RATE;
    }

    /** Returns how long a snapshot takes to write, in nanoseconds. During a slow one, many commands are applied. */
    long snapshotTime() {
        return new Streams(seed).named("snapshot time").generator().nextBoolean() ? SLOW_SNAPSHOT : 0;
    }

    /** The same with other steps. */
    Case with(List<FuzzStep> other) {
        return new Case(seed, setup, topology, load, length, other);
    }

    /** The same with the steps of these numbers alone. */
    Case keeping(List<Integer> numbers) {
        List<FuzzStep> kept = new ArrayList<>();
        for (int number : numbers) {
            if (number < 0 || number >= steps.size()) {
                throw new IllegalArgumentException(
                        "step " + number + " does not exist. Seed " + seed + " has steps 0 to " + (steps.size() - 1)
                                + ".");
            }
            kept.add(steps.get(number));
        }
        return with(kept);
    }

    private static Options options(RandomGenerator random) {
        long min = TIMEOUTS[random.nextInt(TIMEOUTS.length)] * MILLI;
        long max = min + (long) (min * (0.1 + 0.9 * random.nextDouble()));
        long heartbeat = min / (2 + random.nextInt(4));
        int append = List.of(40, 1024, 256 << 10).get(random.nextInt(3));
        int inFlight = List.of(1, 2, 64).get(random.nextInt(3));
        return new Options(min, max, heartbeat, random.nextInt(4) > 0, random.nextInt(4) > 0, random.nextInt(4) > 0,
                append, inFlight);
    }

    private static DiskModel disk(RandomGenerator random) {
        long sync = SYNCS[random.nextInt(SYNCS.length)];
        boolean stalls = random.nextInt(4) == 0;
        return new DiskModel(List.of(sync, 2 * sync), stalls ? 0.01 : 0, stalls ? 200 * MILLI : 0, false,
                random.nextInt(3) == 0);
    }

    private static LinkMode datagrams(RandomGenerator random, Options options) {
        double loss = random.nextBoolean() ? 0 : 0.2 * random.nextDouble();
        double duplicates = random.nextBoolean() ? 0 : 0.3 * random.nextDouble();
        long reorder = random.nextBoolean() ? 0 : (long) (options.electionTimeoutMin() * random.nextDouble());
        return new LinkMode(true, loss, duplicates, reorder);
    }

    /** For people: what was drawn, but for the steps. */
    String text() {
        Options o = setup.options();
        String run = setup.paxos().map(paxos -> "Paxos, conflicts " + paxos.conflicts())
                .orElseGet(() -> elections(o));
        return setup.nodes() + " nodes, " + run + ", "
                + setup.links() + ", " + setup.disk() + ", " + topology.text() + ", " + DrawnLoad.text(load) + ", "
                + steps.size() + " steps in " + length / MILLI + " ms"
                + (setup.behaviour().equals(Behaviour.PLAIN) ? "" : ", " + setup.behaviour())
                + (o.preferredLeaders().isEmpty() ? "" : ", preferred leaders " + o.preferredLeaders())
                + (o.lease() == 0 ? "" : ", lease " + o.lease() / MILLI + " ms")
                + (o.electionTimer() == ElectionTimer.RESET ? "" : ", election timer " + o.electionTimer().text())
                + (o.adaptive() ? ", adaptive" : "");
    }

    private static String elections(Options o) {
        return "election timeout " + o.electionTimeoutMin() / MILLI + "-"
                + o.electionTimeoutMax() / MILLI + " ms, heartbeat " + o.heartbeat() / MILLI + " ms, prevote "
                + o.preVote() + ", checkquorum " + o.checkQuorum() + ", stickiness " + o.stickiness();
    }
}
