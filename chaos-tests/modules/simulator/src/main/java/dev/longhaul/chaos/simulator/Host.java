package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.ServerId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a node of any protocol runs on: a process, a clock and a disk. It works as the real node's event loop does: each input is a step; what the steps
 * wrote is synced, and while that lasts nothing else is done, unless its disk works beside it; what depends on it leaves only then. What a step is, its
 * protocol says: {@link Node}, {@link PaxosNode}.
 */
public abstract class Host implements SimLink.Receiver {
    /** What waits at most while the node is busy or paused; the oldest is dropped. */
    private static final int MOST_WAITING = 4096;

    final Simulation simulation;
    /** The IDs of all nodes of the simulation. */
    final SortedSet<ServerId> members = new TreeSet<>();
    private final int id;
    private final SimClock clock = new SimClock();
    private final Timer wake = new Wake(this);
    private final Timer sync;
    private final Timer boot;
    private final Deque<Object> waiting = new ArrayDeque<>();
    private long deadline;
    private int life;
    private boolean up;
    private boolean paused;
    /** A sync is under way, of all up to the write of this sequence; busy: nothing else is done meanwhile. */
    private boolean syncing;
    private long syncedTo;
    private boolean busy;

    Host(int id, Simulation simulation) {
        this.id = id;
        this.simulation = simulation;
        for (int member = 0; member < simulation.setup().nodes(); member++) {
            members.add(new ServerId(member));
        }
        sync = new Scheduled(simulation.heap(), this::synced);
        boot = new Scheduled(simulation.heap(), this::boot);
    }

    /** The process begins with what is on its disk, and takes its first step. */
    abstract void begin();

    /** What the process had in memory is gone. */
    abstract void forget();

    /** Takes a step with what has arrived: another node's message, a client's call, or what it has sent itself. */
    abstract void take(Object message);

    /** Takes a step since its deadline has come. */
    abstract void late();

    /** All that was written up to this sequence is durable: what depends on it may leave. */
    abstract void durable(long sequence);

    /** What it has written and synced. */
    public abstract HostDisk disk();

    /** The number of its node. */
    public final int id() {
        return id;
    }

    /** What its clock shows, nanoseconds. */
    public final long localTime() {
        return clock.at(simulation.now());
    }

    /** Nanoseconds since the simulation's start. */
    public final long now() {
        return simulation.now();
    }

    /** Rises when its process starts and when it ends. */
    @Override
    public final int life() {
        return life;
    }

    /** Whether its process answers; also when paused. */
    public final boolean isUp() {
        return up;
    }

    /** Whether it takes part: one that has just started may have to hear of others before. */
    public boolean takesPart() {
        return up;
    }

    /** Whether its process stands still. */
    public final boolean isPaused() {
        return paused;
    }

    /** Whether it neither runs nor is about to. */
    final boolean isDown() {
        return !up && !boot.isSet();
    }

    /** Starts the process, unless it runs; it answers after the setup's time. */
    public final void start() {
        if (isDown()) {
            life++;
            simulation.heap().set(boot, simulation.now() + simulation.setup().start());
        }
    }

    private void boot() {
        if (disk().isCorrupt()) {
            simulation.timeline().note(simulation.now(), id, "cannot start: checksum mismatch on its disk");
            return;
        }
        up = true;
        begin();
        settle();
    }

    /** Ends the process; what it wrote stays. */
    public final void kill() {
        end();
        disk().kill();
    }

    /** Ends the machine: of what was not synced, any beginning may stay. */
    public final void powerCut() {
        end();
        disk().powerCut();
    }

    private void end() {
        simulation.disturbed();
        simulation.heap().cancel(wake);
        simulation.heap().cancel(sync);
        simulation.heap().cancel(boot);
        waiting.clear();
        forget();
        boolean ran = up;
        up = false;
        paused = false;
        syncing = false;
        busy = false;
        life++;
        if (ran) {
            simulation.timeline().note(simulation.now(), id, "down");
            crashed();
        }
    }

    /** Its connections close. */
    void crashed() {
        simulation.network().crashed(id);
    }

    /** A bit of its disk flips; from its next start on it stays down, as the real node refuses a file whose checksum does not fit. */
    public final void flipBit() {
        disk().flipBit();
    }

    /** Stops the process where it is; messages wait. */
    public final void pause() {
        simulation.disturbed();
        if (up && !paused) {
            paused = true;
            simulation.timeline().note(simulation.now(), id, "paused");
        }
    }

    /** Lets it go on. */
    public final void resume() {
        simulation.disturbed();
        if (paused) {
            paused = false;
            simulation.timeline().note(simulation.now(), id, "resumed");
            if (syncing && !sync.isSet()) {
                synced();
            }
            if (up && !busy) {
                turn();
            }
        }
    }

    /** From now on each sync takes so many nanoseconds longer. */
    public final void diskSlower(long nanos) {
        disk().slower(nanos);
    }

    /** From now on no sync comes back, or they do again. */
    public final void diskStalls(boolean stalled) {
        disk().stalled(stalled);
        if (!stalled && syncing && !sync.isSet()) {
            synced();
        }
    }

    /** From now on the next write ends the process, as it ends the real one; or writes work again. */
    public final void diskFull(boolean full) {
        disk().full(full);
    }

    /** The next sync fails, which ends the process; or it would not any more. */
    public final void syncFails(boolean fails) {
        disk().failing(fails);
    }

    /** Its clock goes faster or slower from now on; 0.5 to 2. */
    public final void clockRate(double rate) {
        clock.rate(rate, simulation.now());
        clockChanged();
    }

    /** Its clock jumps ahead; nanoseconds, 0 or more. */
    public final void clockStep(long ahead) {
        clock.step(ahead);
        clockChanged();
    }

    private void clockChanged() {
        simulation.disturbed();
        simulation.heap().cancel(wake);
        if (up) {
            arm();
        }
    }

    @Override
    public final void arrived(Object message) {
        if (!up) {
            return;
        }
        if (busy || paused) {
            if (waiting.size() == MOST_WAITING) {
                waiting.removeFirst();
            }
            waiting.addLast(message);
            return;
        }
        take(message);
        settle();
    }

    final void woken() {
        if (!paused && !busy) {
            turn();
        }
    }

    /** When it looks whether its deadline has come. */
    final Timer wake() {
        return wake;
    }

    /** Its core's deadline, in the simulation's time. */
    final long deadline() {
        return clock.when(deadline);
    }

    /** Its core is to take a step when its clock shows this; {@link Long#MAX_VALUE}: not for the time's sake. */
    final void wakeAt(long local) {
        deadline = local;
    }

    /** Whether nothing but messages and its deadline moves it. */
    boolean isIdle() {
        return up && !paused && !busy && !syncing && waiting.isEmpty() && clock.isTrue();
    }

    /** Its clock has stood still for so long. */
    final void sleep(long nanos) {
        clock.stoodStill(nanos);
    }

    /** From now on its core's deadline is this, and it looks for it then; both in the simulation's time. */
    final void wakeFor(long due, long look) {
        deadline = clock.at(due);
        simulation.heap().set(wake, look);
    }

    /** What waits first: a leader's message among it prevents an election. */
    private void turn() {
        for (int left = waiting.size(); left > 0; left--) {
            take(waiting.removeFirst());
        }
        if (localTime() >= deadline) {
            late();
        }
        settle();
    }

    /** Begins a sync if there is something to sync, and waits for it; else for the deadline. */
    void settle() {
        while (disk().isUnsynced() && !syncing) {
            long time = disk().syncTime();
            syncedTo = disk().lastWrite();
            if (time > 0) {
                syncing = true;
                busy = !disk().isBeside();
                simulation.heap().set(sync, simulation.now() + time);
            } else {
                reached();
            }
        }
        if (!busy) {
            arm();
        }
    }

    private void synced() {
        if (paused || disk().isStalled()) {
            // the process learns of it when it goes on, or the disk does
            return;
        }
        if (disk().fails()) {
            fail();
            return;
        }
        syncing = false;
        boolean waited = busy;
        busy = false;
        reached();
        if (waited && disk().isUnsynced()) {
            settle();
        } else {
            turn();
        }
    }

    private void reached() {
        disk().synced(syncedTo);
        durable(syncedTo);
    }

    /** A write that failed is final. */
    private void fail() {
        end();
        disk().failed();
        simulation.ended(this);
    }

    private void arm() {
        if (deadline == Long.MAX_VALUE) {
            return;
        }
        long due = Math.max(clock.when(deadline), simulation.now());
        // a deadline that moved away costs one void wake-up at the old time, which is cheaper than moving the timer each time
        if (!wake.isSet() || due < wake.time) {
            simulation.heap().set(wake, due);
        }
    }
}
