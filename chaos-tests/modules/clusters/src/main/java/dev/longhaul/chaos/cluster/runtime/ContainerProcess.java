package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.ClockOffset;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.NodeContainer;
import dev.longhaul.chaos.container.PodHelper;
import dev.longhaul.chaos.container.PodHelper.Reply;
import dev.longhaul.chaos.container.PodHelper.Signal;
import dev.longhaul.results.record.Reason;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One start of a node in a container. There are three ways to signal the node. From the most to the least precise, they
 * are {@link #viaHost}, {@link #viaHelper} and {@link #viaEngine}.
 */
public abstract class ContainerProcess implements NodeProcess {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

    final NodeContainer container;

    private ContainerProcess(NodeContainer container) {
        this.container = container;
    }

    /** Signals a process that is visible on this kernel. A kill takes effect at the time of the call. */
    public static ContainerProcess viaHost(NodeContainer container) {
        return new ViaHost(container);
    }

    /** Signals all of the node's processes through the helper in its pod, which also timestamps the kill. */
    static ContainerProcess viaHelper(NodeContainer container, PodHelper helper) {
        return new ViaHelper(container, helper);
    }

    /**
     * Signals the container through the engine, whose calls can take effect tens of milliseconds before they return.
     *
     * @param http a port of the node that a {@link DeathWatch} can poll to time a kill; without it, the engine's
     *        reports before and after the kill bound the time
     */
    public static ContainerProcess viaEngine(NodeContainer container, Optional<InetSocketAddress> http) {
        return new ViaEngine(container, http);
    }

    /** Describes how the node is killed, for the run's record. */
    abstract String killMethod(Engine engine);

    @Override
    public String name() {
        return container.name();
    }

    /** Unknown, because the node has another process id inside its container. */
    @Override
    public long pid() {
        return -1;
    }

    @Override
    public void lines(Consumer<String> listener) throws InterruptedException {
        container.lines(listener);
    }

    @Override
    public String end() {
        return "status " + ClusterFailure.ofEngine(container::exitCode);
    }

    @Override
    public boolean killsAtOnce() {
        return false;
    }

    @Override
    public boolean retire() {
        return container.retire();
    }

    @Override
    public boolean rests() {
        return container.rests();
    }

    @Override
    public void stop(Duration grace) throws InterruptedException {
        ClusterFailure.ofEngine(() -> container.stop(grace));
        awaitExit(this::alive, Duration.ofMillis(10));
    }

    /** Polls until the node has exited, and returns the time at which the exit was seen. */
    final long awaitExit(BooleanSupplier running, Duration interval) throws InterruptedException {
        long start = System.nanoTime();
        while (running.getAsBoolean()) {
            if (System.nanoTime() - start > EXIT_TIMEOUT.toNanos()) {
                throw new ClusterFailure(name() + " is still running " + EXIT_TIMEOUT.toSeconds() + " s after SIGKILL");
            }
            LockSupport.parkNanos(interval.toNanos());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return System.nanoTime();
    }

    private static final class ViaHost extends ContainerProcess {
        private static final Duration POLL = Duration.ofNanos(200_000);

        private final long pid;
        private final long startTime;
        private volatile long killed;

        ViaHost(NodeContainer container) {
            super(container);
            pid = container.hostPid().orElseThrow();
            startTime = Programs.startTime(pid);
        }

        @Override
        String killMethod(Engine engine) {
            return "kill(2)" + (container.supervisor().isPresent() ? ", leaving the container running" : "");
        }

        @Override
        public boolean alive() {
            return startTime >= 0 && Programs.startTime(pid) == startTime && Programs.state(pid) != 'Z';
        }

        @Override
        public boolean killsAtOnce() {
            return true;
        }

        @Override
        public void kill() {
            killed = System.nanoTime();
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        }

        @Override
        public Death awaitDeath() throws InterruptedException {
            return new Death(killed, killed, awaitExit(this::alive, POLL));
        }

        /** Also pauses the node's child processes, such as those that a database starts for its clients. */
        @Override
        public boolean pause() {
            boolean stopped = Programs.stop(pid);
            signalDescendants("STOP");
            return stopped;
        }

        @Override
        public void resume() {
            signalDescendants("CONT");
            Programs.signal("CONT", pid);
        }

        private void signalDescendants(String signal) {
            for (ProcessHandle child : ProcessHandle.of(pid).stream().flatMap(ProcessHandle::descendants).toList()) {
                try {
                    Programs.signal(signal, child.pid());
                } catch (ClusterFailure failed) {
                    // A child may exit before the signal reaches it.
                    if (Programs.state(child.pid()) != 0) {
                        throw failed;
                    }
                }
            }
        }
    }

    private static final class ViaHelper extends ContainerProcess {
        private static final Duration POLL = Duration.ofMillis(2);

        private final PodHelper helper;
        private CompletableFuture<Reply> kill;
        /** The helper also sees the node's next start, which must not be mistaken for this one. */
        private volatile boolean exited;

        ViaHelper(NodeContainer container, PodHelper helper) {
            super(container);
            this.helper = helper;
        }

        @Override
        String killMethod(Engine engine) {
            return "kill(2), sent and timestamped by a helper in the node's PID namespace";
        }

        @Override
        public boolean alive() {
            if (!exited && !ClusterFailure.ofEngine(helper::nodeAlive)) {
                exited = true;
            }
            return !exited;
        }

        @Override
        public ClockOffset wallClock() {
            return ClusterFailure.ofEngine(helper::clock);
        }

        @Override
        public void kill() {
            kill = helper.send(Signal.KILL);
        }

        @Override
        public Death awaitDeath() throws InterruptedException {
            Reply sent = ClusterFailure.ofEngine(() -> PodHelper.await(kill));
            long seen = awaitExit(this::alive, POLL);
            ClockOffset clock = sent.clock().narrowedBy(wallClock());
            return new Death(sent.wall() + clock.low(), sent.wall() + clock.high(), seen);
        }

        @Override
        public boolean pause() {
            return signal(Signal.STOP);
        }

        @Override
        public void resume() {
            signal(Signal.CONT);
        }

        private boolean signal(Signal signal) {
            return !exited && ClusterFailure.ofEngine(() -> PodHelper.await(helper.send(signal))).succeeded();
        }
    }

    private static final class ViaEngine extends ContainerProcess {
        private static final Duration POLL = Duration.ofMillis(5);
        /** Limits how often {@link #alive()} calls the engine. */
        private static final Duration STATE_MAX_AGE = Duration.ofMillis(50);
        private static final int SILENCE_MILLIS = 15_000;
        /** A node that has not responded after this time is killed without a {@link DeathWatch}. */
        private static final int RESPONSE_MILLIS = 2_000;

        private final Optional<InetSocketAddress> http;
        private Optional<DeathWatch> watch = Optional.empty();
        private CompletableFuture<Void> kill;
        private long inspected;
        private CompletableFuture<Long> signaled = new CompletableFuture<>();
        private long lastRunning = System.nanoTime();
        /** The engine reports a container as running for some time after its death. */
        private long beforeKill;
        private boolean running = true;
        private volatile boolean paused;

        ViaEngine(NodeContainer container, Optional<InetSocketAddress> http) {
            super(container);
            this.http = http;
        }

        @Override
        String killMethod(Engine engine) {
            if (http.isEmpty()) {
                return "by the container engine";
            }
            return "by the container engine, because " + (engine.onThisKernel()
                    ? "this user may not signal the node's processes"
                    : "the node's processes run on another kernel");
        }

        @Override
        public synchronized boolean alive() {
            return System.nanoTime() - inspected > STATE_MAX_AGE.toNanos() ? inspect() : running;
        }

        /** Asks the engine whether the container is running. */
        private synchronized boolean inspect() {
            inspected = System.nanoTime();
            running = running && ClusterFailure.ofEngine(container::running);
            lastRunning = running ? inspected : lastRunning;
            return running;
        }

        @Override
        public ClockOffset wallClock() {
            return ClusterFailure.ofEngine(container::clockByEngine);
        }

        @Override
        public void kill() {
            watch = http.filter(address -> !paused).map(address -> DeathWatch.start(address, SILENCE_MILLIS))
                    .filter(started -> started.awaitAnswer(RESPONSE_MILLIS));
            signaled = watch.isEmpty() ? container.nextSignal() : signaled;
            inspect();
            beforeKill = lastRunning;
            kill = container.killByEngine();
        }

        @Override
        public Death awaitDeath() throws InterruptedException {
            Optional<Death> seen = watch.isPresent() ? watch.get().await(EXIT_TIMEOUT.toMillis()) : Optional.empty();
            if (seen.isPresent()) {
                return seen.get();
            }
            try {
                long dead = awaitExit(this::inspect, POLL);
                return new Death(beforeKill, Math.min(dead, signaled.getNow(dead)), dead);
            } catch (ClusterFailure failed) {
                String refusal = kill.handle((done, error) -> error == null ? "" : ": " + error.getMessage())
                        .getNow("");
                throw new ClusterFailure(Reason.of(failed).quoting(refusal), failed);
            } finally {
                signaled.cancel(false);
            }
        }

        @Override
        public boolean pause() {
            ClusterFailure.ofEngine(container::pauseByEngine);
            paused = true;
            return true;
        }

        @Override
        public void resume() {
            ClusterFailure.ofEngine(container::resumeByEngine);
            paused = false;
        }
    }
}
