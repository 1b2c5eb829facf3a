package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import java.util.Arrays;
import java.util.List;

/** Tells the invariants of a simulation of steps, in their order: each of those at which it has to look. They cost half of the time of fuzzing. */
public final class Watchers {
    private final Invariant[] all;
    /** What each of them looks at, as bits. */
    private final int[] parts;
    /** Those concerned, by the parts of a step; found when such a step first occurs. */
    private final Invariant[][] concerned = new Invariant[1 << Part.values().length][];

    private final boolean heartbeats;

    public Watchers(List<Invariant> all) {
        heartbeats = all.stream().anyMatch(Invariant::looksAtHeartbeats);
        this.all = all.toArray(Invariant[]::new);
        parts = new int[this.all.length];
        for (int i = 0; i < parts.length; i++) {
            for (Part part : this.all[i].looksAt()) {
                parts[i] |= part.bit();
            }
        }
    }

    /** Whether any of them looks at heartbeats. */
    public boolean lookAtHeartbeats() {
        return heartbeats;
    }

    /**
     * A core took a step; see {@link Invariant#stepped}.
     *
     * @return whether it had to do with heartbeats alone
     */
    public boolean stepped(Node node, Input input, Output output) {
        int step = Part.of(input, output);
        Invariant[] told = concerned[step];
        if (told == null) {
            told = concernedBy(step);
            concerned[step] = told;
        }
        for (int i = 0; i < told.length; i++) {
            told[i].stepped(node, input, output);
        }
        return Part.isHeartbeat(step, node);
    }

    private Invariant[] concernedBy(int step) {
        Invariant[] some = new Invariant[all.length];
        int count = 0;
        for (int i = 0; i < all.length; i++) {
            if ((parts[i] & step) != 0) {
                some[count++] = all[i];
            }
        }
        return Arrays.copyOf(some, count);
    }
}
