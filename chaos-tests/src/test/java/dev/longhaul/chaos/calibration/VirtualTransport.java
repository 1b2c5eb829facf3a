package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.cluster.ClusterView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** One client's connection pools to a {@link VirtualCluster}. A new connection costs one more round trip. */
final class VirtualTransport implements Transport {
    /** As in Longhaul's HTTP client. */
    private static final int POOL_SIZE = 64;
    /** How often a stalled request checks whether it can proceed. */
    static final long POLL = 20 * Plant.MILLISECOND;

    private final VirtualCluster cluster;
    private final CalibrationStore store;
    private final Plant plant;
    private final int client;
    private final int[] idle;
    private final int[] busy;
    private int poolSize = POOL_SIZE;
    private boolean ended;
    private boolean allowsForwarding;
    private final Set<Request> open = new LinkedHashSet<>();

    VirtualTransport(VirtualCluster cluster, CalibrationStore store, Plant plant, int client) {
        this.cluster = cluster;
        this.store = store;
        this.plant = plant;
        this.client = client;
        idle = new int[cluster.world().nodes().size()];
        busy = new int[idle.length];
    }

    @Override
    public long now() {
        return cluster.now();
    }

    @Override
    public Handle schedule(long delay, Runnable action) {
        return cluster.clock().schedule(delay, action);
    }

    @Override
    public boolean full(int node) {
        return busy[node] >= poolSize;
    }

    @Override
    public void prepareForLoad(long lifetime) {
        poolSize = Integer.MAX_VALUE;
    }

    @Override
    public void allowForwarding() {
        allowsForwarding = true;
    }

    @Override
    public void stream(int node, Call call, Exchange exchange) {
        follow(((Call.Named) call).values().get("key"), 0, exchange);
    }

    private void follow(String key, long seen, Exchange exchange) {
        CalibrationStore.Entry entry = store.latest(key);
        if (entry.version() > seen && !cluster.isolates(client)) {
            exchange.answered(new Answer(Answer.Kind.DONE, 0, -1, entry.version(), entry.value()));
        }
        if (!ended) {
            schedule(POLL, () -> follow(key, entry.version(), exchange));
        }
    }

    @Override
    public Handle send(int node, Call call, long patience, Exchange exchange) {
        boolean fresh = idle[node] == 0;
        idle[node] -= fresh ? 0 : 1;
        return new Request(node, call, fresh, exchange).start(patience);
    }

    @Override
    public boolean controlsConnections() {
        return true;
    }

    @Override
    public Handle sendOnNewConnection(int node, Call call, long patience, Exchange exchange) {
        Request request = new Request(node, call, true, exchange);
        request.keepAlive = false;
        return request.start(patience);
    }

    @Override
    public void end() {
        ended = true;
        List.copyOf(open).forEach(Request::cancel);
    }

    private final class Request implements Handle {
        private final int node;
        private final Call call;
        private final boolean fresh;
        private final Exchange exchange;
        private final long oneWay;
        private final long token = cluster.login.token();
        private boolean keepAlive = true;
        private Handle timeout;
        private Handle next;

        Request(int node, Call call, boolean fresh, Exchange exchange) {
            this.node = node;
            this.call = call;
            this.fresh = fresh;
            this.exchange = exchange;
            oneWay = cluster.roundTrip(client, node) / 2;
        }

        Handle start(long patience) {
            if (!(call instanceof Call.Status)) {
                cluster.requests.add(now());
            }
            open.add(this);
            busy[node]++;
            cluster.countOpenRequests(1);
            timeout = schedule(patience, this::cancel);
            next = schedule((fresh ? 3 : 1) * oneWay + (call instanceof Call.Status ? 0 : plant.latency()),
                    this::enqueue);
            return this;
        }

        private void enqueue() {
            boolean miss = call instanceof Call.Get get && store.latest(get.key()).version() == 0;
            long wait = call instanceof Call.Status || miss && store.limits.hasFreeMisses()
                    || !store.limits.isLimited(client) ? 0 : store.limits.enqueue(!cluster.view().allUp());
            if (!(call instanceof Call.Status) && !cluster.isolates(client) && !store.accepts(token)) {
                reject(401);
            } else if (call instanceof Call.Put put && store.has(Program.Feature.COSTLY_KEYS)) {
                store.admit(put.key()).ifPresentOrElse(delay -> next = schedule(delay, this::arrive),
                        () -> reject(409));
            } else if (!(call instanceof Call.Status) && store.isIn(Program.Effect.LATE_ANSWERS, now())
                    && cluster.requests.size() % 3 == 0) {
                awaitHeal(cluster.heals());
            } else if (!(call instanceof Call.Status) && store.limits.failsAnyway()) {
                respond(Answer.Kind.REFUSED, store.latest(""));
            } else if (!(call instanceof Call.Status) && store.limits.exceedsQuota()) {
                respond(Answer.Kind.UNKNOWN, store.latest(""));
            } else if (!(call instanceof Call.Status) && !cluster.isolates(client) && store.rejects()) {
                respond(Answer.Kind.REFUSED, store.latest(""));
            } else if (!(call instanceof Call.Status) && store.isIn(Program.Effect.SLOW, now())) {
                next = schedule(Program.SLOW_LATENCY, this::arrive);
            } else if (wait == 0) {
                arrive();
            } else if (wait > store.limits.deadline()) {
                next = schedule(PlantedLimits.DEADLINE, () -> respond(Answer.Kind.UNKNOWN, store.latest("")));
            } else {
                next = schedule(wait, this::arrive);
            }
        }

        private void awaitHeal(int earlier) {
            next = schedule(POLL, cluster.heals() > earlier ? this::arrive : () -> awaitHeal(earlier));
        }

        /** Serves the leases of etcd's and OpenBao's shipped applications. */
        private void lease(Call.Named named) {
            boolean grants = Set.of("lease", "login").contains(named.operation());
            String lease = grants
                    ? store.limits.grant(Long.parseLong(named.values().get("ttl")))
                    : named.values().getOrDefault("lease", named.values().get("token"));
            respond(store.limits.renew(lease) ? Answer.Kind.DONE : Answer.Kind.ABSENT,
                    new CalibrationStore.Entry("", lease, 0, 0));
        }

        private void arrive() {
            if (cluster.isolates(client) || cluster.isBehindCut(client, node)) {
                next = schedule(POLL, this::arrive);
            } else if (!(call instanceof Call.Status) && cluster.redirects(node, allowsForwarding)) {
                respond(Answer.Kind.NOT_LEADER, store.latest(""));
            } else if (call instanceof Call.Status) {
                // A status request must not supply the pool with a connection that the store would have failed.
                keepAlive &= !fresh || plant.behavior() != Behavior.NEW_CONNECTIONS_DOWN
                        || !store.fails("", false, true);
                respond(Answer.Kind.DONE, store.latest(""));
            } else if (call == Call.Named.LOGIN) {
                cluster.login.answer(this::reject, () -> respond(Answer.Kind.DONE, store.latest("")));
            } else if (call instanceof Call.Named named && !store.fails("", true, fresh)) {
                lease(named);
            } else if (call instanceof Call.Get get && !store.fails(get.key(), false, fresh)
                    && !store.failsRead(get.key())) {
                CalibrationStore.Entry found = store.read(get.key());
                respond(found.version() == 0 ? Answer.Kind.ABSENT : Answer.Kind.DONE, found);
            } else if (call instanceof Call.Write write && !store.fails(write.key(), true, fresh)
                    && !(call instanceof Call.Delete ? store.failsDelete() : store.failsPut(write.key()))) {
                CalibrationStore.Entry old = store.latest(write.key());
                boolean conflict = call instanceof Call.PutIf put && put.version() != old.version();
                respond(conflict ? Answer.Kind.CONFLICT : Answer.Kind.DONE,
                        conflict ? old : store.write(write.key(), newValue(old.value())));
            } else if (plant.symptom() == Plant.Symptom.STALL) {
                next = schedule(POLL, this::arrive);
            } else if (plant.symptom() != Plant.Symptom.SILENCE) {
                keepAlive &= !fresh;
                respond(plant.symptom() == Plant.Symptom.ERROR ? Answer.Kind.UNKNOWN : Answer.Kind.REFUSED,
                        store.latest(""));
            }
        }

        private String newValue(String old) {
            if (call instanceof Call.Delete) {
                return "";
            }
            if (call instanceof Call.Append append) {
                return old + append.value();
            }
            if (call instanceof Call.Add add) {
                return Long.toString((old.isEmpty() ? 0 : Long.parseLong(old)) + Long.parseLong(add.number()));
            }
            return call instanceof Call.PutIf put ? put.value() : ((Call.Put) call).value();
        }

        private void reject(int status) {
            next = schedule(oneWay, () -> {
                close();
                exchange.answered(Answer.NONE.ofHttp(status, OptionalLong.empty()));
            });
        }

        private void respond(Answer.Kind kind, CalibrationStore.Entry entry) {
            ClusterView view = cluster.view();
            Answer answer = cluster.rejection.filter(any -> kind == Answer.Kind.UNKNOWN)
                    .orElse(new Answer(kind, view.recognisedTerm(), view.leader(), entry.version(), entry.value()));
            next = schedule(oneWay, () -> {
                close();
                idle[node] += keepAlive ? 1 : 0;
                if (call instanceof Call.Write && kind == Answer.Kind.DONE) {
                    store.acknowledged(entry);
                }
                exchange.answered(answer);
            });
        }

        @Override
        public void cancel() {
            if (open.contains(this)) {
                close();
                exchange.failed(true);
            }
        }

        private void close() {
            open.remove(this);
            busy[node]--;
            cluster.countOpenRequests(-1);
            timeout.cancel();
            next.cancel();
        }
    }
}
