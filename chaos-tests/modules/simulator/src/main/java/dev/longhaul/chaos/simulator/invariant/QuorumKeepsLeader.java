package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;
import java.util.Arrays;

/**
 * Thesis 6.2: where CheckQuorum is on, a server leads no more once T_min has passed in which no majority, itself included, answered it, whatever
 * arrives at that moment, and wants to be woken then. One that a majority answers gives up for a later term alone. Where the timeout is adaptive, T_min
 * is the longest that it can be where a leader has to give up, and the shortest where it must not. With {@link ElectionTimer#LAST_CONTACT}, the
 * leader has half of T_min.
 */
final class QuorumKeepsLeader extends RaftInvariant {
    private final boolean[] leads;
    private final long[] term;
    private final long[][] answeredAt;

    QuorumKeepsLeader(int nodes) {
        super("quorum-keeps-leader", Part.values());
        leads = new boolean[nodes];
        term = new long[nodes];
        answeredAt = new long[nodes][nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        boolean led = leads[id];
        boolean answered = led
                && isAnswered(node, node.localTime(), limit(node, node.options().leastElectionTimeout()));
        long longest = limit(node, node.options().mostElectionTimeoutMin());
        boolean mayLead = led && isAnswered(node, node.localTime(), longest);
        long ledTerm = term[id];
        for (Event.RoleChanged changed : events(output, Event.RoleChanged.class)) {
            leads[id] = changed.role() == RoleName.LEADER;
            term[id] = changed.term();
            Arrays.fill(answeredAt[id], node.localTime());
        }
        if (led) {
            judge(node, ledTerm, answered, mayLead);
        }
        if (!leads[id]) {
            return;
        }
        if (input instanceof Input.Received received
                && received.envelope().message() instanceof Message.AppendEntriesReply reply
                && reply.term() == term[id]) {
            answeredAt[id][received.envelope().from().value()] = node.localTime();
        }
        if (node.options().checkQuorum() && node.members() > 1
                && !isAnswered(node, output.deadline() - 1, longest)) {
            throw violated(node, "the leader set its next deadline to " + output.deadline()
                    + ", by which time no quorum will have responded within " + limitName(node));
        }
    }

    private static long limit(Node node, long timeout) {
        return hasLeaderLease(node) ? timeout / 2 : timeout;
    }

    private static String limitName(Node node) {
        return hasLeaderLease(node) ? "the leader lease" : "the minimum election timeout";
    }

    private static boolean hasLeaderLease(Node node) {
        return node.options().electionTimer() == ElectionTimer.LAST_CONTACT;
    }

    /** Whether this node leads and a majority, itself included, has answered it within this time, as far as this has been told. */
    boolean isAnswered(Node node, long within) {
        return leads[node.id()] && isAnswered(node, node.localTime(), within);
    }

    private boolean isAnswered(Node node, long time, long within) {
        long[] answered = answeredAt[node.id()];
        int recent = 1;
        for (int other = 0; other < answered.length; other++) {
            if (other != node.id() && time - answered[other] < within) {
                recent++;
            }
        }
        return recent > node.members() / 2;
    }

    private void judge(Node node, long ledTerm, boolean answered, boolean mayLead) {
        int id = node.id();
        if (leads[id] && term[id] == ledTerm && node.options().checkQuorum() && !mayLead) {
            throw violated(node, "the node remained leader although no quorum of the " + node.members()
                    + " nodes responded within " + limitName(node));
        }
        if (!leads[id] && term[id] == ledTerm && (answered || !node.options().checkQuorum())) {
            throw violated(node, "the leader of term " + ledTerm + " stepped down although "
                    + (answered ? "a quorum responded within " + limitName(node) : "CheckQuorum is off"));
        }
    }

    @Override
    public void crashed(Node node) {
        leads[node.id()] = false;
    }
}
