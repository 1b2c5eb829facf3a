package dev.longhaul.paxos;

import dev.longhaul.raft.Bytes;
import java.util.Iterator;
import java.util.Optional;

/**
 * Reads, and all else that changes nothing: writes that are refused, too. The last decided value is the latest if a majority, asked since, has accepted
 * nothing after it. Nothing is written for that.
 */
final class Asking {
    private final ServerState state;
    private final Outbox out;

    Asking(ServerState state, Outbox out) {
        this.state = state;
        this.out = out;
    }

    void begin(KeyState key) {
        key.question = state.nextNumber();
        key.lastAsked = state.lastArrival();
        key.answers.clear();
        ask(key);
    }

    private void ask(KeyState key) {
        out.askAll(key.question);
        key.repeatsAt = state.now + 3 * state.distances.toMajority();
    }

    /** @return whether the question is over */
    boolean goOn(KeyState key) {
        if (key.question == 0) {
            return false;
        }
        int clean = hasNothingAfter(key, key.held) ? 1 : 0;
        for (Held answer : key.answers.values()) {
            clean += hasNothingAfter(key, answer) ? 1 : 0;
        }
        if (clean >= state.majority) {
            key.question = 0;
            answer(key);
            return true;
        }
        if (key.answers.size() == state.peers.size()) {
            giveUp(key);
            return true;
        }
        return false;
    }

    private static boolean hasNothingAfter(KeyState key, Held answer) {
        return answer.instance() < key.held.instance() || answer.accepted().isNone();
    }

    /**
     * No quorum has replied in time. For a key with no stored state the same question is repeated, because a ballot
     * would leave a permanent promise on every server.
     */
    void timedOut(KeyState key) {
        if (key.hasWork() && key.held.equals(Held.INITIAL)) {
            ask(key);
        } else {
            giveUp(key);
        }
    }

    /** No majority is without something pending, or can be reached: a ballot finds out. */
    private void giveUp(KeyState key) {
        key.question = 0;
        key.unsettled = key.hasWork();
    }

    /** Those alone that had come before the others were asked: what was decided since may have been told to a client already. */
    void answer(KeyState key) {
        Batch batch = new Batch(state.machine, key.held.value());
        for (Iterator<Waiting> all = key.waiting.iterator(); all.hasNext();) {
            Waiting one = all.next();
            if (!one.isOwn()) {
                continue;
            }
            Bytes result = batch.apply(one);
            if (one.arrival > key.lastAsked || batch.needsDecision()) {
                return;
            }
            all.remove();
            out.answer(key, one, Optional.of(result));
        }
    }
}
