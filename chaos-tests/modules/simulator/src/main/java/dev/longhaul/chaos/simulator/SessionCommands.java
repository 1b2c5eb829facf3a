package dev.longhaul.chaos.simulator;

import dev.longhaul.node.KeyOperation;
import dev.longhaul.node.OperationCodec;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Sessions;
import java.util.Optional;

/** Finds the log entries that belong to client sessions. */
public final class SessionCommands {
    private SessionCommands() {
    }

    /** Which command of which session an entry is; empty: of none. */
    public static Optional<Sessions.Once> of(Entry entry) {
        return entry.kind() == Entry.Kind.COMMAND
                && OperationCodec.decodeCommand(entry.command()) instanceof KeyOperation.Once once
                        ? Optional.of(once.once())
                        : Optional.empty();
    }
}
