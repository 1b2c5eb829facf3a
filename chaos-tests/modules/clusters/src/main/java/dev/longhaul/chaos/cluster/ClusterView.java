package dev.longhaul.chaos.cluster;

import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Down;
import dev.longhaul.results.record.RunEvent.LeaderChanged;
import dev.longhaul.results.record.RunEvent.Paused;
import dev.longhaul.results.record.RunEvent.Resumed;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.RunEvent.TermChanged;
import dev.longhaul.results.record.RunEvent.Up;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;

/**
 * The nodes as their run events up to now show them; nothing is polled. Immutable.
 *
 * @param nodes by id
 * @param enough how many voting nodes, itself included, have to recognise a leader; 0: nobody ever leads
 * @param roles of each node in the topology. A witness serves no clients, so it never counts as the leader.
 */
public record ClusterView(List<NodeView> nodes, int enough, List<NodeRole> roles) {
    /**
     * One node.
     *
     * @param up whether its process answers; a paused one counts as up
     * @param role its latest role; Follower while it is down
     * @param term its latest term; kept while it is down
     * @param leader the leader it recognises, {@link RunEvent#NO_LEADER} if none
     * @param leaderTerm the term of that recognition, 0 if none
     */
    public record NodeView(int id, boolean up, boolean paused, Role role, long term, int leader, long leaderTerm) {
        private NodeView recognising(int newLeader, long newTerm) {
            boolean some = newLeader != RunEvent.NO_LEADER;
            return new NodeView(id, up, paused, role, Math.max(term, newTerm), newLeader, some ? newTerm : 0);
        }

        /** A leader whose term rises leads no more; its change of role follows in the same instant. */
        private NodeView inTerm(long newTerm) {
            boolean keeps = leaderTerm == newTerm;
            Role left = role == Role.Leader && newTerm > term ? Role.Follower : role;
            return new NodeView(id, up, paused, left, newTerm, keeps ? leader : RunEvent.NO_LEADER,
                    keeps ? leaderTerm : 0);
        }

        /** As {@link #equals}, which Java 17 makes slow for a record; asked at each event of a cluster. */
        private boolean isAs(NodeView other) {
            return up == other.up && paused == other.paused && role == other.role && term == other.term
                    && leader == other.leader && leaderTerm == other.leaderTerm && id == other.id;
        }
    }

    public ClusterView {
        nodes = List.copyOf(nodes);
        roles = List.copyOf(roles);
    }

    /** A leader is one that a majority recognises. */
    public ClusterView(List<NodeView> nodes) {
        this(nodes, nodes.size() / 2 + 1, Collections.nCopies(nodes.size(), NodeRole.VOTER));
    }

    /** A cluster of {@code size} nodes none of which has started. */
    public static ClusterView allDown(int size) {
        return allDown(size, size / 2 + 1);
    }

    /** The same, where a leader needs so many that recognise it. */
    public static ClusterView allDown(int size, int enough) {
        return allDown(Collections.nCopies(size, NodeRole.VOTER), enough);
    }

    /** The same, for nodes with these roles. */
    public static ClusterView allDown(List<NodeRole> roles, int enough) {
        List<NodeView> nodes = new ArrayList<>();
        for (int id = 0; id < roles.size(); id++) {
            nodes.add(new NodeView(id, false, false, Role.Follower, 0, RunEvent.NO_LEADER, 0));
        }
        return new ClusterView(nodes, enough, roles);
    }

    /** The view after one more event; events of one node come in their order. */
    public ClusterView after(RunEvent event) {
        if (event.node() < 0 || event.node() >= nodes.size()) {
            return this;
        }
        NodeView before = nodes.get(event.node());
        NodeView after = after(before, event);
        if (after.isAs(before)) {
            return this;
        }
        NodeView[] changed = new NodeView[nodes.size()];
        for (int id = 0; id < changed.length; id++) {
            changed[id] = id == after.id() ? after : nodes.get(id);
        }
        return new ClusterView(List.of(changed), enough, roles);
    }

    private static NodeView after(NodeView node, RunEvent event) {
        if (event instanceof RoleChanged change) {
            NodeView moved = change.term() == node.term() ? node : node.inTerm(change.term());
            return new NodeView(moved.id(), moved.up(), moved.paused(), change.role(), change.term(), moved.leader(),
                    moved.leaderTerm());
        }
        if (event instanceof LeaderChanged change) {
            return node.recognising(change.leader(), change.term());
        }
        if (event instanceof TermChanged change) {
            return node.inTerm(change.term());
        }
        if (event instanceof Down) {
            return new NodeView(node.id(), false, false, Role.Follower, node.term(), RunEvent.NO_LEADER, 0);
        }
        if (event instanceof Up) {
            return new NodeView(node.id(), true, false, node.role(), node.term(), node.leader(), node.leaderTerm());
        }
        if (event instanceof Paused || event instanceof Resumed) {
            return new NodeView(node.id(), node.up(), event instanceof Paused, node.role(), node.term(), node.leader(),
                    node.leaderTerm());
        }
        return node;
    }

    /** Whether the system has no leader by its design. */
    public boolean isLeaderless() {
        return enough == 0;
    }

    /** One node. */
    public NodeView node(int id) {
        return nodes.get(id);
    }

    /** Whether every node's process answers and none is paused. */
    public boolean allUp() {
        for (NodeView node : nodes) {
            if (!node.up() || node.paused()) {
                return false;
            }
        }
        return true;
    }

    /** Whether no node's process runs. */
    public boolean allDown() {
        return nodes.stream().noneMatch(NodeView::up);
    }

    /** Ids of the nodes in role Leader, of whatever term. */
    public List<Integer> leaders() {
        return nodes.stream().filter(node -> node.up() && node.role() == Role.Leader).map(NodeView::id).toList();
    }

    /** {@link #recognisedLeader}, {@link RunEvent#NO_LEADER} if none. */
    public int leader() {
        NodeView leader = recognised();
        return leader == null ? RunEvent.NO_LEADER : leader.id();
    }

    /**
     * The leader that a majority of the configured members, itself included, recognises in one term; where fewer are enough, there may be
     * several, and it is that of the latest term.
     */
    public OptionalInt recognisedLeader() {
        NodeView leader = recognised();
        return leader == null ? OptionalInt.empty() : OptionalInt.of(leader.id());
    }

    /** The term of {@link #recognisedLeader()}, 0 if there is none. */
    public long recognisedTerm() {
        NodeView leader = recognised();
        return leader == null ? 0 : leader.leaderTerm();
    }

    /** Whether every node is up and recognises the {@link #recognisedLeader()}. */
    public boolean allFollow() {
        NodeView leader = recognised();
        if (leader == null) {
            return false;
        }
        for (NodeView node : nodes) {
            if (!node.up() || !follows(node, leader)) {
                return false;
            }
        }
        return true;
    }

    /** Null if there is none. Tested after each event of a cluster, in virtual time more often than anything else. */
    private NodeView recognised() {
        NodeView latest = null;
        for (NodeView candidate : nodes) {
            if (candidate.leader() == candidate.id() && roles.get(candidate.id()) != NodeRole.WITNESS
                    && enoughFollow(candidate)
                    && (latest == null || candidate.leaderTerm() > latest.leaderTerm())) {
                latest = candidate;
            }
        }
        return latest;
    }

    private boolean enoughFollow(NodeView leader) {
        int followers = 0;
        for (NodeView node : nodes) {
            // An operator can promote a non-voter, which then leads by its own word.
            followers += follows(node, leader) && (node == leader || roles.get(node.id()).votes()) ? 1 : 0;
        }
        return followers >= enough;
    }

    private static boolean follows(NodeView node, NodeView leader) {
        return node.leader() == leader.id() && node.leaderTerm() == leader.leaderTerm();
    }
}
