package dev.longhaul.chaos.cluster.existing;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.existing.Claims.Claim;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.ClockOffset;
import dev.longhaul.results.record.RunEvent.Down;
import dev.longhaul.results.record.RunEvent.LeaderChanged;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.RunEvent.Up;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Asks a node of an installation again and again who leads, and records what has changed. A node that does not lead is taken to follow whoever was
 * the latest to say that it does.
 */
final class StatusPoll implements AutoCloseable {
    private static final long EVERY = 50_000_000;
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /**
     * What is known of the node's answers; moments are those at which it was asked, ns since the run's origin.
     *
     * @param answered when it was last asked and answered
     * @param since when it was first asked of all times since which it has answered, or has not
     * @param roundTrip the shortest time to an answer
     */
    record Contact(boolean up, long answered, long since, long roundTrip) {}

    private final int node;
    private final String cluster;
    private final Deployment deployment;
    private final LongSupplier now;
    private final Journal journal;
    private final Claims claims;
    private final Thread thread;
    private volatile Contact contact = new Contact(false, 0, 0, Long.MAX_VALUE);
    private volatile boolean closed;
    private Claim own;
    private Claim followed;

    private StatusPoll(int node, String cluster, Deployment deployment, LongSupplier now, Journal journal,
            Claims claims) {
        this.node = node;
        this.cluster = cluster;
        this.deployment = deployment;
        this.now = now;
        this.journal = journal;
        this.claims = claims;
        thread = new Thread(this::run, "longhaul-status-" + node);
        thread.setDaemon(true);
    }

    /** Begins to ask. */
    static StatusPoll start(int node, String cluster, Deployment deployment, LongSupplier now, Journal journal,
            Claims claims) {
        StatusPoll poll = new StatusPoll(node, cluster, deployment, now, journal, claims);
        poll.thread.start();
        return poll;
    }

    Contact contact() {
        return contact;
    }

    private void run() {
        try {
            while (!closed) {
                long asked = now.getAsLong();
                Optional<Answer> answer = deployment.status(node, PATIENCE);
                if (answer.isPresent()) {
                    answered(asked, now.getAsLong(), answer.get());
                } else if (contact.up() && !closed) {
                    silent(asked);
                }
                Thread.sleep(Math.max(1, (EVERY - (now.getAsLong() - asked)) / 1_000_000));
            }
        } catch (InterruptedException over) {
            // nobody wants to know any more
        } catch (RuntimeException failure) {
            journal.fail(new ClusterFailure("the status request to node " + node + " failed: " + failure.getMessage(),
                    failure));
        }
    }

    private void answered(long asked, long at, Answer answer) {
        Contact before = contact;
        contact = new Contact(true, asked, before.up() ? before.since() : asked,
                Math.min(before.roundTrip(), at - asked));
        if (!before.up()) {
            followed = null;
            journal.publish(new Up(at, cluster, journal.trial(), node));
            compareClocks();
        }
        boolean leads = answer.kind() == Answer.Kind.DONE && answer.leader() == node;
        if (leads) {
            lead(at, claims.claimed(node, answer.term(), Optional.ofNullable(own)));
        } else {
            follow(at);
        }
    }

    private void lead(long at, Claim claim) {
        own = claim;
        if (!claim.equals(followed)) {
            followed = claim;
            journal.publish(new RoleChanged(at, cluster, journal.trial(), node, Role.Leader, claim.term()));
            journal.publish(new LeaderChanged(at, cluster, journal.trial(), node, node, claim.term()));
        }
    }

    private void follow(long at) {
        if (own != null) {
            journal.publish(new RoleChanged(at, cluster, journal.trial(), node, Role.Follower, own.term()));
            journal.publish(new LeaderChanged(at, cluster, journal.trial(), node, RunEvent.NO_LEADER, own.term()));
            claims.lapsed(own);
            own = null;
        }
        Claim latest = claims.latest();
        if (latest.node() != RunEvent.NO_LEADER && latest.node() != node && !latest.equals(followed)) {
            followed = latest;
            journal.publish(new LeaderChanged(at, cluster, journal.trial(), node, latest.node(), latest.term()));
        }
    }

    private void silent(long asked) {
        contact = new Contact(false, contact.answered(), asked, contact.roundTrip());
        journal.publish(new Down(asked, cluster, journal.trial(), node));
        if (own != null) {
            claims.lapsed(own);
        }
    }

    /** What it finds is known no more exactly than the gap between two answers. */
    void compareClocks() {
        journal.publish(new ClockOffset(now.getAsLong(), cluster, journal.trial(), node, 0,
                EVERY + 2 * contact.roundTrip()));
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
