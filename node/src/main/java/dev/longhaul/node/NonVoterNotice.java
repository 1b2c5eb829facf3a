package dev.longhaul.node;

import dev.longhaul.raft.Abstention;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.ServerView;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Tells who runs a node that it began without data and does not vote yet what it waits for, when that lasts. */
final class NonVoterNotice {
    private static final long INTERVAL_MS = 1000;
    /** So often in a row it must be the same: a new cluster is a moment old when all of its members have answered. */
    private static final int SURE = 5;

    private final EventLoop eventLoop;
    private final Path dataDir;
    private final Inbox inbox;
    private final Remarks remarks;
    private volatile Future<?> next;
    /** Of the thread that answers for the core. */
    private String last = "";
    private int times;

    NonVoterNotice(EventLoop eventLoop, Path dataDir, Inbox inbox, Remarks remarks) {
        this.eventLoop = eventLoop;
        this.dataDir = dataDir;
        this.inbox = inbox;
        this.remarks = remarks;
    }

    void open() {
        next = eventLoop.scheduleWithFixedDelay(() -> inbox.offer(new Work.Status(this::look)), INTERVAL_MS,
                INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    void close() {
        if (next != null) {
            next.cancel(false);
        }
    }

    private void look(ServerView view) {
        if (view.abstention().isEmpty()) {
            close();
            return;
        }
        String text = text(dataDir, view.abstention().get(), view.leader());
        times = text.equals(last) ? times + 1 : 1;
        last = text;
        if (times == SURE && view.abstention().get().votesFrom().isEmpty()) {
            remarks.say("this node cannot vote yet. It is waiting for " + text);
        }
    }

    /** What it waits for, and how to come by it. */
    static String text(Path dataDir, Abstention why, Optional<ServerId> leader) {
        if (why.votesFrom().isPresent()) {
            return "log entry " + why.votesFrom().getAsLong()
                    + ", the cluster's commit index when this node started without data";
        }
        String empty = "--data-dir " + dataDir + " was empty";
        if (leader.isPresent()) {
            return "the leader, node " + leader.get() + ", to report its commit index, because " + empty
                    + ". A leader that runs the first Longhaul release cannot report it and must be upgraded";
        }
        if (why.withData().isEmpty()) {
            return nodes(why.silent()) + " to respond, because " + empty
                    + " and an unreachable member may hold this cluster's data. A new cluster forms only after"
                    + " every member in --peers has started";
        }
        return "a leader, because " + empty + " and there is data on " + nodes(why.withData())
                + ". Only members that still have their data can vote, and they must form a quorum of the whole"
                + " cluster. Start "
                + (why.silent().isEmpty() ? "the members that are down" : nodes(why.silent()))
                + ", or restore the lost data directories. If the quorum is permanently lost, start the node"
                + " that has the most data with only itself in --peers, then start the others with --join and"
                + " empty data directories";
    }

    private static String nodes(Collection<?> ids) {
        return "node " + ids.stream().map(Object::toString).collect(Collectors.joining(" and node "));
    }
}
