package dev.longhaul.chaos.product.log;

import dev.longhaul.chaos.cluster.Watch.Told;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.ActiveChanged;
import dev.longhaul.results.record.RunEvent.FirstCommit;
import dev.longhaul.results.record.RunEvent.LeaderChanged;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.RunEvent.TermChanged;
import java.util.OptionalLong;

/**
 * One life of a node as run events: it fills in what a line of the log leaves out, and drops what is no news. Logs go before polls: no poll makes
 * a node a leader, and none gives a term that no log has.
 */
public final class NodeStory {
    private final int node;
    private final Leaderships leaderships;
    private final Told told;
    private long term;
    private int leader = Sign.NOBODY;
    private long leaderTerm;
    private boolean active;
    private boolean leads;

    /**
     * What was read of the node last.
     *
     * @param leads whether it takes itself for the leader
     * @param leader whom it follows, {@link Sign#NOBODY} for nobody
     * @param leaderTerm since which term
     */
    public record Present(boolean leads, long term, int leader, long leaderTerm) {}

    public NodeStory(int node, Leaderships leaderships, Told told) {
        this.node = node;
        this.leaderships = leaderships;
        this.told = told;
        term = leaderships.reached(node);
    }

    /** A line of its log has shown this, at the moment {@code at} of {@link System#nanoTime()}. */
    public synchronized void logged(Sign sign, long at) {
        long newTerm = termAfter(sign);
        leaderships.reached(node, newTerm);
        if (sign.role().isPresent()) {
            Role role = sign.role().get();
            term = newTerm;
            leads = role == Role.Leader;
            told.event(at, (t, cluster, trial, id) -> new RoleChanged(t, cluster, trial, id, role, newTerm));
            if (role == Role.Leader) {
                leaderships.won(node, newTerm);
            } else if (leader == node) {
                follows(Sign.NOBODY, newTerm, at);
            } else if (role == Role.Follower && sign.leader().isEmpty() && newTerm > leaderTerm
                    && leaderships.term(leader).orElse(0) == newTerm) {
                // etcd logs only a change of leader, so it says nothing when its leader has been elected again.
                follows(leader, newTerm, at);
            }
        } else if (newTerm > term) {
            term = newTerm;
            told.event(at, (t, cluster, trial, id) -> new TermChanged(t, cluster, trial, id, newTerm));
        }
        sign.leader().ifPresent(named -> follows(named, newTerm, at));
        sign.active().filter(now -> now != active).ifPresent(now -> {
            active = now;
            told.event(at, (t, cluster, trial, id) -> new ActiveChanged(t, cluster, trial, id, now));
        });
        if (sign.committed()) {
            told.event(at, (t, cluster, trial, id) -> new FirstCommit(t, cluster, trial, id, newTerm, 0));
        }
        leaderships.changed();
    }

    public synchronized Present present() {
        return new Present(leads, term, leader, leaderTerm);
    }

    /** One that begins as leader may have no word for its first term. */
    private long termAfter(Sign sign) {
        long told = sign.term().orElse(term);
        boolean leads = sign.role().filter(Role.Leader::equals).isPresent();
        return told == Sign.NEXT ? leaderships.begin(node) : Math.max(leads ? 1 : 0, Math.max(term, told));
    }

    /** It has named another node as the one that leads; -1 for none. The winner of a later term ends its own role. */
    public synchronized void polled(int named, long at) {
        if (isNews(named)) {
            long won = leaderships.term(named).orElseThrow();
            stepDown(won, at);
            term = Math.max(term, won);
            follows(named, won, at);
        }
    }

    /** It has not named itself. If the log cannot show a step-down, that ends its role once there is a successor. */
    public synchronized void disclaimed(long at) {
        if (leader == node && needsPoll()) {
            stepDown(term, at);
            follows(Sign.NOBODY, term, at);
        }
    }

    private void stepDown(long inTerm, long at) {
        if (leads) {
            leads = false;
            told.event(at, (t, cluster, trial, id) -> new RoleChanged(t, cluster, trial, id, Role.Follower, inTerm));
        }
    }

    /** Returns whether any answer to a poll could change what is known of this node. */
    public synchronized boolean needsPoll() {
        return leaderships.winners().stream().anyMatch(this::isNews);
    }

    /** Waits until {@link #needsPoll}, which only a line in the log of some node can bring about. */
    public void awaitNeedForPoll() throws InterruptedException {
        for (long seen = leaderships.changes(); !needsPoll(); seen = leaderships.changes()) {
            leaderships.awaitChangeAfter(seen);
        }
    }

    private boolean isNews(int named) {
        OptionalLong won = leaderships.term(named);
        if (named == node || won.isEmpty()) {
            return false;
        }
        if (leader == node) {
            return won.getAsLong() > term;
        }
        boolean ledBriefly = leaderships.areCounted() && leaderships.term(node).orElse(0) == term;
        return (won.getAsLong() >= term || ledBriefly) && (named != leader || won.getAsLong() != leaderTerm);
    }

    private void follows(int named, long inTerm, long at) {
        if (named == leader && (named == RunEvent.NO_LEADER || inTerm == leaderTerm)) {
            return;
        }
        leader = named;
        leaderTerm = inTerm;
        told.event(at, (t, cluster, trial, id) -> new LeaderChanged(t, cluster, trial, id, named, inTerm));
    }
}
