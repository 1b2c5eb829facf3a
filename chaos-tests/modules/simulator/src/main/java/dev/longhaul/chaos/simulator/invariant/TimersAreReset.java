package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.RoleName;

/**
 * Section 5.2: the election timer of a server that does not lead is set anew by its start, by its leader's messages, by a vote it grants, by its own
 * candidacy and by the end of its leadership, each time to T_min to T_max from then, anywhere between them; nothing else moves it. Where the timeout
 * is adaptive, it is so within its limits. Of the other rule {@link LastContact} knows.
 */
final class TimersAreReset extends RaftInvariant {
    /** After so many settings each end of the range must have occurred; by chance one is missing in one of 10^24 cases. */
    private static final int MANY = 200;

    private final long[] deadline;
    /** How often a node's timer was set, and how often to the lowest and to the highest quarter of the range. */
    private final int[] settings;
    private final int[] low;
    private final int[] high;
    private final boolean[] leads;
    private final long[] term;

    TimersAreReset(int nodes) {
        super("election-timer", Part.values());
        deadline = new long[nodes];
        settings = new int[nodes];
        low = new int[nodes];
        high = new int[nodes];
        leads = new boolean[nodes];
        term = new long[nodes];
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (node.options().electionTimer() != dev.longhaul.raft.ElectionTimer.RESET) {
            return;
        }
        int id = node.id();
        boolean set = input == null || leads[id] || asks(output);
        for (int i = 0; i < output.events().size(); i++) {
            Event event = output.events().get(i);
            if (event instanceof Event.RoleChanged changed) {
                leads[id] = changed.role() == RoleName.LEADER;
                set |= changed.role() == RoleName.PRE_CANDIDATE || changed.role() == RoleName.CANDIDATE;
                term[id] = changed.term();
            } else if (event instanceof Event.TermChanged raised) {
                term[id] = raised.term();
            }
        }
        if (!leads[id]) {
            set |= input instanceof Input.Received received
                    && received.envelope().message() instanceof Message.AppendEntries append
                    && append.term() >= term[id];
            set |= grantsVote(output.sendAfterWrite()) || grantsVote(output.send());
            judge(node, input, output.deadline(), set);
        }
        deadline[id] = output.deadline();
    }

    private void judge(Node node, Input input, long next, boolean set) {
        if (!set && next != deadline[node.id()]) {
            throw violated(node, "the node reset its election timer without cause after " + input);
        }
        long now = node.localTime();
        if (set && next < now + node.options().leastElectionTimeout()) {
            throw violated(node,
                    "after " + input + ", the node did not reset its election timer, or set it below the minimum"
                            + " election timeout");
        }
        if (set && next > now + node.options().mostElectionTimeout()) {
            throw violated(node, "the node set its election timer to " + (next - now)
                    + " ns, above the maximum election timeout");
        }
        if (set && !node.options().adaptive()) {
            count(node, next - now);
        }
    }

    private void count(Node node, long timeout) {
        int id = node.id();
        long quarter = (node.options().electionTimeoutMax() - node.options().electionTimeoutMin()) / 4;
        settings[id]++;
        low[id] += timeout <= node.options().electionTimeoutMin() + quarter ? 1 : 0;
        high[id] += timeout >= node.options().electionTimeoutMax() - quarter ? 1 : 0;
        if (settings[id] >= MANY && (low[id] == 0 || high[id] == 0)) {
            throw violated(node, "the node's election timeouts are not uniform: of " + settings[id] + " draws, "
                    + low[id] + " were in the lowest quarter of the range and " + high[id] + " in the highest");
        }
    }

    /** It may ask anew, and tells no new role then. */
    private static boolean asks(Output output) {
        return !output.send().isEmpty() && output.send().get(0).message() instanceof Message.PreVote;
    }

    @Override
    public void crashed(Node node) {
        leads[node.id()] = false;
    }
}
