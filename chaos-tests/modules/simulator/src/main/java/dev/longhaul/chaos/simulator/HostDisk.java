package dev.longhaul.chaos.simulator;

import java.util.random.RandomGenerator;

/** One node's disk: how long it takes, and what is wrong with it. What is on it depends on the node's protocol. */
public abstract class HostDisk {
    private final RandomGenerator random;
    private DiskModel model;
    private boolean corrupt;
    private long slower;
    private boolean stalled;
    private boolean full;
    private boolean failing;

    HostDisk(DiskModel model, RandomGenerator random) {
        this.model = model;
        this.random = random;
    }

    final RandomGenerator random() {
        return random;
    }

    final DiskModel model() {
        return model;
    }

    /** From now on it takes as long as this one. */
    public final void becomes(DiskModel other) {
        model = other;
    }

    /** A bit of what is durable flips. Nobody notices before it is read: at the next start, which the real storage refuses then. */
    final void flipBit() {
        corrupt = !isBlank();
    }

    /** Whether a checksum will not fit. */
    public final boolean isCorrupt() {
        return corrupt;
    }

    /** It is another one, or has been written anew. */
    final void isWhole() {
        corrupt = false;
    }

    /** Whether the node goes on while it syncs. */
    final boolean isBeside() {
        return model.beside();
    }

    /** Each sync takes so much longer. */
    final void slower(long nanos) {
        slower = nanos;
    }

    /** No sync comes back while it is. */
    final void stalled(boolean now) {
        stalled = now;
    }

    final boolean isStalled() {
        return stalled;
    }

    /** Nothing that is written while it is can be synced. */
    final void full(boolean now) {
        full = now;
    }

    final boolean isFull() {
        return full;
    }

    /** The next sync fails, or would not any more. */
    final void failing(boolean now) {
        failing = now;
    }

    /** Whether a sync that is under way fails. */
    final boolean fails() {
        return full || failing;
    }

    /** How long the next sync takes. */
    final long syncTime() {
        if (stalled || fails()) {
            return 1;
        }
        if (model.isOff()) {
            return slower;
        }
        long time = slower;
        for (int syncs = syncsAtOnce(); syncs > 0; syncs--) {
            time += model.draw(random);
        }
        if (model.stallShare() > 0 && random.nextDouble() < model.stallShare()) {
            time += model.stall();
        }
        return time;
    }

    /** How long one takes if nothing stalls. */
    final long usualSyncTime() {
        return slower + model.syncs().get((model.syncs().size() - 1) / 2);
    }

    /** How many syncs, one after the other, make durable what was written. */
    int syncsAtOnce() {
        return 1;
    }

    /** Whether nothing is durable on it. */
    abstract boolean isBlank();

    /** The sequence of the last write. */
    abstract long lastWrite();

    abstract boolean isUnsynced();

    /** What was written up to this sequence is on the platter. */
    abstract void synced(long sequence);

    /** The process ends; what it had written stays, for the operating system has it. */
    abstract void kill();

    /** The process ends over a write that failed: on a full disk it left nothing; else all of it can be read, and a beginning is durable. */
    abstract void failed();

    /** The machine ends: unsynced writes are there from the first up to some point, which may be amid one. */
    abstract void powerCut();
}
