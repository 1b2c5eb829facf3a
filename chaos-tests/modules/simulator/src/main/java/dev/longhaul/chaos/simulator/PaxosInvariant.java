package dev.longhaul.chaos.simulator;

import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Message;
import dev.longhaul.raft.Bytes;
import java.util.function.Supplier;

/**
 * Something that must hold. It is told what happens and throws {@link Violation} when it does not hold any more. One per simulation. It looks at what is
 * durable: a decision that a power cut erased before anybody heard of it was none.
 */
public abstract class PaxosInvariant {
    /** Its name in messages, for example {@code one-value-per-instance}. */
    public abstract String name();

    /** This is durable now, in the place of what was before. */
    public void stored(PaxosNode node, Bytes key, Held before, Held held) {
    }

    /** The node tells another one what it holds. */
    public void told(PaxosNode node, Message.State message) {
    }

    /** @throws Violation unless it holds */
    public final void hold(boolean holds, PaxosNode node, Supplier<String> otherwise) {
        if (!holds) {
            throw new Violation(name(), node.now(), node.id(), otherwise.get());
        }
    }
}
