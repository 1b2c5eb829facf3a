package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;

/**
 * Some that have nothing to look at while only heartbeats are exchanged, which is nearly always: they are told of steps that write, apply or tell
 * something, and of messages about votes.
 */
final class AtChanges extends RaftInvariant {
    private final Invariant[] all;

    AtChanges(Invariant... all) {
        super("at-changes", Part.EVENTS, Part.WRITES, Part.APPLIES);
        this.all = all;
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        for (Invariant one : all) {
            one.stepped(node, input, output);
        }
    }

    @Override
    public void left(Node node, Envelope envelope) {
        Message message = envelope.message();
        if (!(message instanceof Message.AppendEntries) && !(message instanceof Message.AppendEntriesReply)) {
            for (Invariant one : all) {
                one.left(node, envelope);
            }
        }
    }

    @Override
    public boolean looksAtHeartbeats() {
        return false;
    }

    @Override
    public void crashed(Node node) {
        for (Invariant one : all) {
            one.crashed(node);
        }
    }
}
