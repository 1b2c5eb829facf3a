package dev.longhaul.chaos.workload;

import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Reads acknowledged probe writes back, in rounds. Replication lag is not loss, so a key is missing only if several
 * rounds miss it after newer marker keys have become readable. Keys without such evidence get no record, and stay
 * unchecked. Runs on the probes' thread.
 */
final class ReadBack {
    private static final long PAUSE = 500_000_000;
    /** Several markers reach several shards or replicas. */
    private static final int MARKERS = 8;
    private static final int MISSES = 3;
    /** Reads that have shown lag may miss a key by chance. */
    private static final int MISSES_AFTER_LAG = 20;

    private final List<ProbeClient> clients;
    private final LoadSite site;
    private final Probes.Plan plan;
    private final ProbeKeys keys;
    private final Consumer<Probe> sink;
    private final Set<String> included = new HashSet<>();
    private final Deque<String> undecided = new ArrayDeque<>();
    /** For each key that a read has missed: its misses since the reads converged. */
    private final Map<String, Integer> misses = new HashMap<>();
    private final Set<String> unseenMarkers = new HashSet<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private boolean marked;
    private boolean converged;
    private boolean lagged;
    private boolean readsAll;
    private long patience;
    private long lastProgress;
    private int rounds;
    private int leftInRound;
    private int running;

    ReadBack(List<ProbeClient> clients, LoadSite site, Probes.Plan plan, ProbeKeys keys, Consumer<Probe> sink) {
        this.clients = clients;
        this.site = site;
        this.plan = plan;
        this.keys = keys;
        this.sink = sink;
    }

    /** Starts reading. The read-back gives up after {@code limit} nanoseconds without progress. */
    CompletableFuture<Void> start(Collection<String> wanted, long limit) {
        patience = limit;
        lastProgress = now();
        include(wanted);
        round();
        return done;
    }

    private void include(Collection<String> wanted) {
        wanted.stream().filter(included::add).forEach(undecided::add);
    }

    private long now() {
        return clients.get(0).now();
    }

    private void round() {
        converged = marked && unseenMarkers.isEmpty();
        leftInRound = undecided.size();
        running = 1;
        rounds++;
        if (!marked && !misses.isEmpty()) {
            String series = keys.nextSeries("marker");
            IntStream.range(0, MARKERS).forEach(number -> mark(client(number), keys.key(series, number)));
        }
        for (int reader = 0; reader < plan.readers() * clients.size(); reader++) {
            readNext(client(reader));
        }
        requestEnded();
    }

    /** Each round starts in another region, in case one of them cannot read. */
    private ProbeClient client(int number) {
        return clients.get((rounds + number) % clients.size());
    }

    private void mark(ProbeClient client, String marker) {
        running++;
        client.send(Kind.WRITE, marker, false, (answer, node) -> {
            if (answer.done()) {
                marked = true;
                unseenMarkers.add(marker);
                undecided.add(marker);
            }
            requestEnded();
        });
    }

    /** A reader that gets an error rests until the next round, and leaves the keys to the others. */
    private void readNext(ProbeClient client) {
        if (leftInRound == 0) {
            return;
        }
        leftInRound--;
        running++;
        String key = undecided.remove();
        long begun = now();
        client.send(Kind.READ_BACK, key, false, (answer, node) -> {
            if (answer.ofTheKey()) {
                decide(key, answer.done() && answer.body().equals(key)).ifPresent(result -> {
                    keys.verified(key, result != Result.MISSING);
                    sink.accept(new Probe(begun, site.cluster(), site.trial().get(), client.region(), Kind.READ_BACK,
                            key, false, result, now(), node));
                });
                readNext(client);
            } else {
                undecided.add(key);
            }
            requestEnded();
        });
    }

    private Optional<Result> decide(String key, boolean present) {
        if (present || converged || !misses.containsKey(key)) {
            lastProgress = now();
        }
        if (present) {
            boolean late = misses.remove(key) != null;
            lagged |= late;
            return unseenMarkers.remove(key) ? Optional.empty() : Optional.of(late ? Result.LAGGED : Result.OK);
        }
        if (!readsAll && keys.found().contains(key)) {
            // Old data is gone. Reading all of it now ties the loss to this trial's fault.
            readsAll = true;
            include(keys.found());
        }
        if (misses.merge(key, converged ? 1 : 0, Integer::sum) >= (lagged ? MISSES_AFTER_LAG : MISSES)) {
            return Optional.of(Result.MISSING);
        }
        undecided.add(key);
        return Optional.empty();
    }

    private void requestEnded() {
        if (--running > 0) {
            return;
        }
        if (undecided.size() == unseenMarkers.size() || now() - lastProgress > patience) {
            done.complete(null);
        } else {
            clients.get(0).schedule(PAUSE, this::round);
        }
    }
}
