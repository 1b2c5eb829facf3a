package dev.longhaul.node;

import dev.longhaul.raft.Message;
import dev.longhaul.raft.Recovered;

/** Tells who runs a node that it began without data in a cluster that has some: at its first start that is right, later a disk was lost. */
final class Newcomer {
    private final NodeConfig config;
    private final Remarks remarks;
    private volatile boolean silent;

    Newcomer(NodeConfig config, Recovered recovered, Remarks remarks) {
        this.config = config;
        this.remarks = remarks;
        this.silent = !recovered.isEmpty() || config.join().isPresent();
    }

    /** A leader has spoken. Before its first write there is nothing that could be missed; nor is there for a node that has led itself. */
    void heard(Message message) {
        silent |= message instanceof Message.AppendEntriesReply;
        if (silent || !(message instanceof Message.AppendEntries append)) {
            return;
        }
        silent = true;
        // a leader just elected has entries of which it does not know yet that they are committed
        long entries = Math.max(append.leaderCommit(), append.prevLogIndex());
        if (entries > 1) {
            remarks.say("--data-dir " + config.dataDir() + " was empty, but the cluster already has " + entries
                    + " log entries (term " + append.term()
                    + "). This node will copy them from the leader, and will vote once it has all committed"
                    + " entries.");
        }
    }
}
