package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.simulator.Setup;
import dev.longhaul.chaos.simulator.fuzz.FuzzStep.Kind;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Options;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/** Draws the faults of a case: first which kinds at all, then when, whom and for how long. */
final class DrawnSteps {
    private static final long MILLI = 1_000_000;
    /** A case of few kinds meets two of them together more often than one of many does. */
    private static final int MOST_KINDS = 4;
    /** Every other kind is one of these: leaders come and go by them. */
    private static final List<Fault> COMMON = List.of(Fault.KILL, Fault.POWER_CUT, Fault.PAUSE, Fault.CUT_OFF,
            Fault.HALVES);
    private static final int MOST_FLAPS = 12;

    private final RandomGenerator random;
    private final int nodes;
    private final int clients;
    private final Options options;
    private final boolean datagrams;
    private final long length;
    private final List<FuzzStep> steps = new ArrayList<>();

    /** What may be drawn; some are several steps. Seeds know them by their places. */
    private enum Fault {
        KILL,
        POWER_CUT,
        PAUSE,
        CUT,
        FLAPPING,
        CUT_OFF,
        DEAF,
        MUTE,
        HALVES,
        BRIDGED_HALVES,
        RING,
        SLOW,
        BANDWIDTH,
        RESET,
        CLIENT_CUT,
        CLIENT_RESET,
        CLOCK_STEP,
        CLOCK_RATE,
        DISK_SLOW,
        DISK_STALL,
        DISK_FULL,
        BIT_FLIP
    }

    private DrawnSteps(RandomGenerator random, Setup setup, long length) {
        this.random = random;
        this.length = length;
        nodes = setup.nodes();
        clients = setup.clients();
        options = setup.options();
        datagrams = setup.links().datagrams();
    }

    static List<FuzzStep> draw(RandomGenerator random, Setup setup, long length) {
        DrawnSteps drawn = new DrawnSteps(random, setup, length);
        List<Fault> kinds = new ArrayList<>();
        for (int left = random.nextInt(MOST_KINDS + 1); left > 0; left--) {
            Fault[] all = Fault.values();
            kinds.add(
                    random.nextBoolean() ? COMMON.get(random.nextInt(COMMON.size())) : all[random.nextInt(all.length)]);
        }
        long mean = (30 + random.nextInt(200)) * MILLI;
        if (!kinds.isEmpty()) {
            for (long at = drawn.exponential(mean); at < length; at += drawn.exponential(mean)) {
                drawn.add(kinds.get(random.nextInt(kinds.size())), at);
            }
        }
        drawn.steps.sort(Comparator.comparingLong(FuzzStep::at));
        return drawn.steps;
    }

    /** What else is done to nodes that can do more than take part, by time. */
    static List<FuzzStep> more(RandomGenerator random, Setup setup, long length) {
        DrawnSteps drawn = new DrawnSteps(random, setup, length);
        if (setup.nodes() > 1 && random.nextInt(3) == 0) {
            long mean = (100 + random.nextInt(1000)) * MILLI;
            for (long at = drawn.exponential(mean); at < length; at += drawn.exponential(mean)) {
                drawn.steps.add(new FuzzStep(at, Kind.TRANSFER, FuzzStep.LEADER, random.nextInt(setup.nodes()), 0));
            }
        }
        return drawn.steps;
    }

    /** Nodes that come and go, by time. */
    static List<FuzzStep> members(RandomGenerator random, Setup setup, long length) {
        DrawnSteps drawn = new DrawnSteps(random, setup, length);
        long mean = (100 + random.nextInt(500)) * MILLI;
        for (long at = drawn.exponential(mean); at < length; at += drawn.exponential(mean)) {
            Kind kind = random.nextBoolean() ? Kind.ADD_MEMBER : Kind.REMOVE_MEMBER;
            int node = random.nextInt(setup.nodes());
            Configuration.Kind role = random.nextBoolean()
                    ? Configuration.Kind.VOTER
                    : Configuration.Kind.values()[random.nextInt(Configuration.Kind.values().length)];
            drawn.steps.add(new FuzzStep(at, kind, FuzzStep.LEADER, node, role.ordinal()));
        }
        return drawn.steps;
    }

    /** Nodes that lose their data, by time. */
    static List<FuzzStep> losses(RandomGenerator random, Setup setup, long length) {
        DrawnSteps drawn = new DrawnSteps(random, setup, length);
        if (random.nextBoolean()) {
            long mean = (50 + random.nextInt(300)) * MILLI;
            for (long at = drawn.exponential(mean); at < length; at += drawn.exponential(mean)) {
                drawn.add(at, Kind.REPLACE_DISK, random.nextInt(setup.nodes()), 0);
            }
        }
        return drawn.steps;
    }

    /** Syncs that fail, by time; the machine loses its power some time after the process has been started again. */
    static List<FuzzStep> failedSyncs(RandomGenerator random, Setup setup, long length) {
        DrawnSteps drawn = new DrawnSteps(random, setup, length);
        if (random.nextInt(3) == 0) {
            long mean = (200 + random.nextInt(1000)) * MILLI;
            for (long at = drawn.exponential(mean); at < length; at += drawn.exponential(mean)) {
                int node = random.nextInt(setup.nodes());
                long again = at + drawn.exponential(3 * setup.options().electionTimeoutMax());
                long cut = again + drawn.exponential(3 * setup.options().electionTimeoutMax());
                drawn.add(at, Kind.SYNC_FAILS, node, 0);
                drawn.add(again, Kind.START, node, 0);
                if (cut < length) {
                    drawn.down(Kind.POWER_CUT, node, cut,
                            cut + drawn.exponential(setup.options().electionTimeoutMax()));
                }
            }
        }
        return drawn.steps;
    }

    private long exponential(long mean) {
        return (long) (-mean * StrictMath.log(1 - random.nextDouble()));
    }

    private void add(Fault fault, long at) {
        int node = random.nextInt(3) == 0 ? FuzzStep.LEADER : random.nextInt(nodes);
        long end = at + exponential(3 * options.electionTimeoutMax());
        switch (fault) {
            case KILL -> down(Kind.KILL, node, at, end);
            case POWER_CUT -> down(Kind.POWER_CUT, node, at, end);
            case PAUSE -> {
                add(at, Kind.PAUSE, node, 0);
                everybody(end, Kind.RESUME);
            }
            case CUT, FLAPPING, SLOW, BANDWIDTH, RESET -> {
                if (nodes > 1) {
                    int from = random.nextInt(nodes);
                    // only a stream waits behind itself
                    link(datagrams && fault == Fault.BANDWIDTH ? Fault.SLOW : fault, from,
                            (from + 1 + random.nextInt(nodes - 1)) % nodes, at, end);
                }
            }
            case CUT_OFF -> parted(Kind.CUT_OFF, node, 0, at, end);
            case DEAF -> parted(Kind.DEAF, node, 0, at, end);
            case MUTE -> parted(Kind.MUTE, node, 0, at, end);
            case HALVES -> parted(Kind.HALVES, 0, random.nextInt(1 << nodes), at, end);
            case BRIDGED_HALVES ->
                parted(Kind.BRIDGED_HALVES, random.nextInt(nodes), random.nextInt(1 << nodes), at, end);
            case RING -> parted(Kind.RING, 0, 0, at, end);
            case CLIENT_CUT -> client(Kind.CUT_CLIENT, Kind.HEAL_CLIENT, at, end);
            case CLIENT_RESET -> client(Kind.REFUSE_CLIENT, Kind.ACCEPT_CLIENT, at, end);
            case CLOCK_STEP -> add(at, Kind.CLOCK_STEP, node, exponential(options.electionTimeoutMin()));
            case CLOCK_RATE -> add(at, Kind.CLOCK_RATE, node, 500 + random.nextInt(1500));
            case DISK_SLOW -> {
                int whose = random.nextInt(nodes);
                add(at, Kind.DISK_SLOW, whose, exponential(options.electionTimeoutMin() / 2));
                add(end, Kind.DISK_SLOW, whose, 0);
            }
            case DISK_STALL -> {
                add(at, Kind.DISK_STALL, node, 0);
                everybody(end, Kind.DISK_GO);
            }
            case DISK_FULL -> {
                add(at, Kind.DISK_FULL, node, 0);
                everybody(end, Kind.DISK_ROOM);
                everybody(end, Kind.START);
            }
            case BIT_FLIP -> {
                int minority = (nodes - 1) / 2;
                if (minority > 0) {
                    // always of the same ones: a majority stays whole, so the cluster has to go on
                    add(at, Kind.BIT_FLIP, random.nextInt(minority), 0);
                }
            }
        }
    }

    private void add(long at, Kind kind, int node, long amount) {
        steps.add(new FuzzStep(at, kind, node, 0, amount));
    }

    private void everybody(long at, Kind kind) {
        for (int id = 0; id < nodes; id++) {
            add(at, kind, id, 0);
        }
    }

    private void down(Kind kind, int node, long at, long end) {
        add(at, kind, node, 0);
        if (node == FuzzStep.LEADER) {
            everybody(end, Kind.START);
        } else {
            add(end, Kind.START, node, 0);
        }
    }

    private void parted(Kind kind, int node, int set, long at, long end) {
        steps.add(new FuzzStep(at, kind, node, set, 0));
        add(end, Kind.HEAL_ALL, 0, 0);
    }

    private void link(Fault fault, int from, int to, long at, long end) {
        switch (fault) {
            case CUT -> {
                steps.add(new FuzzStep(at, Kind.CUT, from, to, 0));
                steps.add(new FuzzStep(end, Kind.HEAL, from, to, 0));
            }
            case FLAPPING -> flap(from, to, at);
            case SLOW -> {
                steps.add(new FuzzStep(at, Kind.SLOW, from, to, exponential(options.electionTimeoutMin())));
                steps.add(new FuzzStep(end, Kind.SLOW, from, to, 0));
            }
            case BANDWIDTH -> {
                steps.add(new FuzzStep(at, Kind.BANDWIDTH, from, to, 500 + random.nextInt(20_000)));
                steps.add(new FuzzStep(end, Kind.BANDWIDTH, from, to, 0));
            }
            case RESET -> {
                // a reset may last no time at all: what was under way is lost, and the connection dialled again
                steps.add(new FuzzStep(at, Kind.REFUSE, from, to, 0));
                steps.add(new FuzzStep(random.nextBoolean() ? at : end, Kind.ACCEPT, from, to, 0));
            }
            default -> throw new AssertionError(fault);
        }
    }

    private void flap(int one, int other, long at) {
        long half = 1 + exponential(options.electionTimeoutMin());
        int flaps = 1 + random.nextInt(MOST_FLAPS);
        long begin = at;
        // when all has been healed nothing may be cut any more
        for (int flap = 0; flap < flaps && begin < length; flap++, begin += 2 * half) {
            steps.add(new FuzzStep(begin, Kind.CUT, one, other, 0));
            steps.add(new FuzzStep(begin, Kind.CUT, other, one, 0));
            steps.add(new FuzzStep(begin + half, Kind.HEAL, one, other, 0));
            steps.add(new FuzzStep(begin + half, Kind.HEAL, other, one, 0));
        }
    }

    private void client(Kind begins, Kind ends, long at, long end) {
        int node = random.nextInt(nodes);
        int client = random.nextInt(clients);
        steps.add(new FuzzStep(at, begins, node, client, 0));
        steps.add(new FuzzStep(end, ends, node, client, 0));
    }
}
