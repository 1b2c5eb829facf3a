package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.calibration.CausePlan.Flaw;
import dev.longhaul.chaos.calibration.CausePlan.Shape;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.results.record.Probe;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** One client's way to a {@link CausedCluster}, and what each of its flaws does to a request. */
final class CausedConnection implements Transport {
    private static final Set<Flaw> STOPS = EnumSet.of(Flaw.LAYOUT, Flaw.ELECTION, Flaw.LEASE, Flaw.OPERATOR,
            Flaw.STALE_ROUTE);
    /** Each of three sites sends a write and a read in each interval, and occasional requests. */
    private static final double REQUESTS_PER_PROBE = 7;

    private final CausedCluster cluster;
    private final CausePlan plan;
    private final int client;
    private final String home;
    private final Set<Request> open = new LinkedHashSet<>();

    CausedConnection(CausedCluster cluster, int client) {
        this.cluster = cluster;
        this.client = client;
        plan = cluster.plan;
        home = cluster.world.clients().get(client);
    }

    @Override
    public long now() {
        return cluster.now();
    }

    @Override
    public Handle schedule(long delay, Runnable action) {
        return cluster.clock.schedule(delay, action);
    }

    @Override
    public boolean full(int node) {
        return false;
    }

    @Override
    public Handle send(int node, Call call, long patience, Exchange exchange) {
        Request request = new Request(node, call, exchange);
        open.add(request);
        schedule(patience, request::cancel);
        schedule(request.oneWay, request::arrive);
        return request;
    }

    @Override
    public void end() {
        List.copyOf(open).forEach(Request::cancel);
    }

    private String site(int node) {
        return cluster.world.nodes().get(node);
    }

    private final class Request implements Handle {
        private final int node;
        private final Call call;
        private final Exchange exchange;
        private final long oneWay;
        private boolean queued;
        private boolean stray;

        Request(int node, Call call, Exchange exchange) {
            this.node = node;
            this.call = call;
            this.exchange = exchange;
            oneWay = cluster.roundTrip(client, node) / 2;
        }

        private void arrive() {
            boolean linked = cluster.isOpen(home, site(node));
            if (!linked || cluster.isLost(node)) {
                stray = !(call instanceof Call.Status) && open.contains(this) && cluster.strays.add(home);
                if (linked && !cluster.view().node(node).up()) {
                    schedule(oneWay, this::cancel);
                }
                return;
            }
            int leader = cluster.leader;
            boolean proxy = plan.shape() == Shape.COMPOSE;
            boolean passesOn = leader >= 0 && (proxy || plan.forwards()) && cluster.isOpen(site(node), site(leader));
            if (call instanceof Call.Status) {
                respond(Answer.Kind.DONE, 0, cluster.store.latest(""));
            } else if (!proxy && node != leader && !passesOn) {
                respond(Answer.Kind.NOT_LEADER, 0, cluster.store.latest(""));
            } else if (proxy && !passesOn || !Collections.disjoint(cluster.active, STOPS)) {
                fail(proxy);
            } else if (cluster.active.contains(Flaw.COLD)) {
                respond(Answer.Kind.UNKNOWN, 503, cluster.store.latest(""));
            } else {
                serve();
            }
        }

        private void fail(boolean byProxy) {
            if (plan.symptom() == Plant.Symptom.ERROR) {
                exchange.explain(byProxy ? Probe.NO_SERVER : "");
                respond(Answer.Kind.UNKNOWN, 503, cluster.store.latest(""));
            }
        }

        private void serve() {
            boolean held = cluster.active.contains(Flaw.FROZEN)
                    || cluster.active.contains(Flaw.REPLICA) && call instanceof Call.Write;
            if (!open.contains(this) || !Collections.disjoint(cluster.active, STOPS)) {
                return;
            }
            if (held) {
                schedule(VirtualTransport.POLL, this::serve);
            } else if (cluster.active.contains(Flaw.OVERLOAD) && !queued) {
                queued = true;
                long service = (long) (Plant.SECOND / (plan.capacity() * REQUESTS_PER_PROBE * plan.probeRate()));
                cluster.busyUntil = Math.max(cluster.busyUntil, now()) + service;
                awaitTurn(cluster.busyUntil);
            } else if (call instanceof Call.Put put) {
                respond(Answer.Kind.DONE, 0, cluster.store.write(put.key(), put.value()));
            } else {
                CalibrationStore.Entry found = cluster.store.read(((Call.Get) call).key());
                respond(found.version() == 0 ? Answer.Kind.ABSENT : Answer.Kind.DONE, 0, found);
            }
        }

        /** A heal restores the capacity, and the queue drains at once. */
        private void awaitTurn(long turn) {
            if (now() >= turn || !cluster.active.contains(Flaw.OVERLOAD)) {
                serve();
            } else if (open.contains(this)) {
                schedule(Math.min(turn - now(), 10 * VirtualTransport.POLL), () -> awaitTurn(turn));
            }
        }

        private void respond(Answer.Kind kind, int status, CalibrationStore.Entry entry) {
            Answer answer = new Answer(kind, cluster.term, cluster.leader, entry.version(), entry.value())
                    .ofHttp(status, OptionalLong.empty());
            schedule(oneWay, () -> {
                if (open.remove(this)) {
                    exchange.answered(answer);
                }
            });
        }

        @Override
        public void cancel() {
            if (open.remove(this)) {
                if (stray) {
                    cluster.strays.remove(home);
                }
                exchange.failed(true);
            }
        }
    }
}
