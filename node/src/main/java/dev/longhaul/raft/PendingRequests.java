package dev.longhaul.raft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Clients' requests that wait for their entry; each is answered exactly once (section 8). */
final class PendingRequests {
    private record Waiting(long index, RequestId request) {}

    private final ServerState state;
    private final Outbox out;
    /** By ascending index. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    /** Who wants another leader; null: nobody. */
    private RequestId awaitsOtherLeader;

    PendingRequests(ServerState state, Outbox out) {
        this.state = state;
        this.out = out;
    }

    void await(long index, RequestId request) {
        waiting.addLast(new Waiting(index, request));
    }

    /** A leader that refuses is about to lead no more, and does not name itself. */
    void refuse(RequestId request) {
        out.reply(new Reply.NotLeader(request, state.leadership() == null ? state.leader : Optional.empty()));
    }

    void awaitOtherLeader(RequestId request) {
        awaitsOtherLeader = request;
    }

    /** A server is on its way to being a voter, and this leader not there any more to see it. */
    void joiningAbandoned(Joining joining) {
        out.reply(new Reply.Unknown(joining.request(), state.leader));
    }

    /** This server leads on, though another was to. */
    void leadsOn() {
        if (awaitsOtherLeader != null) {
            out.reply(new Reply.Refused(awaitsOtherLeader, Refusal.TRANSFER_FAILED));
            awaitsOtherLeader = null;
        }
    }

    /** There is a leader. */
    void leads(ServerId leader) {
        if (leader.equals(state.id)) {
            leadsOn();
        } else if (awaitsOtherLeader != null) {
            out.reply(new Reply.NotLeader(awaitsOtherLeader, Optional.of(leader)));
            awaitsOtherLeader = null;
        }
    }

    /** The state machine has applied all entries up to {@code index}. */
    void applied(long index) {
        if (index > state.handedToApply) {
            throw new IllegalArgumentException(
                    "entry " + index + " was reported as applied, but the last entry released"
                            + " for applying is " + state.handedToApply);
        }
        state.lastApplied = Math.max(state.lastApplied, index);
        while (!waiting.isEmpty() && waiting.peekFirst().index() <= state.lastApplied) {
            Waiting done = waiting.removeFirst();
            out.reply(new Reply.Done(done.request(), done.index()));
        }
    }

    /** Entries up to {@code index} will never be applied here, for a snapshot stands for them: what came of them is not known. */
    void skipped(long index) {
        while (!waiting.isEmpty() && waiting.peekFirst().index() <= index) {
            out.reply(new Reply.Unknown(waiting.removeFirst().request(), state.leader));
        }
    }

    /** What is committed will still be applied and answered; of the rest nobody here can know. */
    void leadershipLost() {
        List<Waiting> all = new ArrayList<>(waiting);
        waiting.clear();
        for (Waiting one : all) {
            if (one.index() <= state.commitIndex) {
                waiting.addLast(one);
            } else {
                out.reply(new Reply.Unknown(one.request(), state.leader));
            }
        }
    }
}
