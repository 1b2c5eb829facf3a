package dev.longhaul.chaos.workload;

import dev.longhaul.chaos.workload.Transport.Call;
import dev.longhaul.chaos.workload.Transport.Handle;
import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ObjIntConsumer;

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

    private final LoadSite site;
    private final LoadSite.ClientSite mine;
    private final Probes.Plan plan;
    private final Transport transport;
    private final NodeChooser chooser;
    private final Set<Request> waiting = new LinkedHashSet<>();
    /** For each node, when the latest write that it acknowledged was sent. */
    private final long[] lastWritten;
    private boolean closed;

    ProbeClient(int number, LoadSite site, Transport.Maker transports, Probes.Plan plan) {
        this.site = site;
        this.plan = plan;
        mine = site.clients().get(number);
        lastWritten = new long[mine.distances().size()];
        transport = transports.of(number, node -> {});
        // Each node gets a status request about once per interval.
        long pause = Math.max(Scouts.PAUSE, plan.interval() / (lastWritten.length + 1));
        chooser = NodeChooser.of(site, number, transport,
                new NodeChooser.Search(pause, Math.min(LeaderAim.AVOID, plan.interval() / 2), node -> false),
                this::sendWaiting);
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

    /** Sends a probe, and passes the answer and the node to {@code then}, unless this client is closed first. */
    void send(Probe.Kind kind, String key, boolean newConnection, ObjIntConsumer<Answer> then) {
        new Request(kind, key, newConnection, then).send();
    }

    void close() {
        closed = true;
        chooser.stop();
        transport.end();
    }

    private void sendWaiting() {
        List.copyOf(waiting).stream().filter(waiting::remove).forEach(Request::send);
    }

    private final class Request implements Transport.Exchange {
        private final Probe.Kind kind;
        private final String key;
        private final boolean newConnection;
        private final ObjIntConsumer<Answer> then;
        private final long lastChance = now()
                + Math.max(MIN_WAIT, Math.min(plan.timeout(), WAIT_INTERVALS * plan.interval()));
        private final List<Handle> timers = new ArrayList<>();
        private int node = Belief.NOBODY;
        private long sent;
        private boolean done;

        Request(Probe.Kind kind, String key, boolean newConnection, ObjIntConsumer<Answer> then) {
            this.kind = kind;
            this.key = key;
            this.newConnection = newConnection;
            this.then = then;
        }

        private boolean writes() {
            return kind == Probe.Kind.WRITE || kind == Probe.Kind.OVERWRITE || kind == Probe.Kind.DELETE;
        }

        void send() {
            cancelTimers();
            boolean local = kind == Probe.Kind.READ && site.local() && site.stay().isPresent();
            int next = local ? chooser.nodeOfStaleReads() : chooser.node();
            if (closed || now() > lastChance) {
                end(Answer.NONE);
            } else if (next == Belief.NOBODY) {
                waiting.add(this);
                timers.add(transport.schedule(lastChance - now(), () -> end(Answer.NONE)));
            } else {
                sendTo(next);
            }
        }

        /** The timeout starts here, so that the product gets all of it. */
        private void sendTo(int next) {
            node = next;
            sent = now();
            long distance = mine.distances().get(node);
            long handshake = newConnection ? HANDSHAKE_ROUND_TRIPS * distance : 0;
            long patience = site.stay(plan.timeout()).orElse(plan.timeout()) + handshake;
            timers.add(transport.schedule(Client.SUSPICIOUS + 3 * distance / 2 + handshake, chooser::doubt));
            timers.add(transport.schedule(plan.timeout() + handshake, () -> end(Answer.NONE)));
            Call call = kind == Probe.Kind.DELETE
                    ? new Call.Delete(key, plan.timeout())
                    : writes() ? new Call.Put(key, key, plan.timeout()) : new Call.Get(key, false, plan.timeout());
            if (newConnection) {
                transport.sendOnNewConnection(node, call, patience, this);
            } else {
                transport.send(node, call, patience, this);
            }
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
                redirect(answer);
                return;
            } else if (answer.kind() != Answer.Kind.REFUSED) {
                leaveNode();
            }
            end(answer);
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
            leaveNode();
            end(Answer.NONE);
        }

        /** Requests from an outage can time out after it. Leaving the node then would prolong the outage. */
        private void leaveNode() {
            // A system may forbid only deletes, which says nothing about the node.
            if (kind != Probe.Kind.DELETE && lastWritten[node] <= sent) {
                chooser.failed(node, sent);
            }
        }

        private void end(Answer answer) {
            cancelTimers();
            waiting.remove(this);
            if (!done && !closed) {
                done = true;
                then.accept(answer, node);
            }
        }

        private void cancelTimers() {
            timers.forEach(Handle::cancel);
            timers.clear();
        }
    }
}
