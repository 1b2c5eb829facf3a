package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.NodeContainer;
import dev.longhaul.chaos.container.compose.ComposeService;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A Compose service from its start until it is killed or exits for good. It applies the service's restart policy to a
 * crash, because many files rely on that while their services start. Unlike the engine, it never undoes a kill.
 */
final class ComposeProcess implements NodeProcess {
    private static final Duration POLL = Duration.ofMillis(100);
    /** Docker doubles its delay from the same first value. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(5);
    private static final int MAX_DOUBLINGS = 6;

    private final ComposeService service;
    private final Supplier<Optional<NodeContainer>> firstStart;
    private final UnaryOperator<NodeContainer> restarter;
    private final Function<NodeContainer, NodeProcess> signals;
    private final Consumer<String> crashed;
    private volatile Optional<NodeContainer> container = Optional.empty();
    private volatile Optional<NodeProcess> current = Optional.empty();
    private volatile boolean killed;
    private volatile boolean exited;

    /** @param firstStart returns the container once Compose has started it */
    ComposeProcess(ComposeService service, Supplier<Optional<NodeContainer>> firstStart,
            UnaryOperator<NodeContainer> restarter, Function<NodeContainer, NodeProcess> signals,
            Consumer<String> crashed) {
        this.service = service;
        this.firstStart = firstStart;
        this.restarter = restarter;
        this.signals = signals;
        this.crashed = crashed;
    }

    /** The service's container; empty until Compose has started it. */
    Optional<NodeContainer> container() {
        return container;
    }

    /** Starts a container that has exited, unless this process has been killed. */
    synchronized void restart(NodeContainer last) {
        if (!killed) {
            adopt(restarter.apply(last));
        }
    }

    /** Unlike {@link #alive()}, this never waits for the engine. */
    boolean isEnding() {
        return killed || exited;
    }

    private void adopt(NodeContainer started) {
        current = Optional.of(signals.apply(started));
        container = Optional.of(started);
    }

    @Override
    public void lines(Consumer<String> listener) throws InterruptedException {
        try {
            while (current.isEmpty() && !killed) {
                Thread.sleep(POLL.toMillis());
                synchronized (this) {
                    firstStart.get().filter(started -> !killed).ifPresent(this::adopt);
                }
            }
            for (int restarts = 0; !killed; restarts++) {
                current.orElseThrow().lines(listener);
                if (killed || !service.restartsAfter(ClusterFailure.ofEngine(container.orElseThrow()::exitCode),
                        restarts)) {
                    return;
                }
                crashed.accept(end());
                Thread.sleep(Math.min(LONGEST_DELAY.toMillis(), POLL.toMillis() << Math.min(restarts, MAX_DOUBLINGS)));
                restart(container.orElseThrow());
            }
        } finally {
            exited = true;
        }
    }

    @Override
    public String name() {
        return service.name();
    }

    @Override
    public boolean alive() {
        return killed ? current.filter(NodeProcess::alive).isPresent() : !exited;
    }

    @Override
    public long pid() {
        return -1;
    }

    @Override
    public String end() {
        return current.map(NodeProcess::end).orElse("no status, because it never started");
    }

    @Override
    public boolean killsAtOnce() {
        return false;
    }

    @Override
    public synchronized void kill() {
        killed = true;
        current.ifPresent(NodeProcess::kill);
    }

    @Override
    public void stop(Duration grace) throws InterruptedException {
        synchronized (this) {
            killed = true;
        }
        if (current.isPresent()) {
            current.get().stop(grace);
        }
    }

    @Override
    public Death awaitDeath() throws InterruptedException {
        long now = System.nanoTime();
        return current.isPresent() ? current.get().awaitDeath() : new Death(now, now, now);
    }

    @Override
    public boolean pause() {
        return current.filter(NodeProcess::pause).isPresent();
    }

    @Override
    public void resume() {
        current.ifPresent(NodeProcess::resume);
    }
}
