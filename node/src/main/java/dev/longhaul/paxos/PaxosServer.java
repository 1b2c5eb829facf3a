package dev.longhaul.paxos;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.RandomSource;
import dev.longhaul.raft.ServerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;

/**
 * One Paxos server: the only mutable root of this package, owned by one thread. It takes one input and says what the driver owes it in return; see
 * {@link Output} for what may leave when.
 *
 * <p>Each concern is one file: {@link Acceptance}, {@link Decisions}, {@link Proposing}, {@link Asking}, {@link HandingOn}, {@link Founding}.
 */
public final class PaxosServer {
    private final ServerState state;
    private final Outbox out;
    private final Founding founding;
    private final Decisions decisions;
    private final Acceptance acceptance;
    private final Asking asking;
    private final Proposing proposing;
    private final HandingOn handingOn;
    private final Map<Bytes, KeyState> keys = new LinkedHashMap<>();
    /** Those with a deadline. */
    private final Set<KeyState> underWay = new LinkedHashSet<>();

    /**
     * @param members all servers, this one included; they stay the same
     * @param random of this server alone: one draw per refusal
     * @throws IllegalArgumentException if {@code id} is no member
     */
    public PaxosServer(ServerId id, SortedSet<ServerId> members, Options options, Machine machine, Recovered recovered,
            RandomSource random) {
        state = new ServerState(id, members, options, machine, recovered, random);
        out = new Outbox(state);
        founding = new Founding(state, out);
        decisions = new Decisions(state, out);
        acceptance = new Acceptance(out, decisions);
        asking = new Asking(state, out);
        proposing = new Proposing(state, out, asking);
        handingOn = new HandingOn(state, out);
        recovered.held().forEach((key, held) -> keys.put(key, new KeyState(key, held)));
    }

    /**
     * Takes one input. The first is {@link Input.DeadlineReached}.
     *
     * @param now clamped so that it never decreases
     */
    public Output step(long now, Input input) {
        state.now = Math.max(state.now, now);
        if (input instanceof Input.Received received) {
            receive(received.envelope());
        } else if (input instanceof Input.Ask ask) {
            ask(ask);
        } else if (input instanceof Input.GiveUp over) {
            about(over.key(), key -> giveUp(key, over));
        } else if (input instanceof Input.Measured measured) {
            state.distances.are(measured.roundTrips());
        } else if (input instanceof Input.DeadlineReached) {
            founding.askIfDue();
            List<KeyState> due = new ArrayList<>(underWay);
            due.removeIf(key -> key.deadline() > state.now);
            due.forEach(key -> about(key.key, this::late));
        } else {
            throw new AssertionError("unhandled " + input);
        }
        return out.take(deadline());
    }

    /** An immutable copy of the state. */
    public ServerView view() {
        return new ServerView(state.id, founding.abstention(), keys.size(), state.conflicts.told());
    }

    /** What this server holds of a key; its value may be an old one. */
    public Held held(Bytes key) {
        KeyState known = keys.get(key);
        return known == null ? Held.INITIAL : known.held;
    }

    /** What this server holds of each key, as it is now. */
    public Map<Bytes, Held> allHeld() {
        Map<Bytes, Held> all = new LinkedHashMap<>();
        keys.forEach((key, known) -> all.put(key, known.held));
        return all;
    }

    private interface Doing {
        void about(KeyState key);
    }

    /** Does something about a key, and then all that has become possible by it. */
    private void about(Bytes name, Doing what) {
        KeyState key = keys.computeIfAbsent(name, one -> new KeyState(one, Held.INITIAL));
        Held before = key.held;
        what.about(key);
        while (decisions.countAccepted(key) || proposing.goOn(key) || asking.goOn(key) || begin(key)) {
            // each may make way for another
        }
        out.close(key, before);
        if (key.deadline() == Long.MAX_VALUE) {
            underWay.remove(key);
        } else {
            underWay.add(key);
        }
        if (key.isEmpty()) {
            keys.remove(name);
        }
    }

    private boolean begin(KeyState key) {
        if (key.isBusy() || !key.hasWork() || key.restsUntil > state.now) {
            return false;
        }
        Batch batch = proposing.batch(key);
        if (!batch.needsDecision() && !key.unsettled) {
            asking.begin(key);
        } else if (!batch.needsDecision() || !handingOn.begin(key)) {
            proposing.begin(key, batch);
        }
        return true;
    }

    private void ask(Input.Ask ask) {
        if (state.isMember()) {
            about(ask.key(), key -> key.waiting.add(new Waiting(state.id, ask.request(), ask.operation(), ask.isRead(),
                    state.nextArrival())));
        } else {
            out.reply(new Reply.Refused(ask.request()));
        }
    }

    private void giveUp(KeyState key, Input.GiveUp over) {
        for (Waiting one : key.waiting) {
            one.abandoned |= one.from.equals(state.id) && one.request.equals(over.request());
        }
        key.waiting.removeIf(one -> one.abandoned && !one.proposed);
    }

    private void late(KeyState key) {
        handingOn.takeBack(key);
        if (!key.isBusy() || key.repeatsAt > state.now) {
            return;
        }
        if (key.question != 0) {
            asking.timedOut(key);
        } else {
            proposing.repeat(key);
        }
    }

    /** Mail for others is not opened, nor that of strangers, nor any of another cluster. */
    private void receive(Envelope envelope) {
        ServerId from = envelope.from();
        Message message = envelope.message();
        if (!state.peers.contains(from) || !envelope.to().equals(state.id)) {
            return;
        }
        if (message instanceof Message.Blank blank) {
            founding.blank(from, blank);
        } else if (message instanceof Message.Founded founded) {
            founding.founded(founded);
        } else if (state.isMember() && envelope.cluster() == state.cluster()) {
            handingOn.heard(from);
            receive(from, message);
        }
    }

    private void receive(ServerId from, Message message) {
        if (message instanceof Message.State told) {
            about(told.key(), key -> acceptance.state(from, key, told));
        } else if (message instanceof Message.Hand hand) {
            about(hand.key(), key -> handingOn.hand(from, key, hand));
        } else if (message instanceof Message.Handed handed) {
            about(handed.key(), key -> handingOn.handed(from, key, handed));
        } else {
            throw new AssertionError("unhandled " + message);
        }
    }

    private long deadline() {
        long due = founding.deadline();
        for (KeyState key : underWay) {
            due = Math.min(due, key.deadline());
        }
        return due;
    }
}
