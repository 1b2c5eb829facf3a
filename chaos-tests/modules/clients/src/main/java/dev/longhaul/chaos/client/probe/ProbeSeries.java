package dev.longhaul.chaos.client.probe;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import java.util.List;
import java.util.function.Consumer;

/** The probes of one region: a write and a read in each interval. Runs on the probes' thread. */
final class ProbeSeries {
    /** A probe that is later than this is skipped. */
    static final long MAX_DELAY = 100_000_000;
    private static final String ERROR_TEXT = "error message as value";
    private static final long PROMPT = 1_000_000_000;

    private static final int OVERWRITTEN_KEYS = 100;
    /** A read asks for the key that was written this many intervals earlier. */
    private static final int READ_LAG = 5;

    private final ProbeClient client;
    private final LoadSite site;
    private final Probes.Plan plan;
    private final ProbeKeys keys;
    private final String name;
    private final Consumer<Probe> sink;
    private final RecentProbes recent = new RecentProbes();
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
    List<Probe> since(long time) {
        return recent.since(time);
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
        boolean healthy = client.now() - lastServed < PROMPT && !recent.latestFailed();
        due += Math.round(plan.interval() / 2 / (healthy ? speed : 1));
        client.schedule(due - client.now(), this::issue);
    }

    private void sendNext() {
        long number = issued / 2;
        if (issued++ % 2 == 1) {
            read(number);
        } else if (plan.writes() && keys.take()) {
            send(Kind.WRITE, keys.key(name, number), number);
        } else if (plan.writes()) {
            send(Kind.OVERWRITE, keys.key("spare", number % OVERWRITTEN_KEYS), number);
        }
    }

    /**
     * Of five reads, two ask for an old secret, and one for a key that some region keeps updating. The odd period gives
     * each of them both new and open connections.
     */
    private void read(long number) {
        String recentKey = keys.key(name, number < READ_LAG ? number : number - READ_LAG);
        long slot = number % Probe.CYCLE;
        if (!plan.application() || slot % 2 == 1) {
            send(Kind.READ, recentKey, number);
        } else if (slot == Probe.CYCLE - 1) {
            send(Kind.READ, keys.updated((int) (number / Probe.CYCLE % site.clients().size()), 0), number);
        } else {
            keys.old.any().ifPresentOrElse(key -> send(Kind.OLD_READ, key, number),
                    () -> send(Kind.READ, keys.old.candidate(client.number).orElse(recentKey), number));
        }
    }

    private void send(Kind kind, String key, long number) {
        Probe probe = new Probe(due, site.cluster(), site.trial().get(), client.region(), kind, key,
                number % 2 == 1 || client.connectsEachTime(), Result.FAILED, Probes.OPEN, Belief.NOBODY);
        if (client.now() - due > MAX_DELAY) {
            sink.accept(probe.ended(Result.SKIPPED, client.now(), Belief.NOBODY, ""));
            return;
        }
        open++;
        recent.put(probe);
        client.send(kind, key, probe.newConnection(), reply -> {
            String failure = failure(probe, reply);
            boolean served = failure.isEmpty();
            String body = reply.answer().body();
            if (served && kind == Kind.WRITE) {
                keys.acknowledged(key, reply.node());
                if (plan.application()) {
                    keys.old.acknowledged(key);
                }
            } else if (served && kind == Kind.READ && body.equals(key)) {
                keys.old.found(key, client.number);
            }
            if (served && probe.writes() == plan.writes()) {
                lastServed = Math.max(lastServed, probe.t());
            }
            Probe result = (served && kind == Kind.READ && ProbeKeys.isUpdate(key, body)
                    ? probe.withValue(body)
                    : probe)
                    .ended(served ? Result.OK : Result.FAILED, client.now(), reply.node(), failure);
            sink.accept(result);
            recent.put(result);
            if (--open == 0 && whenDrained != null) {
                whenDrained.run();
            }
        });
    }

    /** Returns why a probe has failed, or nothing if it was served. */
    private String failure(Probe probe, ProbeClient.Reply reply) {
        Answer answer = reply.answer();
        if (probe.writes() ? !answer.done() : !answer.ofTheKey()) {
            return reply.reason();
        }
        if (probe.kind() != Kind.OLD_READ || answer.done() && answer.body().equals(probe.key())) {
            return !probe.writes() && isErrorText(probe.key(), answer) ? ERROR_TEXT : "";
        }
        if (ReadBack.isAbsent(answer)) {
            return Probe.NOT_FOUND;
        }
        return WrongValues.mayBeValue(probe.key(), answer.body()) ? Probe.WRONG_VALUE : ERROR_TEXT;
    }

    /** Some clients print an error and exit with 0, so that the text looks like a value. */
    private boolean isErrorText(String key, Answer answer) {
        return answer.done() && !answer.body().isEmpty() && !answer.body().contains(key) && keys.isNew(key)
                && !WrongValues.mayBeValue(key, answer.body());
    }

}
