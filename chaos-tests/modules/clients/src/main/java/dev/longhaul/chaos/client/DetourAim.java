package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Transport.Exchange;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What the clients of every product do when their first choice of node does not serve them. They check all nodes, and
 * allow those to forward. They move to the first that serves a check, and return once the first choice serves again.
 * Only checks try a node out, so a detour adds no failure to the client's own requests.
 */
final class DetourAim implements NodeChooser {
    /** A single failure starts no search, unless the request has waited this long. Also the time between searches. */
    static final long PAUSE = 1_000_000_000;
    private static final long TIMEOUT = 5_000_000_000L;
    /** A return to a node that works only now and then would add failures of our own making. */
    private static final int GOOD_CHECKS = 3;
    private static final long NEVER = Long.MAX_VALUE;

    private final NodeChooser usual;
    private final List<Integer> nodes;
    private final Transport direct;
    private final Transport forwarding;
    private final Transport directChecks;
    private final Transport forwardingChecks;
    private final String key;
    /** The least mean time between two checks. They add at most half to the load of a system that is down. */
    private final long interval;
    private final Runnable found;
    /** The nodes that have failed since the client was last served. */
    private final BitSet failing = new BitSet();
    private final BitSet beingChecked = new BitSet();
    /** The nodes that have not served since they failed; empty if the first choice is the leader. */
    private final BitSet unproven = new BitSet();
    private final boolean prefersNearest;
    private int lastServer = Belief.NOBODY;
    private int detour = Belief.NOBODY;
    private long unservedSince = NEVER;
    /** When the latest request was sent that shows service. */
    private long lastServed;
    private long lastFound = Long.MIN_VALUE;
    private long nextSearch = Long.MIN_VALUE;
    /** A replica can answer reads, so only writes show service to a client that sends any. */
    private boolean writes;
    /** Set while the client handles an answer that the node of its detour gave without being allowed to forward. */
    private boolean answerPredatesDetour;
    private boolean searching;
    private boolean returning;
    private boolean stopped;

    /**
     * @param firstChoice creates the chooser of the first choice, which runs its argument when it has found a node
     * @param forwarding a second transport of the client, which this chooser takes over
     */
    DetourAim(Function<Runnable, NodeChooser> firstChoice, LoadSite site, int client, Transport direct,
            Transport forwarding, Search search, Runnable found) {
        usual = firstChoice.apply(() -> {
            lastFound = direct.now();
            found.run();
        });
        this.direct = direct;
        this.forwarding = forwarding;
        this.found = found;
        nodes = site.clients().get(client).nearest();
        key = search.keyPrefix() + "node-check-" + client;
        interval = 2 * search.interval();
        prefersNearest = site.stay().isPresent();
        forwarding.allowForwarding();
        directChecks = new RecordedTransport(direct, site, client);
        forwardingChecks = new RecordedTransport(forwarding, site, client);
    }

    @Override
    public Transport route(Transport same) {
        return new Routed();
    }

    @Override
    public void start() {
        usual.start();
    }

    @Override
    public int node() {
        int first = usual.node();
        // A node whose status is good again may still be unable to serve.
        boolean returnsTooSoon = first != Belief.NOBODY && unproven.get(first) && lastServer != Belief.NOBODY;
        if (detour == Belief.NOBODY && returnsTooSoon && !stopped) {
            takeDetour(lastServer);
        }
        return detour == Belief.NOBODY ? first : detour;
    }

    @Override
    public int nodeOfStaleReads() {
        return detour == Belief.NOBODY ? usual.nodeOfStaleReads() : detour;
    }

    @Override
    public NodeChooser withoutDetours() {
        return usual;
    }

    @Override
    public boolean learn(int teller, int leader, long term) {
        boolean news = usual.learn(teller, leader, term);
        // Otherwise the client would repeat its request at the node that has just refused it.
        if (news && teller == detour && !answerPredatesDetour) {
            detour = Belief.NOBODY;
        }
        return news;
    }

    @Override
    public void lost(int node) {
        noteFailure(node, direct.now());
        usual.lost(node);
    }

    @Override
    public void failed(int node, long sent) {
        noteFailure(node, sent);
        usual.failed(node, sent);
    }

    @Override
    public void erred(int node, long sent) {
        noteFailure(node, sent);
        usual.erred(node, sent);
    }

    @Override
    public void unled(int node) {
        usual.unled(node);
    }

    @Override
    public void doubt() {
        usual.doubt();
    }

    @Override
    public void served(int node) {
        usual.served(node);
    }

    @Override
    public void stop() {
        stopped = true;
        usual.stop();
    }

    private void noteFailure(int node, long sent) {
        boolean leftAlready = detour != Belief.NOBODY && node != detour;
        if (stopped || leftAlready || answerPredatesDetour || sent < lastServed) {
            return;
        }
        // The first choice has failed before, so the end of a detour needs no further proof.
        unservedSince = Math.min(unservedSince, node == detour ? sent - PAUSE : sent);
        detour = Belief.NOBODY;
        failing.set(node);
        unproven.set(node, prefersNearest);
        lastServer = Belief.NOBODY;
        if (!searching) {
            searching = true;
            direct.schedule(unservedSince + PAUSE - direct.now(), this::search);
        }
    }

    private void noteService(int node, long sent) {
        lastServed = Math.max(lastServed, sent);
        if (unservedSince == NEVER || sent >= unservedSince) {
            unservedSince = NEVER;
            failing.clear();
            unproven.clear(node);
            lastServer = node;
        }
    }

    private void search() {
        if (stopped || unservedSince == NEVER) {
            searching = false;
            return;
        }
        long due = Math.max(unservedSince + PAUSE, nextSearch);
        if (due <= direct.now() && !reachesLeader()) {
            nextSearch = direct.now() + Math.max(PAUSE, nodes.size() * interval);
            nodes.forEach(this::tryOut);
        }
        direct.schedule(due > direct.now() ? due - direct.now() : PAUSE, this::search);
    }

    /** No detour helps against a leader that answers, but is overloaded. Checks would only add to its load. */
    private boolean reachesLeader() {
        boolean foundLately = lastFound > direct.now() - 2 * PAUSE - interval;
        return !prefersNearest && (usual.node() != Belief.NOBODY || foundLately);
    }

    private void tryOut(int node) {
        if (beingChecked.get(node)) {
            return;
        }
        beingChecked.set(node);
        long sent = direct.now();
        check(forwardingChecks, node, answer -> {
            beingChecked.clear(node);
            if (answer.ofTheKey() && !stopped && sent >= unservedSince) {
                accept(node, sent);
            }
        });
    }

    private void accept(int node, long sent) {
        int first = usual.node();
        boolean isLeader = !prefersNearest && node == first;
        // A new leader deserves a request of its own, whereas the next nearest node is only a guess.
        boolean hasNewLeader = !prefersNearest && first != Belief.NOBODY && !failing.get(first);
        if (isLeader) {
            noteService(node, sent);
        } else if (!hasNewLeader) {
            noteService(node, sent);
            takeDetour(node);
            found.run();
        }
    }

    private void takeDetour(int node) {
        detour = node;
        // A restarted node has forgotten these connections. Their resets would count against the product.
        forwarding.closeIdle(node);
        if (!returning) {
            returning = true;
            direct.schedule(0, () -> tryToReturn(Belief.NOBODY, 0));
        }
    }

    /** @param passed how many checks in a row the node {@code last} has passed */
    private void tryToReturn(int last, int passed) {
        int first = usual.node();
        int inARow = first == last ? passed : 0;
        if (inARow == GOOD_CHECKS) {
            direct.closeIdle(first);
            unproven.clear(first);
            detour = Belief.NOBODY;
        }
        if (stopped || detour == Belief.NOBODY) {
            returning = false;
        } else if (first == Belief.NOBODY) {
            direct.schedule(PAUSE / 2, () -> tryToReturn(Belief.NOBODY, 0));
        } else {
            check(directChecks, first, answer -> checkedFirstChoice(first, answer, inARow));
        }
    }

    private void checkedFirstChoice(int node, Answer answer, int passedBefore) {
        if (answer.ofTheKey()) {
            direct.schedule(interval, () -> tryToReturn(node, passedBefore + 1));
            return;
        }
        if (!stopped && !usual.learn(node, answer.leader(), answer.term())) {
            usual.lost(node);
        }
        direct.schedule(Math.max(PAUSE, interval), () -> tryToReturn(Belief.NOBODY, 0));
    }

    /** Each node has its own key, because a write that hangs may hold a lock on it. */
    private void check(Transport transport, int node, Consumer<Answer> then) {
        String name = key + "-" + node;
        Call call = writes ? new Call.Put(name, name, TIMEOUT) : new Call.Get(name, false, TIMEOUT);
        transport.sendOnNewConnection(node, call, TIMEOUT, new Exchange() {
            @Override
            public void answered(Answer answer) {
                then.accept(answer);
            }

            @Override
            public void failed(boolean sent) {
                then.accept(Answer.NONE);
            }
        });
    }

    /** Lets the node of a detour forward requests, and watches which are served. */
    private final class Routed extends ForwardingTransport {
        Routed() {
            super(direct);
        }

        @Override
        public Handle intercept(int node, Call call, long patience, Exchange exchange, boolean newConnection) {
            writes |= call instanceof Call.Write;
            Exchange watched = new Watched(node, call, exchange);
            return newConnection
                    ? to(node).sendOnNewConnection(node, call, patience, watched)
                    : to(node).send(node, call, patience, watched);
        }

        private Transport to(int node) {
            return node == detour ? forwarding : direct;
        }

        @Override
        public boolean full(int node) {
            return to(node).full(node);
        }

        @Override
        public void prepareForLoad(long lifetime) {
            direct.prepareForLoad(lifetime);
            forwarding.prepareForLoad(lifetime);
        }

        @Override
        public void end() {
            direct.end();
            forwarding.end();
        }
    }

    private final class Watched implements Exchange {
        private final int node;
        private final Call call;
        private final boolean forwarded;
        private final Exchange exchange;
        private final long sent = direct.now();

        Watched(int node, Call call, Exchange exchange) {
            this.node = node;
            this.call = call;
            forwarded = node == detour;
            this.exchange = exchange;
        }

        @Override
        public void answered(Answer answer) {
            if (answer.ofTheKey() && (call instanceof Call.Write || !writes)) {
                noteService(node, sent);
            }
            // A node that gets no reply from the leader may redirect the client, although the write has been applied.
            boolean uncertain = forwarded && answer.kind() == Answer.Kind.NOT_LEADER && !(call instanceof Call.Get);
            answerPredatesDetour = !forwarded && node == detour;
            exchange.answered(uncertain ? Answer.NONE.ofHttp(answer.httpStatus(), answer.retryAfter()) : answer);
            answerPredatesDetour = false;
        }

        @Override
        public void failed(boolean reached) {
            exchange.failed(reached);
        }

        @Override
        public void explain(String reason) {
            exchange.explain(reason);
        }
    }
}
