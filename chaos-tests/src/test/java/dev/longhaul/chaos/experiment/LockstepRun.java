package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.experiment.CpuStarvation.Totals;
import dev.longhaul.chaos.experiment.Scheduler.Slot;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.RunWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs the real scheduler on several simulated clusters at once. Each has its own simulation, and all keep in step. */
final class LockstepRun {
    private static final long MS = 1_000_000;
    private static final long OPENING = 3000 * MS;
    /** Roughly what these calls take on real nodes. */
    private static final Map<String, Long> COSTS = Map.of("calibrate", 200 * MS, "heal", 900 * MS);
    /** Real milliseconds for the scheduler's thread to react, because it does not run in simulated time. */
    private static final long REACTION = 5;

    private final PriorityQueue<Long> sleepers = new PriorityQueue<>();
    private volatile long now;
    private int workers;
    private int clusters;

    Run run(RunConfig config, int concurrency, long deadline, Path directory)
            throws IOException, InterruptedException {
        Plan plan = Plan.of(config);
        try (Backend backend = Backend.open("simulated", ImageNames.DEFAULTS)) {
            RunHeader header = new Header(config, plan, backend, List.of(), "run", Instant.EPOCH).running();
            try (RunWriter writer = new RunWriter(directory, header)) {
                List<TrialQueue> queues = Scheduler.queues(plan, true);
                ClusterLimit limit = ClusterLimit.fixed(concurrency);
                TrialLog log = new TrialLog(writer, new Console(new PrintStream(OutputStream.nullOutputStream())),
                        config.suites(), new RunProgress(queues, limit, Long.MAX_VALUE, true));
                new Scheduler(queues, new TimeBudget(deadline, Long.MAX_VALUE), limit, () -> now, log)
                        .run(slot -> work(slot, own -> new ClusterWorker(own, new RunSystems(config, own), writer,
                                header, log, ago -> new Totals(0, 0, 0))));
                if (!log.failures().isEmpty()) {
                    throw new AssertionError(log.failures());
                }
            }
        }
        return RunReader.read(directory);
    }

    private void work(Slot slot, Function<Backend, ClusterWorker> worker) {
        int number = count(1);
        try (Backend backend = Backend.open("simulated", ImageNames.DEFAULTS)) {
            backend.goOn(now + OPENING, 100 * number);
            worker.apply(proxy(Backend.class, (proxy, method, arguments) -> {
                if (!method.getName().equals("cluster")) {
                    return method.invoke(backend, arguments);
                }
                int last = arguments.length - 1;
                sleepUntil(backend.now());
                return inStep(Cluster.open(backend, (World) arguments[0], (NodeOptions) arguments[last - 2],
                        (Streams) arguments[last - 1], (RunSink) arguments[last]));
            })).accept(slot);
        } finally {
            CompletableFuture.delayedExecutor(10 * REACTION, TimeUnit.MILLISECONDS).execute(() -> count(-1));
        }
    }

    private Cluster inStep(Cluster cluster) {
        return proxy(Cluster.class, (proxy, method, arguments) -> {
            Object result = method.invoke(cluster, arguments);
            if (COSTS.containsKey(method.getName())) {
                cluster.advanceTo(cluster.now() + COSTS.get(method.getName()));
                Thread.sleep(REACTION);
            }
            sleepUntil(cluster.now());
            return result;
        });
    }

    private synchronized int count(int change) {
        workers += change;
        notifyAll();
        return ++clusters;
    }

    private synchronized void sleepUntil(long time) throws InterruptedException {
        sleepers.add(time);
        while (now < time) {
            if (sleepers.size() == workers && sleepers.peek() > now) {
                now = sleepers.peek();
                notifyAll();
            } else {
                wait();
            }
        }
        sleepers.remove(time);
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, (proxy, method, with) -> {
            try {
                return handler.invoke(proxy, method, with);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        }));
    }
}
