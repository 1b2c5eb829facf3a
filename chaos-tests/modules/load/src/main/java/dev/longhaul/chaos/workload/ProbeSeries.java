package dev.longhaul.chaos.workload;

import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The probes of one region: a write and a read in each interval. Runs on the probes' thread. */
final class ProbeSeries {
    /** A probe that is later than this is skipped. */
    private static final long MAX_DELAY = 100_000_000;
    private static final long PROMPT = 1_000_000_000;
    private static final int MAX_RECENT = 4000;
    private static final int OVERWRITTEN_KEYS = 100;
    /** A read asks for the key that was written this many intervals earlier. */
    private static final int READ_LAG = 5;

    private final ProbeClient client;
    private final LoadSite site;
    private final Probes.Plan plan;
    private final ProbeKeys keys;
    private final String name;
    private final Consumer<Probe> sink;
    private final NavigableMap<Long, Probe> recent = new TreeMap<>();
    private volatile long lastServed = -1;
    private volatile double speed = 1;
    private long due;
    private long issued;
    private int open;
    private Runnable whenDrained;

    ProbeSeries(ProbeClient client, LoadSite site, Probes.Plan plan, ProbeKeys keys, Consumer<Probe> sink) {
        this.client = client;
        this.site = site;
        this.plan = plan;
        this.keys = keys;
        this.sink = sink;
        name = keys.nextSeries("probe");
    }

    void start(long delay) {
        due = client.now() + delay;
        client.schedule(delay, this::issue);
    }

    /** Sends no further probe, and runs {@code drained} when the open ones have ended. */
    void stop(Runnable drained) {
        whenDrained = drained;
        if (open == 0) {
            drained.run();
        }
    }

    /** See {@link Probes#since}. Any thread may call this. */
    synchronized List<Probe> since(long time) {
        return List.copyOf(recent.tailMap(time).values());
    }

    void accelerate(double factor) {
        speed = factor;
    }

    long lastServed() {
        return lastServed;
    }

    String region() {
        return client.region();
    }

    private void issue() {
        if (whenDrained != null) {
            return;
        }
        sendNext();
        // A system that fails or is slow gets no extra load, which could prolong its outage.
        boolean healthy = client.now() - lastServed < PROMPT && !latestFailed();
        due += Math.round(plan.interval() / 2 / (healthy ? speed : 1));
        client.schedule(due - client.now(), this::issue);
    }

    private synchronized boolean latestFailed() {
        return recent.descendingMap().values().stream().limit(2)
                .anyMatch(probe -> probe.result() == Result.FAILED && probe.end() != Probes.OPEN);
    }

    private void sendNext() {
        long number = issued / 2;
        if (issued++ % 2 == 1) {
            send(Kind.READ, keys.key(name, number < READ_LAG ? number : number - READ_LAG), number);
        } else if (plan.writes() && keys.take()) {
            send(Kind.WRITE, keys.key(name, number), number);
        } else if (plan.writes()) {
            send(Kind.OVERWRITE, keys.key("spare", number % OVERWRITTEN_KEYS), number);
        }
    }

    private void send(Kind kind, String key, long number) {
        Probe probe = new Probe(due, site.cluster(), site.trial().get(), client.region(), kind, key,
                number % 2 == 1 || client.connectsEachTime(), Result.FAILED, Probes.OPEN, Belief.NOBODY);
        if (client.now() - due > MAX_DELAY) {
            sink.accept(ended(probe, Result.SKIPPED, Belief.NOBODY));
            return;
        }
        open++;
        remember(probe);
        client.send(kind, key, probe.newConnection(), (answer, node) -> {
            boolean served = probe.writes() ? answer.done() : answer.ofTheKey() && !isErrorText(key, answer);
            if (served && kind == Kind.WRITE) {
                keys.acknowledged(key);
            }
            if (served && probe.writes() == plan.writes()) {
                lastServed = Math.max(lastServed, probe.t());
            }
            Probe result = ended(probe, served ? Result.OK : Result.FAILED, node);
            sink.accept(result);
            remember(result);
            if (--open == 0 && whenDrained != null) {
                whenDrained.run();
            }
        });
    }

    /** Some clients print an error and exit with 0, so that the text looks like a value. */
    private boolean isErrorText(String key, Answer answer) {
        return answer.done() && !answer.body().isEmpty() && !answer.body().contains(key) && keys.isNew(key)
                && !WrongValues.mayBeValue(key, answer.body());
    }

    private Probe ended(Probe probe, Result result, int node) {
        return new Probe(probe.t(), probe.cluster(), probe.trial(), probe.client(), probe.kind(), probe.key(),
                probe.newConnection(), result, client.now(), node);
    }

    private synchronized void remember(Probe probe) {
        recent.put(probe.t(), probe);
        if (recent.size() > MAX_RECENT) {
            recent.pollFirstEntry();
        }
    }
}
