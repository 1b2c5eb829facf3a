package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;

/**
 * {@link ElectionTimer#LAST_CONTACT}: a follower's election timer begins with the role and with its own end, each time at T_min to T_max from then, and
 * nothing else moves it. At its end the follower goes on if it heard a leader or gave a vote within T_min; if not it holds to no leader any more.
 */
final class LastContact extends RaftInvariant {
    private final RoleName[] role;
    private final long[] term;
    private final long[] contact;
    private final long[] deadline;
    private final boolean[] follows;

    LastContact(int nodes) {
        super("last-contact", Part.values());
        role = new RoleName[nodes];
        term = new long[nodes];
        contact = new long[nodes];
        deadline = new long[nodes];
        follows = new boolean[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (node.options().electionTimer() != ElectionTimer.LAST_CONTACT) {
            return;
        }
        int id = node.id();
        long now = node.localTime();
        boolean followed = input != null && role[id] == RoleName.FOLLOWER;
        boolean due = followed && input instanceof Input.DeadlineReached && now >= deadline[id];
        boolean inTouch = now - contact[id] < node.options().electionTimeoutMin();
        boolean stands = learn(id, output);
        if (followed) {
            hold(!due || inTouch || !follows[id], node, () -> "the node still follows a leader that it has not heard"
                    + " from for " + (now - contact[id]) + " ns");
            hold(!due || !inTouch || !stands, node, () -> "the node started an election only " + (now - contact[id])
                    + " ns after its last contact with the leader");
        }
        if (role[id] == RoleName.FOLLOWER) {
            judge(node, followed && !due && !stands, output.deadline());
        }
        if (input == null || isContact(id, input, output)) {
            contact[id] = now;
        }
        deadline[id] = output.deadline();
    }

    /** Whether it has begun to stand for election. */
    private boolean learn(int id, Output output) {
        boolean stands = false;
        for (int i = 0; i < output.events().size(); i++) {
            Event event = output.events().get(i);
            if (event instanceof Event.RoleChanged changed) {
                role[id] = changed.role();
                term[id] = changed.term();
                stands |= changed.role() == RoleName.PRE_CANDIDATE || changed.role() == RoleName.CANDIDATE;
            } else if (event instanceof Event.TermChanged raised) {
                term[id] = raised.term();
            } else if (event instanceof Event.LeaderChanged leader) {
                follows[id] = leader.leader().isPresent();
            }
        }
        return stands;
    }

    private void judge(Node node, boolean runsOn, long next) {
        long left = next - node.localTime();
        if (runsOn) {
            hold(next == deadline[node.id()], node, () -> "the node reset its election timer before the timer expired");
        } else {
            hold(left >= node.options().electionTimeoutMin() && left <= node.options().electionTimeoutMax(), node,
                    () -> "the node set its election timer to " + left + " ns, outside the election timeout range");
        }
    }

    private boolean isContact(int id, Input input, Output output) {
        return input instanceof Input.Received received
                && (received.envelope().message() instanceof Message.AppendEntries append && append.term() >= term[id]
                        || grantsVote(output.sendAfterWrite()));
    }

    @Override
    public void crashed(Node node) {
        follows[node.id()] = false;
    }
}
