package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.SpareStart;
import java.util.Optional;

/** Starts spare processes: JVMs of the built-in node that warm up and then wait to be told which node they are. */
public interface SpareSource {
    /** A warm process that is reserved for one node. */
    interface Spare {
        /** Turns the process into the node; empty if the process is gone or cannot run this launch. */
        Optional<NodeProcess> start(Launch launch);
    }

    /** Whether {@link #prepare} can work for this node now. */
    boolean canPrepare(int node);

    /** Starts a spare process and waits for its warm-up. Returns false if enough spares exist, or none can start. */
    boolean prepare(int node, SpareStart watcher) throws InterruptedException;

    /** Whether {@link #claim} would find a process. Override this method if a claim removes that process. */
    default boolean isReady(int node) {
        return claim(node).isPresent();
    }

    /** Reserves a warm process for a node; empty if none is ready. */
    Optional<Spare> claim(int node);

    /** Whether a node's process can {@linkplain NodeProcess#retire() retire} and become a spare of the next cluster. */
    default boolean reusesProcesses() {
        return false;
    }
}
