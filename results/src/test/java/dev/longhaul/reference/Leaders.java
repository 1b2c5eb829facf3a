package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Replays a cluster's events, as "Leader metrics" in methodology.md describes. */
final class Leaders {
    /** A killed process can still report for a moment, but no new one starts this soon. */
    private static final long LAST_WORDS = 50_000_000;

    /** From {@code t} on, a quorum recognizes {@code node} in {@code term}. The node is -1 if there is no leader. */
    record Leader(long t, int node, long term) {}

    /** From {@code t} on, these running nodes have the role of leader. */
    record Claims(long t, List<Integer> nodes) {}

    private final Cluster cluster;
    private final List<Node> nodes;
    private final List<Leader> recognized = new ArrayList<>(List.of(new Leader(0, -1, 0)));
    private final List<Claims> claims = new ArrayList<>(List.of(new Claims(0, List.of())));

    /** What a node has reported so far. */
    private static final class Node {
        private boolean leads;
        private long term;
        private long follows = -1;
        private long downAt;
    }

    Leaders(Cluster cluster) {
        this.cluster = cluster;
        nodes = cluster.regions().stream().map(region -> new Node()).toList();
        for (Line event : cluster.events()) {
            if (event.is("event", "role_changed", "term_changed", "leader_changed", "down")) {
                apply(event, nodes.get((int) event.number("node")));
                record(event.t());
            }
        }
    }

    private static void apply(Line event, Node node) {
        if (event.is("event", "down")) {
            node.leads = false;
            node.follows = -1;
            node.downAt = event.t();
            return;
        }
        if (node.downAt > 0 && event.t() <= node.downAt + LAST_WORDS) {
            return;
        }
        if (event.number("term") != node.term) {
            node.term = event.number("term");
            node.leads = false;
            node.follows = -1;
        }
        if (event.is("event", "role_changed")) {
            node.leads = event.is("role", "Leader");
        } else if (event.is("event", "leader_changed")) {
            node.follows = event.number("leader");
        }
    }

    private void record(long t) {
        List<Integer> claiming = IntStream.range(0, nodes.size()).filter(id -> nodes.get(id).leads).boxed().toList();
        if (!claiming.equals(claims.get(claims.size() - 1).nodes())) {
            claims.add(new Claims(t, claiming));
        }
        Leader now = claiming.stream().filter(id -> !cluster.topology().nodes("witnesses").contains(id))
                .filter(id -> cluster.system().flag("alone") || hasQuorum(id))
                .map(id -> new Leader(t, id, nodes.get(id).term)).max(Comparator.comparingLong(Leader::term))
                .orElse(new Leader(t, -1, 0));
        Leader before = recognized.get(recognized.size() - 1);
        if (now.node() != before.node() || now.term() != before.term()) {
            recognized.add(now);
        }
    }

    private boolean hasQuorum(int leader) {
        int voters = 0;
        int followers = 0;
        for (int id = 0; id < nodes.size(); id++) {
            if (!cluster.topology().nodes("non_voters").contains(id)) {
                voters++;
                Node node = nodes.get(id);
                if (id == leader || node.follows == leader && node.term == nodes.get(leader).term) {
                    followers++;
                }
            }
        }
        return followers > voters / 2;
    }

    List<Leader> recognized() {
        return recognized;
    }

    List<Claims> claims() {
        return claims;
    }

    Leader at(long t) {
        return recognized.stream().filter(leader -> leader.t() <= t).reduce((earlier, later) -> later).orElseThrow();
    }

    /** Returns the last leader of the highest term that was recognized before an instant. */
    Leader lastBefore(long t) {
        return recognized.stream().filter(leader -> leader.t() < t)
                .reduce((earlier, later) -> later.term() >= earlier.term() ? later : earlier).orElseThrow();
    }

    /** Returns the first leader whose term exceeds all that were recognized before an instant. */
    Optional<Leader> successor(long t) {
        long term = lastBefore(t).term();
        return recognized.stream().filter(leader -> leader.term() > term).findFirst();
    }

    /** Returns whether a fault hit every node that claimed to be leader, and there was one. */
    boolean hitsLeader(Line fault) {
        List<Integer> claiming = claims.stream().filter(claim -> claim.t() < fault.t())
                .reduce((earlier, later) -> later).orElseThrow().nodes();
        return !claiming.isEmpty() && fault.nodes("nodes").containsAll(claiming);
    }

    /** Returns the longest time for which several running nodes had the role of leader. */
    long roleOverlap() {
        long longest = 0;
        long since = 0;
        for (int i = 1; i < claims.size(); i++) {
            if (claims.get(i - 1).nodes().size() > 1) {
                longest = Math.max(longest, claims.get(i).t() - since);
            } else {
                since = claims.get(i).t();
            }
        }
        return longest;
    }
}
