package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.Snapshot;
import dev.longhaul.raft.SnapshotChunk;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Something that must hold. It is told what happens and throws {@link Violation} when it does not hold any more. One per simulation. A class, since calls
 * through an interface that so many implement took a tenth of the time of fuzzing.
 */
public abstract class Invariant {
    /** Its name in tables and messages, for example {@code election-safety}. */
    public abstract String name();

    /** It is told of steps that have any of these parts, and of each start. */
    public Set<Part> looksAt() {
        return EnumSet.allOf(Part.class);
    }

    /**
     * A core took a step; nothing of its output has been carried out yet.
     *
     * @param input null for the start of a life
     */
    public void stepped(Node node, Input input, Output output) {
    }

    /** A message leaves the node now. */
    public void left(Node node, Envelope envelope) {
    }

    /** Whether it has a {@link #left} of its own. */
    public final boolean readsMessages() {
        try {
            return getClass().getMethod("left", Node.class, Envelope.class).getDeclaringClass() != Invariant.class;
        } catch (NoSuchMethodException e) {
            throw new AssertionError("Invariant.left(...) was not found", e);
        }
    }

    /** Whether it would miss heartbeats that nobody tells it of. */
    public boolean looksAtHeartbeats() {
        return readsMessages() || looksAt().stream().anyMatch(part -> (part.bit() & Part.HEARTBEATS) != 0);
    }

    /** The node's process has ended; its disk still holds what was not synced. */
    public void crashed(Node node) {
    }

    /** The snapshot that a node's state machine begins with in this step: at its start, or when a leader's has arrived; else null. */
    public static Snapshot restored(Node node, Input input, Output output) {
        if (input == null) {
            return node.disk().snapshot();
        }
        if (output.write().isEmpty() || output.write().get().snapshot().isEmpty()) {
            return null;
        }
        SnapshotChunk part = output.write().get().snapshot().get();
        return part.isLast() ? part.snapshot() : null;
    }

    /** What is wrong at a node now. */
    public final Violation violated(Node node, String text) {
        return new Violation(name(), node.now(), node.id(), text);
    }

    /** @throws Violation unless it holds */
    public final void hold(boolean holds, Node node, Supplier<String> otherwise) {
        if (!holds) {
            throw violated(node, otherwise.get());
        }
    }
}
