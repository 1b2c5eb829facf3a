package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.Reply;
import dev.longhaul.raft.RoleName;
import dev.longhaul.raft.ServerId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Section 5.2: whoever hears its term's leader, or votes for another, is a follower. A follower takes for leader whom it heard lead its present
 * term, or nobody; who stands for election knows none, and a leader knows itself. That is what observers and clients are told (section 8).
 */
final class LeaderIsKnown extends RaftInvariant {
    private static final int NOBODY = -1;

    private final RoleName[] role;
    private final long[] term;
    /** The leader as told, and the term it was told in. */
    private final int[] leader;
    private final long[] leaderTerm;
    /** Whom the node heard lead, and which term. */
    private final int[] heard;
    private final long[] heardTerm;

    LeaderIsKnown(int nodes) {
        super("leader-is-known", Part.ENTRIES, Part.OTHER_MESSAGE, Part.EVENTS, Part.REPLIES);
        role = new RoleName[nodes];
        term = new long[nodes];
        leader = new int[nodes];
        leaderTerm = new long[nodes];
        heard = new int[nodes];
        heardTerm = new long[nodes];
        Arrays.fill(role, RoleName.FOLLOWER);
        Arrays.fill(leader, NOBODY);
        Arrays.fill(heard, NOBODY);
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        int id = node.id();
        boolean told = !output.events().isEmpty();
        for (int i = 0; i < output.events().size(); i++) {
            observe(id, output.events().get(i));
        }
        boolean hears = input instanceof Input.Received received
                && received.envelope().message() instanceof Message.AppendEntries append && append.term() >= term[id]
                && hears(id, received.envelope().from(), append.term());
        if ((hears || votes(output.sendAfterWrite())) && role[id] != RoleName.FOLLOWER) {
            throw violated(node, "the node remained a " + role[id] + " after " + input
                    + " instead of becoming a follower");
        }
        if (told || hears) {
            judge(node, hears);
        }
        for (int i = 0; i < output.replies().size(); i++) {
            hint(node, output.replies().get(i));
        }
    }

    private void observe(int id, Event event) {
        if (event instanceof Event.RoleChanged changed) {
            role[id] = changed.role();
            term[id] = changed.term();
        } else if (event instanceof Event.TermChanged changed) {
            term[id] = changed.term();
        } else if (event instanceof Event.LeaderChanged changed) {
            leader[id] = number(changed.leader());
            leaderTerm[id] = changed.term();
        }
    }

    private static int number(Optional<ServerId> server) {
        return server.map(ServerId::value).orElse(NOBODY);
    }

    private boolean hears(int id, ServerId whom, long in) {
        heard[id] = whom.value();
        heardTerm[id] = in;
        return true;
    }

    private static boolean votes(List<Envelope> envelopes) {
        for (int i = 0; i < envelopes.size(); i++) {
            if (envelopes.get(i).message() instanceof Message.RequestVoteReply reply && reply.voteGranted()) {
                return true;
            }
        }
        return false;
    }

    private void judge(Node node, boolean hears) {
        int id = node.id();
        boolean right;
        if (role[id] == RoleName.LEADER) {
            right = leader[id] == id && leaderTerm[id] == term[id];
        } else if (role[id] == RoleName.FOLLOWER && leader[id] != NOBODY) {
            right = leader[id] == heard[id] && heardTerm[id] == term[id] && leaderTerm[id] == term[id];
        } else {
            right = leader[id] == NOBODY && !hears;
        }
        if (!right) {
            throw violated(node, "the node is a " + role[id] + " in term " + term[id] + " and considers node "
                    + leader[id] + " the leader of term " + leaderTerm[id] + ", but it last heard from node "
                    + heard[id] + " as the leader of term " + heardTerm[id]);
        }
    }

    /** Who loses leadership may know no leader yet when it says so, and hear the next one in the same step. */
    private void hint(Node node, Reply reply) {
        int hint = leader[node.id()];
        if (reply instanceof Reply.NotLeader refused) {
            hint = number(refused.leader());
        } else if (reply instanceof Reply.Unknown unknown && unknown.leader().isPresent()) {
            hint = number(unknown.leader());
        }
        // a leader that hands its leadership on takes nothing and names nobody
        boolean makesWay = hint == NOBODY && role[node.id()] == RoleName.LEADER;
        if (hint != leader[node.id()] && !makesWay) {
            throw violated(node, "the node redirected a client to node " + hint + ", but considers node "
                    + leader[node.id()] + " the leader");
        }
    }

    @Override
    public void crashed(Node node) {
        role[node.id()] = RoleName.FOLLOWER;
        leader[node.id()] = NOBODY;
        heard[node.id()] = NOBODY;
    }
}
