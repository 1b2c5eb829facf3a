package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.results.record.Reason;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What the system of one cluster has beside its nodes: it runs before them, and until a fault ends it. */
final class Companions {
    private static final long READY_WITHIN = 120_000_000_000L;
    /** Each check starts a process in a container, which loads the host. */
    private static final long HEALTH_POLL_MILLIS = 2000;

    private final String cluster;
    private final Layout layout;
    private final NodeRuntime runtime;
    private final Deployment deployment;
    private final Journal journal;
    private final StartTurns turns;
    private final Map<Integer, Process> running = new ConcurrentHashMap<>();
    private final Set<Integer> lost = ConcurrentHashMap.newKeySet();
    private volatile boolean closing;

    Companions(String cluster, Layout layout, NodeRuntime runtime, Deployment deployment, Journal journal,
            StartTurns turns) {
        this.cluster = cluster;
        this.layout = layout;
        this.runtime = runtime;
        this.deployment = deployment;
        this.journal = journal;
        this.turns = turns;
    }

    /** One life of a process. */
    private final class Process {
        private final int number;
        private final NodeProcess body;
        private final CountDownLatch ready = new CountDownLatch(1);
        private volatile boolean killed;
        private volatile boolean paused;
        /** Whether the cluster is unhealthy until this start is ready. */
        private volatile boolean awaited;

        Process(int number) {
            this.number = number;
            body = runtime.start(number, deployment.launch(number));
            Thread reader = new Thread(this::read, "longhaul-beside-" + cluster + "-" + number);
            reader.setDaemon(true);
            reader.start();
        }

        private void read() {
            Consumer<String> kept = deployment.log(number);
            try {
                body.lines(line -> {
                    kept.accept(line);
                    if (deployment.isReady(number, line)) {
                        ready.countDown();
                    }
                });
            } catch (InterruptedException nobodyDoes) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException unread) {
                fail(() -> Reason.own("cannot be monitored: ").quoting(unread.getMessage()));
            }
            fail(() -> Reason.own("exited unexpectedly").quoting(output(number)));
        }

        private void fail(Supplier<Reason> how) {
            if (!killed && !closing) {
                journal.fail(new ClusterFailure(Reason.own(name(number) + " ").then(how.get())));
            }
        }

        private void kill() {
            killed = true;
            body.kill();
        }
    }

    private String output(int number) {
        return deployment.explain(number).orElseGet(() -> ". Last output: " + deployment.shown(runtime.logs(number)));
    }

    private String name(int number) {
        return layout.companion(number).kind() + " (process " + number + ") of cluster " + cluster;
    }

    /**
     * Starts all of them, one kind after the other.
     *
     * @throws ClusterFailure if one ends, or does not say in time that it can be used
     */
    void start() {
        long deadline = System.nanoTime() + READY_WITHIN;
        for (String kind : layout.companions().stream().map(Companion::kind).distinct().toList()) {
            List<Integer> these = IntStream.range(layout.world().nodes().size(), layout.size())
                    .filter(number -> layout.companion(number).kind().equals(kind)).boxed().toList();
            these.parallelStream().forEach(this::begin);
            for (int number : these) {
                await(running.get(number), deadline);
            }
        }
    }

    private void begin(int number) {
        turns.take(cluster);
        running.put(number, new Process(number));
    }

    private void await(Process process, long deadline) {
        while (!ClusterFailure.whileDoing("starting cluster " + cluster,
                () -> process.ready.await(100, TimeUnit.MILLISECONDS))) {
            journal.check();
            if (System.nanoTime() > deadline) {
                throw new ClusterFailure(Reason
                        .own(name(process.number) + " did not log a line that matches its 'ready' pattern"
                                + " within " + READY_WITHIN / 1_000_000_000 + " s")
                        .quoting(output(process.number)));
            }
        }
    }

    /** Fails unless the processes of a new cluster pass their health checks in time. */
    void requireHealthy() {
        awaitHealthy(READY_WITHIN).ifPresent(failure -> {
            throw new ClusterFailure(
                    failure.then(Reason.own(" within " + READY_WITHIN / 1_000_000_000 + " s of the setup")));
        });
    }

    /** Repeats the health checks for up to {@code nanos}, and returns the last failure unless they have passed. */
    Optional<Reason> awaitHealthy(long nanos) {
        long start = System.nanoTime();
        return ClusterFailure.whileDoing("checking the health of cluster " + cluster, () -> {
            Optional<Reason> failure = unhealthy();
            while (failure.isPresent() && System.nanoTime() - start < nanos) {
                Thread.sleep(HEALTH_POLL_MILLIS);
                journal.check();
                failure = unhealthy();
            }
            if (failure.isPresent() && nanos > 0) {
                deployment.requireOwnParts();
            }
            return failure;
        });
    }

    private Optional<Reason> unhealthy() throws InterruptedException {
        Optional<String> starting = running.values().stream().filter(one -> one.awaited && one.ready.getCount() > 0)
                .map(one -> layout.instances().get(one.number).name() + " did not become ready").sorted().findFirst();
        return starting.isPresent() ? starting.map(Reason::own) : deployment.unhealthy();
    }

    boolean isRunning(int number) {
        return running.containsKey(number);
    }

    boolean isPaused(int number) {
        return isRunning(number) && running.get(number).paused;
    }

    /** Pauses a running process, and returns whether it is paused now. */
    boolean pause(int number) {
        Process process = running.get(number);
        process.paused = process.paused || process.body.pause();
        return process.paused;
    }

    void resume(int number) {
        if (isPaused(number)) {
            running.get(number).body.resume();
            running.get(number).paused = false;
        }
    }

    /** Kills those of these that run, all at once. */
    List<NodeProcess.Death> lose(Collection<Integer> numbers) {
        List<Process> killed = numbers.stream().map(running::remove).filter(Objects::nonNull).toList();
        killed.forEach(Process::kill);
        killed.forEach(process -> lost.add(process.number));
        return killed.stream().map(process -> ClusterFailure
                .whileDoing("waiting for " + name(process.number) + " to exit", process.body::awaitDeath)).toList();
    }

    /** Like {@link #comeBack}, for processes that no restarting node waits for. */
    void restart(Collection<Integer> numbers) {
        List<Integer> down = numbers.stream().filter(lost::contains).toList();
        comeBack(down);
        down.forEach(number -> running.get(number).awaited = true);
    }

    /** Starts those of these that were lost again; the nodes that come back with them wait for them themselves. */
    void comeBack(Collection<Integer> numbers) {
        numbers.stream().filter(lost::remove).forEach(this::begin);
    }

    /** From now on their end is nothing to tell. */
    void closing() {
        closing = true;
    }
}
