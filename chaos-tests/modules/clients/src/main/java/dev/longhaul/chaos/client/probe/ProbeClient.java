package dev.longhaul.chaos.client.probe;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.Client;
import dev.longhaul.chaos.client.ExplainedExchange;
import dev.longhaul.chaos.client.LeaderAim;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.NodeChooser;
import dev.longhaul.chaos.client.Scouts;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Transport.Handle;
import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sends the probes of one region. It chooses nodes as the workload's {@link Client} does and follows redirects, but it
 * never retries a failure, which would hide it, and never queues behind its own requests. Runs on the probes' thread.
 */
final class ProbeClient {
    /** A handshake with TLS and authentication can take this many round trips. */
    private static final int HANDSHAKE_ROUND_TRIPS = 6;
    /** A probe waits this many intervals for a node to ask, which bounds the burst that a new leader receives. */
    private static final int WAIT_INTERVALS = 5;
    /** Enough for a redirect across the world. */
    private static final long MIN_WAIT = 1_000_000_000;

    final int number;
    private final LoadSite site;
    private final LoadSite.ClientSite mine;
    private final Probes.Plan plan;
    private final Transport direct;
    private final Transport transport;
    private final Set<Request> waiting = new LinkedHashSet<>();
    /** For each node, when the latest write that it acknowledged was sent. */
    private final long[] lastWritten;
    private final NodeChooser chooser;
    private boolean closed;

    /** @param reason why the request failed, if the answer is not the expected one */
    record Reply(Answer answer, int node, String reason) {}

    ProbeClient(int number, LoadSite site, Transport.Maker transports, Probes.Plan plan, String keyPrefix) {
        this.number = number;
        this.site = site;
        this.plan = plan;
        mine = site.clients().get(number);
        lastWritten = new long[mine.distances().size()];
        direct = transports.of(number, node -> {});
        // Each node gets a status request about once per interval.
        long pause = Math.max(Scouts.PAUSE, plan.interval() / (lastWritten.length + 1));
        chooser = NodeChooser.of(site, number, direct, transports, new NodeChooser.Search(pause,
                Math.min(LeaderAim.AVOID, plan.interval() / 2), node -> false, plan.interval(), keyPrefix),
                this::sendWaiting);
        transport = chooser.route(direct);
    }

    void start() {
        chooser.start();
    }

    String region() {
        return mine.region();
    }

    boolean connectsEachTime() {
        return transport.connectsEachTime();
    }

    long now() {
        return transport.now();
    }

    void schedule(long delay, Runnable action) {
        transport.schedule(delay, () -> {
            if (!closed) {
                action.run();
            }
        });
    }

    /** Sends a probe whose value is its key. {@code then} gets the reply, unless this client is closed first. */
    void send(Probe.Kind kind, String key, boolean newConnection, Consumer<Reply> then) {
        send(kind, key, key, newConnection, then);
    }

    /** A {@code CHECK} is a write. */
    void send(Probe.Kind kind, String key, String value, boolean newConnection, Consumer<Reply> then) {
        new Request(kind, key, value, newConnection, then).send();
    }

    void close() {
        closed = true;
        chooser.stop();
        transport.end();
    }

    /** Sends a request that this node may not forward. Its answer does not affect the other probes. */
    Handle sendTo(int node, Call call, Transport.Exchange exchange) {
        return direct.send(node, call, plan.timeout(), exchange);
    }

    private void sendWaiting() {
        List.copyOf(waiting).stream().filter(waiting::remove).forEach(Request::send);
    }

    private final class Request extends ExplainedExchange {
        private final Probe.Kind kind;
        private final String key;
        private final String value;
        private final boolean newConnection;
        private final Consumer<Reply> then;
        private final long lastChance = now()
                + Math.max(MIN_WAIT, Math.min(plan.timeout(), WAIT_INTERVALS * plan.interval()));
        private final List<Handle> timers = new ArrayList<>();
        private int node = Belief.NOBODY;
        private long sent;
        private long patience;
        private boolean done;

        Request(Probe.Kind kind, String key, String value, boolean newConnection, Consumer<Reply> then) {
            this.kind = kind;
            this.value = value;
            this.key = key;
            this.newConnection = newConnection;
            this.then = then;
        }

        private boolean writes() {
            return kind.changesData() || kind == Probe.Kind.CHECK;
        }

        void send() {
            cancelTimers();
            boolean local = kind.series() == Probe.Kind.READ && site.local() && site.stay().isPresent();
            NodeChooser asked = kind == Probe.Kind.READ_BACK ? chooser.withoutDetours() : chooser;
            int next = local ? asked.nodeOfStaleReads() : asked.node();
            if (closed || now() > lastChance) {
                end(Answer.NONE, explanationOr(NO_ENDPOINT));
            } else if (next == Belief.NOBODY) {
                waiting.add(this);
                timers.add(transport.schedule(lastChance - now(), () -> end(Answer.NONE, explanationOr(NO_ENDPOINT))));
            } else {
                sendTo(next);
            }
        }

        /** The timeout starts here, so that the product gets all of it. */
        private void sendTo(int next) {
            node = next;
            sent = now();
            explain("");
            long distance = mine.distances().get(node);
            long handshake = newConnection ? HANDSHAKE_ROUND_TRIPS * distance : 0;
            patience = site.stay(plan.timeout()).orElse(plan.timeout()) + handshake;
            timers.add(transport.schedule(Client.SUSPICIOUS + 3 * distance / 2 + handshake, chooser::doubt));
            timers.add(transport.schedule(plan.timeout() + handshake, () -> end(Answer.NONE, explanationOr(TIMEOUT))));
            if (newConnection) {
                transport.sendOnNewConnection(node, call(), patience, this);
            } else {
                transport.send(node, call(), patience, this);
            }
        }

        private Call call() {
            return switch (kind) {
                case LOGIN -> Call.Named.LOGIN;
                case DELETE -> new Call.Delete(key, plan.timeout());
                default -> writes()
                        ? new Call.Put(key, value, plan.timeout())
                        : new Call.Get(key, false, plan.timeout());
            };
        }

        @Override
        public void answered(Answer answer) {
            if (done || closed) {
                return;
            }
            if (answer.ofTheKey()) {
                lastWritten[node] = writes() ? Math.max(lastWritten[node], sent) : lastWritten[node];
                chooser.served(node);
            } else if (answer.kind() == Answer.Kind.NOT_LEADER && !mine.fixed()) {
                explain(reason(answer));
                redirect(answer);
                return;
            } else if (answer.kind() != Answer.Kind.REFUSED && isAboutNode() && mayLeave()) {
                chooser.erred(node, sent);
            }
            end(answer, reason(answer));
        }

        private void redirect(Answer answer) {
            if (!chooser.learn(node, answer.leader(), answer.term())) {
                chooser.lost(node);
                if (writes()) {
                    chooser.unled(node);
                }
            }
            send();
        }

        @Override
        public void failed(boolean reached) {
            if (mayLeave()) {
                chooser.failed(node, sent);
            }
            end(Answer.NONE, reason(reached, now() - sent, patience));
        }

        /** A node may fail only updates, old secrets or logins. Leaving it would make everything fail. */
        private boolean isAboutNode() {
            return kind != Probe.Kind.UPDATE && kind != Probe.Kind.OLD_READ && kind != Probe.Kind.LOGIN;
        }

        /** Requests from an outage can time out after it. Leaving the node then would prolong the outage. */
        private boolean mayLeave() {
            // A system may forbid only deletes, which says nothing about the node.
            return kind != Probe.Kind.DELETE && lastWritten[node] <= sent;
        }

        private void end(Answer answer, String reason) {
            cancelTimers();
            waiting.remove(this);
            if (!done && !closed) {
                done = true;
                then.accept(new Reply(answer, node, reason));
            }
        }

        private void cancelTimers() {
            timers.forEach(Handle::cancel);
            timers.clear();
        }
    }
}
