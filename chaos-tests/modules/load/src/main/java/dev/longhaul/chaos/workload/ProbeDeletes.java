package dev.longhaul.chaos.workload;

import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import java.util.List;
import java.util.function.Consumer;

/**
 * Deletes one key in every few intervals, from each region in turn, so that any fault follows a recent delete. Each
 * key is written one step earlier, for this purpose alone. Runs on the probes' thread.
 */
final class ProbeDeletes {
    private static final int INTERVALS = 5;

    private final List<ProbeClient> clients;
    private final LoadSite site;
    private final long pause;
    private final ProbeKeys keys;
    private final Consumer<Probe> sink;
    private final String name;
    private long written;
    private boolean stopped;

    ProbeDeletes(List<ProbeClient> clients, LoadSite site, Probes.Plan plan, ProbeKeys keys, Consumer<Probe> sink) {
        this.clients = clients;
        this.site = site;
        this.keys = keys;
        this.sink = sink;
        pause = INTERVALS * plan.interval();
        name = keys.nextSeries("deleted");
    }

    void start() {
        write(0);
    }

    void stop() {
        stopped = true;
    }

    /** Each request waits for the previous one, so that a struggling system gets no extra load. */
    private void write(long delay) {
        if (stopped || !keys.take()) {
            return;
        }
        ProbeClient client = clients.get((int) (written % clients.size()));
        String key = keys.key(name, written++);
        client.send(Kind.WRITE, key, false, (answer, node) -> client.schedule(answer.done() ? delay : pause,
                answer.done() ? () -> delete(client, key) : () -> write(pause)));
    }

    private void delete(ProbeClient client, String key) {
        if (stopped) {
            return;
        }
        long begun = client.now();
        String trial = site.trial().get();
        client.send(Kind.DELETE, key, false, (answer, node) -> {
            long end = client.now();
            Consumer<Boolean> record = done -> {
                if (done) {
                    keys.deleted(key);
                }
                sink.accept(new Probe(begun, site.cluster(), trial, client.region(), Kind.DELETE, key, false,
                        done ? Result.OK : Result.FAILED, end, node));
                write(pause);
            };
            if (answer.done() && !keys.hasDeleted()) {
                // A descriptor's delete that removes nothing must not count against the product.
                client.send(Kind.READ_BACK, key, false, (read, at) -> record.accept(ReadBack.isAbsent(read)));
            } else {
                record.accept(answer.done());
            }
        });
    }
}
