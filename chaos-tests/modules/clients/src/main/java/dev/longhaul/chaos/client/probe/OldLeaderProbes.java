package dev.longhaul.chaos.client.probe;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.ExplainedExchange;
import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Writes and reads that stay with a partitioned leader until the heal. All other clients leave it as soon as they hear
 * of a successor, and so cannot show whether it still serves. Runs on the probes' thread.
 */
final class OldLeaderProbes {
    /** A leader without a quorum may never answer. The oldest request then makes room for the next. */
    private static final int MAX_OPEN = 16;

    private final ProbeClient client;
    private final int node;
    private final LoadSite site;
    private final Probes.Plan plan;
    private final ProbeKeys keys;
    private final Consumer<Probe> sink;
    private final String name;
    private final Map<Probe, Transport.Handle> open = new LinkedHashMap<>();
    private volatile long lastServed;
    private long issued;
    private boolean stopped;

    OldLeaderProbes(ProbeClient client, int node, LoadSite site, Probes.Plan plan, ProbeKeys keys,
            Consumer<Probe> sink) {
        this.client = client;
        this.node = node;
        this.site = site;
        this.plan = plan;
        this.keys = keys;
        this.sink = sink;
        name = keys.nextSeries("probe");
    }

    /** Sends a write and a read in each interval, until {@link #stop}. */
    void start() {
        if (stopped) {
            return;
        }
        if (open.size() >= MAX_OPEN) {
            open.remove(open.keySet().iterator().next()).cancel();
        }
        if (issued++ % 2 == 1) {
            String key = keys.latestNotAt(node).orElse(keys.key(name, 0));
            send(Kind.OLD_LEADER_READ, key, new Call.Get(key, false, plan.timeout()));
        } else if (plan.writes() && keys.take()) {
            String key = keys.key(name, issued / 2);
            send(Kind.OLD_LEADER_WRITE, key, new Call.Put(key, key, plan.timeout()));
        }
        client.schedule(plan.interval() / 2, this::start);
    }

    /** Gives up the open requests, so that they hold no connection after the heal. */
    void stop() {
        stopped = true;
        List.copyOf(open.values()).forEach(Transport.Handle::cancel);
    }

    /** Returns when the node last served a write or a linearizable read; 0 if never. Any thread may call this. */
    long lastServed() {
        return lastServed;
    }

    private void send(Kind kind, String key, Call call) {
        Probe probe = new Probe(client.now(), site.cluster(), site.trial().get(), client.region(), kind, key,
                client.connectsEachTime(), Result.FAILED, Probes.OPEN, node);
        open.put(probe, () -> {});
        Transport.Handle sent = client.sendTo(node, call, new ExplainedExchange() {
            @Override
            public void answered(Answer answer) {
                boolean served = kind == Kind.OLD_LEADER_WRITE ? answer.done() : answer.ofTheKey();
                if (served) {
                    served(probe, answer);
                } else {
                    end(probe, Result.FAILED, reason(answer));
                }
            }

            @Override
            public void failed(boolean reached) {
                end(probe, Result.FAILED, reached ? TIMEOUT : reason(false, 0, plan.timeout()));
            }
        });
        // A request can end before it is handed over.
        open.replace(probe, sent);
    }

    private void served(Probe probe, Answer answer) {
        boolean writes = probe.kind() == Kind.OLD_LEADER_WRITE;
        boolean linearizableRead = !writes && !site.local();
        if (writes) {
            keys.acknowledged(probe.key(), node);
        }
        if (writes || linearizableRead) {
            lastServed = client.now();
        }
        end(probe, Result.OK, linearizableRead && ReadBack.isAbsent(answer) ? Probe.NOT_FOUND : "");
    }

    private void end(Probe probe, Result result, String reason) {
        open.remove(probe);
        sink.accept(probe.ended(result, client.now(), node, reason));
    }
}
