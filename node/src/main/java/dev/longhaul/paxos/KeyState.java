package dev.longhaul.paxos;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ServerId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a server knows of one key, and does about it now. Only {@link #held} outlives the process. */
final class KeyState {
    final Bytes key;
    Held held;
    /** What the others have last told of the open instance. */
    final SortedMap<ServerId, Held> views = new TreeMap<>();
    /** In the order in which they came. */
    final List<Waiting> waiting = new ArrayList<>();

    /** Under which this server proposes; {@link Ballot#NONE}: it does not. */
    Ballot ballot = Ballot.NONE;
    /** A proposal has been made under it. */
    boolean accepting;
    /** Something is pending that keeps reads from being answered: a ballot has to settle it. */
    boolean unsettled;

    /** Number of the question that the others have been asked; 0: none. */
    long question;
    final SortedMap<ServerId, Held> answers = new TreeMap<>();
    /** {@link Waiting#arrival} of the last operation that came before the others were asked, be it by a question or by a ballot. */
    long lastAsked;

    /** How often in a row another server's ballot was higher. */
    int refusals;
    long restsUntil = Long.MIN_VALUE;
    /** When answers are overdue. */
    long repeatsAt;

    KeyState(Bytes key, Held held) {
        this.key = key;
        this.held = held;
    }

    boolean isBusy() {
        return !ballot.isNone() || question != 0;
    }

    /** Whether this state can be dropped: it holds no value, promise or acceptance, and no request is in progress. */
    boolean isEmpty() {
        return waiting.isEmpty() && !isBusy() && held.equals(Held.INITIAL);
    }

    /** Whether a client waits for something that this server has to see to. */
    boolean hasWork() {
        for (Waiting one : waiting) {
            if (one.isOwn() && !one.abandoned) {
                return true;
            }
        }
        return false;
    }

    Progress progressOf(ServerId peer) {
        Held view = views.get(peer);
        return view == null ? Progress.UNKNOWN : view.progress();
    }

    /** This server's own and those of the others. */
    List<Held> all() {
        List<Held> all = new ArrayList<>(views.values());
        all.add(held);
        return all;
    }

    void stop() {
        ballot = Ballot.NONE;
        accepting = false;
        question = 0;
    }

    /** When there is something to do without an input; {@link Long#MAX_VALUE}: never. */
    long deadline() {
        long due = isBusy() ? repeatsAt : hasWork() ? restsUntil : Long.MAX_VALUE;
        for (Waiting one : waiting) {
            if (!one.isOwn()) {
                due = Math.min(due, one.waitsUntil);
            }
        }
        return due;
    }
}
