package dev.longhaul.chaos.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.cluster.FilledCluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Runs the trials on simulated nodes, beside a store whose behavior each test sets. */
class TransferTrialTest {
    private static final Timeouts TIMEOUTS = new Timeouts(150_000_000, 300_000_000, 75_000_000);
    private static final World WORLD = World.load("three-az");
    private static final FillRecord FILL = new FillRecord("fake", "20x100B", 20, 100, Map.of(), "");

    private final Map<String, String> data = new ConcurrentHashMap<>();
    private Runnable afterLoading = () -> {};
    private boolean catchesUp = true;
    private int snapshots = 1;
    private Cluster cluster;
    private int receiver;

    @Test
    void aCatchUpWithASnapshotCountsAndKeepsTheCluster() {
        TrialResult result = run(TrialKind.CATCH_UP);

        assertThat(result.valid() && result.reusable()).as(result.reason()).isTrue();
        assertThat(result.transfer().orElseThrow().keys()).isEqualTo(new TransferRecord.Keys(20, 20, 20, 0, 0, true));
        assertThat(data.get("fill-7")).hasSize(100).matches("[\\w-]+").isNotEqualTo(data.get("fill-8"));
    }

    @Test
    void missingWrongAndUnreadKeysAreToldApart() {
        afterLoading = () -> {
            data.remove("fill-1");
            data.putAll(Map.of("fill-2", "other", "fill-3", "other", "fill-4", "silent"));
        };
        TrialResult result = run(TrialKind.CATCH_UP);

        assertThat(result.transfer().orElseThrow().keys()).isEqualTo(new TransferRecord.Keys(20, 20, 16, 1, 2, true));
        assertThat(result.reusable()).isFalse();
    }

    @Test
    void aCatchUpWithoutASnapshotIsInvalid() {
        snapshots = 0;
        TrialResult result = run(TrialKind.CATCH_UP);

        assertThat(result.valid()).isFalse();
        assertThat(result.reason()).contains("nothing shows that it received a snapshot");
    }

    @Test
    void aTransferThatNeverFinishesIsAResult() {
        catchesUp = false;
        TrialResult result = run(TrialKind.CATCH_UP);

        assertThat(result.valid()).as(result.reason()).isTrue();
        assertThat(result.outcome()).isEqualTo(Outcome.NOT_RECOVERED);
        assertThat(result.transfer().orElseThrow().finished()).isZero();
        assertThat(result.reusable()).isFalse();
    }

    @Test
    void aProcedureThatFailsDoesNotCountAgainstTheSystem() {
        TrialResult result = run(TrialKind.REPLACE);

        assertThat(result.valid() || result.reusable()).isFalse();
        assertThat(result.reason()).contains("could not be carried out: no such member");
        assertThat(result.transfer()).isEmpty();
    }

    @Test
    void theCheckVisitsEachKeyOnce() {
        for (long keys : new long[]{1, 2, 1000, 1024}) {
            long stride = Fill.stride(keys);
            assertThat(LongStream.range(0, keys).map(n -> n * stride % keys).distinct().count()).isEqualTo(keys);
        }
    }

    private TrialResult run(TrialKind kind) {
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster simulated = Cluster.open(backend, WORLD, new NodeOptions(TIMEOUTS, "all"), new Streams(1),
                        line -> {})) {
            FilledCluster filled = filled();
            cluster = fake(Cluster.class, (self, method, arguments) -> {
                if (arguments != null && arguments[0] instanceof Fault.Kill kill) {
                    receiver = simulated.apply(kill).nodes().get(0);
                    return simulated.apply(new Fault.Restart(receiver));
                }
                return method.getName().equals("filled") ? Optional.of(filled) : method.invoke(simulated, arguments);
            });
            new Fill(cluster, filled).load(added -> {});
            afterLoading.run();
            return new Trials(TIMEOUTS, WORLD, true).fault(kind, "t1").run(cluster, new Streams(2));
        }
    }

    private FilledCluster filled() {
        return fake(FilledCluster.class, (self, method, arguments) -> switch (method.getName()) {
            case "fill" -> FILL;
            case "seed", "bytesTo" -> 1L;
            case "store" -> store();
            case "withoutLatency" -> ((Supplier<?>) arguments[0]).get();
            case "machines" -> fake(DataStore.Machines.class, (machines, start, nodes) -> null);
            default -> null;
        });
    }

    private DataStore store() {
        return fake(DataStore.class, (self, method, arguments) -> switch (method.getName()) {
            case "batchSize", "writesBeyondLog" -> 3;
            case "readsOwnCopy" -> true;
            case "put" -> {
                ((Map<?, ?>) arguments[1]).forEach((key, value) -> data.put((String) key, (String) value));
                yield null;
            }
            case "get" -> {
                if ("silent".equals(data.get(arguments[1]))) {
                    throw new IOException("timed out");
                }
                yield Optional.ofNullable(data.get(arguments[1]));
            }
            case "applied" -> catchesUp || !arguments[0].equals(receiver) ? 9L : 1L;
            case "snapshotsInstalled" -> OptionalInt.of(snapshots);
            case "replace" -> throw new IOException("no such member");
            default -> null;
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, calls));
    }
}
