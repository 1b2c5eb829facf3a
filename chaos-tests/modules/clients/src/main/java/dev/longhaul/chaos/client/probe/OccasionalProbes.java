package dev.longhaul.chaos.client.probe;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.ExplainedExchange;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Login;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The updates, logins and deletes of one region. Each has its own interval in a cycle of {@link Probe#CYCLE}, so they
 * add at most one request to an interval. Runs on the probes' thread.
 */
final class OccasionalProbes {
    /** An update takes the first key without an open request, so that it never waits for our own lock. */
    private static final int UPDATED_KEYS = 4;
    /** The keys that wait for their delete, or are being written for it. */
    private static final int DELETABLE_KEYS = 2;
    /** A login can be costly, so all regions together send one in this time at most. */
    private static final long LOGIN_PAUSE = 1_000_000_000;
    /** The statuses with which a system denies that it knows a credential. */
    private static final Set<Integer> REFUSALS = Set.of(400, 401, 403);

    private final ProbeClient client;
    private final LoadSite site;
    private final Probes.Plan plan;
    private final ProbeKeys keys;
    /** The login among the setup steps. It has the user's own credential, so it goes before the application's. */
    private final Optional<Login> login;
    private final Consumer<Probe> sink;
    private final Map<Kind, RecentProbes> recent = new EnumMap<>(Kind.class);
    private final List<String> updating = new ArrayList<>();
    private final Deque<String> deletable = new ArrayDeque<>();
    private final String name;
    private int preparing;
    private long slots;
    private long due;
    private int open;
    private Runnable whenDrained;

    OccasionalProbes(ProbeClient client, LoadSite site, Probes.Plan plan, ProbeKeys keys, Probes.Requests requests,
            Consumer<Probe> sink) {
        this.client = client;
        this.site = site;
        this.plan = plan;
        this.keys = keys;
        this.sink = sink;
        login = requests.login().filter(one -> plan.application());
        if (plan.application() && (login.isPresent() || site.logsIn())) {
            recent.put(Kind.LOGIN, new RecentProbes());
        }
        if (plan.application()) {
            recent.put(Kind.UPDATE, new RecentProbes());
        }
        boolean deletes = requests.deletes() && plan.writes();
        if (deletes) {
            recent.put(Kind.DELETE, new RecentProbes());
        }
        name = deletes ? keys.nextSeries("deleted") : "";
    }

    void start(long delay) {
        if (!recent.isEmpty()) {
            due = client.now() + delay;
            client.schedule(delay, this::issue);
        }
    }

    /** Sends no further probe, and runs {@code drained} when the open ones have ended. */
    void stop(Runnable drained) {
        whenDrained = drained;
        if (open == 0) {
            drained.run();
        }
    }

    /** Any thread may call this. */
    Stream<Probe> since(long time) {
        return recent.values().stream().flatMap(probes -> probes.since(time).stream());
    }

    /** Returns whether each kind has succeeded, or has failed twice. Any thread may call this. */
    boolean isTried() {
        boolean logsIn = canLogIn(login, site, keys);
        return recent.keySet().stream().filter(kind -> kind != Kind.LOGIN || logsIn).map(recent::get)
                .map(probes -> probes.since(0).stream().filter(probe -> probe.end() != Probes.OPEN).toList())
                .allMatch(ended -> ended.size() > 1 || ended.stream().anyMatch(one -> one.result() == Result.OK));
    }

    /** Returns whether login probes are possible, and have not been refused. */
    static boolean canLogIn(Optional<Login> ofSetup, LoadSite site, ProbeKeys keys) {
        return ofSetup.isPresent() ? ofSetup.get().canProbe() : site.logsIn() && !keys.isLoginRefused();
    }

    private void issue() {
        if (whenDrained != null) {
            return;
        }
        // A renewal can be refused too, or a probe after its timeout.
        login.flatMap(Login::refusal).filter(reason -> keys.recordRefusal())
                .ifPresent(reason -> end(begin(Kind.LOGIN, "", ""), Result.REFUSED, Belief.NOBODY, reason));
        long cycle = slots / Probe.CYCLE;
        long slot = slots++ % Probe.CYCLE;
        long loginCycles = (LOGIN_PAUSE * site.clients().size() - 1) / (Probe.CYCLE * plan.interval()) + 1;
        // The periodic probes record that Longhaul is late.
        if (client.now() - due <= ProbeSeries.MAX_DELAY) {
            if (slot == 0 && recent.containsKey(Kind.DELETE)) {
                prepareDelete(cycle);
            } else if (slot == 1 && recent.containsKey(Kind.UPDATE)) {
                update();
            } else if (slot == 2 && cycle % loginCycles == client.number % loginCycles) {
                logIn();
            } else if (slot == Probe.CYCLE - 1 && !deletable.isEmpty()) {
                delete(deletable.remove());
            }
        }
        due += plan.interval();
        client.schedule(due - client.now(), this::issue);
    }

    private void update() {
        String key = IntStream.range(0, UPDATED_KEYS).mapToObj(number -> keys.updated(client.number, number))
                .filter(one -> !updating.contains(one)).findFirst().orElse(keys.updated(client.number, 0));
        boolean exists = keys.exists(key);
        Probe probe = begin(exists ? Kind.UPDATE : Kind.CHECK, key, keys.nextValue(key));
        updating.add(key);
        client.send(probe.kind(), key, probe.value(), false, reply -> {
            updating.remove(key);
            if (!exists && reply.answer().done()) {
                keys.created(key);
                if (whenDrained == null) {
                    update();
                }
            }
            end(probe, reply.node(), reply.answer().done() ? "" : reply.reason());
        });
    }

    private void logIn() {
        if (recent.containsKey(Kind.LOGIN) && canLogIn(login, site, keys)) {
            login.ifPresentOrElse(this::repeatSetupLogin, this::logInAsApplication);
        }
    }

    private void logInAsApplication() {
        Probe probe = begin(Kind.LOGIN, "", "");
        client.send(Kind.LOGIN, "", false, reply -> {
            if (REFUSALS.contains(reply.answer().httpStatus())) {
                judgeRefusal(probe, reply);
            } else {
                end(probe, reply.node(), reply.answer().done() ? "" : reply.reason());
            }
        });
    }

    /** A restore or a lossy failover can remove Longhaul's new role, where an application's older one would stay. */
    private void judgeRefusal(Probe probe, ProbeClient.Reply refusal) {
        client.send(Kind.READ, keys.updated(client.number, 0), false, read -> {
            Result result = read.answer().ofTheKey() ? Result.REFUSED : Result.FAILED;
            if (result == Result.REFUSED) {
                keys.recordRefusal();
            }
            end(probe, result, refusal.node(), refusal.reason());
        });
    }

    private void repeatSetupLogin(Login how) {
        Probe probe = begin(Kind.LOGIN, "", "");
        AtomicBoolean ended = new AtomicBoolean();
        Consumer<String> once = failure -> {
            if (ended.getAndSet(true)) {
                return;
            }
            if (how.refusal().equals(Optional.of(failure))) {
                keys.recordRefusal();
                end(probe, Result.REFUSED, Belief.NOBODY, failure);
            } else {
                end(probe, Belief.NOBODY, failure);
            }
        };
        client.schedule(plan.timeout(), () -> once.accept(ExplainedExchange.TIMEOUT));
        how.probe(site.clients().get(client.number).nearest(), plan.timeout(), failure -> {
            try {
                client.schedule(0, () -> once.accept(failure));
            } catch (RejectedExecutionException stopped) {
                // The cluster has closed during the login.
            }
        });
    }

    /** Each delete has a key of its own, because a system may reject the delete of an absent key. */
    private void prepareDelete(long cycle) {
        if (deletable.size() + preparing >= DELETABLE_KEYS || !keys.take()) {
            return;
        }
        Probe probe = begin(Kind.CHECK, keys.key(name, cycle), "");
        preparing++;
        client.send(Kind.CHECK, probe.key(), false, reply -> {
            preparing--;
            if (reply.answer().done()) {
                deletable.add(probe.key());
            }
            end(probe, reply.node(), reply.answer().done() ? "" : reply.reason());
        });
    }

    private void delete(String key) {
        Probe probe = begin(Kind.DELETE, key, "");
        client.send(Kind.DELETE, key, false, reply -> {
            if (reply.answer().kind() == Answer.Kind.ABSENT) {
                // The node has lost the key or does not have it yet. Other probes measure that.
                recent.get(Kind.DELETE).remove(probe);
                end(new Probe(probe.t(), probe.cluster(), probe.trial(), probe.client(), Kind.CHECK, key, false,
                        Result.FAILED, Probes.OPEN, Belief.NOBODY), reply.node(), Probe.NOT_FOUND);
            } else if (reply.answer().done() && !keys.hasDeleted()) {
                // A descriptor's delete that removes nothing must not count against the product.
                client.send(Kind.READ_BACK, key, false,
                        read -> end(probe, reply.node(), ReadBack.isAbsent(read.answer()) ? "" : "key still exists"));
            } else {
                end(probe, reply.node(), reply.answer().done() ? "" : reply.reason());
            }
        });
    }

    private Probe begin(Kind kind, String key, String value) {
        Probe probe = new Probe(client.now(), site.cluster(), site.trial().get(), client.region(), kind, key,
                client.connectsEachTime(), Result.FAILED, Probes.OPEN, Belief.NOBODY, value, "");
        open++;
        remember(probe);
        return probe;
    }

    private void end(Probe probe, int node, String failure) {
        end(probe, failure.isEmpty() ? Result.OK : Result.FAILED, node, failure);
    }

    private void end(Probe probe, Result how, int node, String failure) {
        if (failure.isEmpty()) {
            keys.served(probe);
        }
        if (failure.isEmpty() && probe.kind() == Kind.DELETE) {
            keys.deleted(probe.key());
        }
        Probe result = probe.ended(how, client.now(), node, failure);
        sink.accept(result);
        remember(result);
        if (--open == 0 && whenDrained != null) {
            whenDrained.run();
        }
    }

    private void remember(Probe probe) {
        if (recent.containsKey(probe.kind())) {
            recent.get(probe.kind()).put(probe);
        }
    }
}
