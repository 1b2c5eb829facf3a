package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.cluster.FilledCluster;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TransferRecord;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** Loads a cluster with its fill, and reads the fill back. Both happen while the links have no latency. */
public final class Fill {

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
    /** A write is repeated for so long, which covers an election. */
    private static final long WRITE_PATIENCE = 120 * Trials.SECOND;
    private static final long MAX_READING = 60 * Trials.SECOND;
    /** Bounds the harness's memory, and the burst that reaches the packet router. */
    private static final long BYTES_IN_FLIGHT = 2_000_000;
    private static final int THREADS = 16;
    private static final int BATCH_THREADS = 4;
    /** The writes that a node misses go to so many keys, so that they hardly add to the fill. */
    private static final int SPARE_KEYS = 256;
    /** TCP needs a few round trips to learn the links' latency again. */
    private static final long SETTLE = 2 * Trials.SECOND;

    private final Cluster cluster;
    private final FilledCluster filled;
    private final FillRecord fill;
    private final DataStore store;
    private final FillValues values;

    public Fill(Cluster cluster, FilledCluster filled) {
        this.cluster = cluster;
        this.filled = filled;
        fill = filled.fill();
        store = filled.store();
        values = new FillValues(filled.seed(), fill.valueBytes());
    }

    /** Returns the number of keys and other objects of a fill. */
    public static long objects(FillRecord fill) {
        return fill.keys() + fill.extras().values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the nanoseconds that loading takes on two cores; a guess to plan by. */
    static long estimate(FillRecord fill) {
        return SETTLE + fill.bytes() * 100 + fill.keys() * 500_000 + (objects(fill) - fill.keys()) * 20_000_000;
    }

    /**
     * Creates all keys and other objects.
     *
     * @param progress is told how many objects each request has added
     * @throws ClusterFailure if the system does not take them
     */
    public void load(LongConsumer progress) {
        cluster.await(cluster.now() + WRITE_PATIENCE, Service.of(cluster)::isSeen);
        int batch = store.batchSize(fill.valueBytes());
        int threads = Math.min(batch > 1 ? BATCH_THREADS : THREADS, threads((long) batch * fill.valueBytes()));
        write((fill.keys() + batch - 1) / batch, threads, number -> {
            Map<String, String> entries = new LinkedHashMap<>();
            LongStream.range(number * batch, Math.min(fill.keys(), (number + 1) * batch))
                    .forEach(index -> entries.put(values.key(index), values.value(index)));
            store.put(leader(), entries, WRITE_TIMEOUT);
            progress.accept(entries.size());
        }).ifPresent(why -> fail("keys", why));
        fill.extras().forEach((extra, count) -> write(count, BATCH_THREADS, index -> {
            store.create(leader(), extra, index, WRITE_TIMEOUT);
            progress.accept(1);
        }).ifPresent(why -> fail(extra, why)));
        settle();
    }

    private void fail(String objects, String why) {
        throw new ClusterFailure(Reason
                .own("cannot load the " + objects + " of -Dfill=" + fill.label() + " into " + fill.system()
                        + ": ")
                .quoting(why + ". Use a smaller fill or smaller values, or raise the system's limits."));
    }

    /** Makes so many writes, each a log entry of its own. Returns the failure, if there was one. */
    Optional<String> writeEntries(int count) {
        Optional<String> failure = write(count, THREADS, number -> store.put(leader(),
                Map.of("spare-" + number % SPARE_KEYS, Long.toString(number)), WRITE_TIMEOUT));
        settle();
        return failure;
    }

    private void settle() {
        cluster.advanceTo(cluster.now() + SETTLE);
    }

    private Optional<String> write(long count, int threads, BulkRequests.Request request) {
        return send(count, threads, WRITE_PATIENCE, request);
    }

    private Optional<String> send(long count, int threads, long patience, BulkRequests.Request request) {
        return filled.withoutLatency(() -> {
            try {
                BulkRequests.send(cluster, count, threads, patience, request);
                return Optional.empty();
            } catch (IOException failed) {
                return Optional.of(BulkRequests.cause(failed));
            }
        });
    }

    private static int threads(long requestBytes) {
        return (int) Math.max(2, Math.min(THREADS, BYTES_IN_FLIGHT / requestBytes));
    }

    /** A leaderless system takes requests at any node. */
    private int leader() {
        return Math.max(0, cluster.view().leader());
    }

    /** Reads the keys for at most a minute: from a node's own copy if the system can do that, or else at the leader. */
    TransferRecord.Keys check(int node) {
        long deadline = cluster.now() + MAX_READING;
        long stride = stride(fill.keys());
        AtomicLong next = new AtomicLong();
        LongAdder checked = new LongAdder();
        LongAdder found = new LongAdder();
        LongAdder missing = new LongAdder();
        LongAdder wrong = new LongAdder();
        int threads = Math.min(2 * BATCH_THREADS, threads(fill.valueBytes()));
        send(threads, threads, 0, thread -> {
            for (long n = next.getAndIncrement(); n < fill.keys() && cluster.now() < deadline; n = next
                    .getAndIncrement()) {
                long index = n * stride % fill.keys();
                checked.increment();
                try {
                    store.get(store.readsOwnCopy() ? node : leader(), values.key(index), READ_TIMEOUT)
                            .map(value -> value.equals(values.value(index)) ? found : wrong).orElse(missing)
                            .increment();
                } catch (IOException unread) {
                    // No response is no evidence of a loss. The record counts the key as unread.
                }
            }
        });
        return new TransferRecord.Keys(fill.keys(), checked.sum(), found.sum(), missing.sum(), wrong.sum(),
                store.readsOwnCopy());
    }

    /** Returns a step that visits each key once, and spreads the first keys evenly in case the time runs out. */
    static long stride(long keys) {
        long stride = (long) (keys * 0.618) + 1;
        while (!BigInteger.valueOf(stride).gcd(BigInteger.valueOf(keys)).equals(BigInteger.ONE)) {
            stride++;
        }
        return stride;
    }
}
