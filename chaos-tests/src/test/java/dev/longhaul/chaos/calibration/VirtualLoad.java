package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.ClientGroup;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.workload.LoadReport;
import dev.longhaul.chaos.workload.Workload;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Longhaul's real clients on a {@link VirtualClock}. */
final class VirtualLoad implements Load {
    private final VirtualClock clock;
    private final ClientGroup clients;
    private boolean closed;

    VirtualLoad(VirtualClock clock, ClientGroup clients) {
        this.clock = clock;
        this.clients = clients;
        clients.start();
    }

    @Override
    public boolean acknowledgedSince(long time) {
        return clients.acknowledgedSince(time);
    }

    @Override
    public boolean everyClientAcknowledgedSince(long time) {
        return clients.everyClientAcknowledgedSince(time);
    }

    @Override
    public boolean everyClientAcknowledgedSince(long time, Set<String> without) {
        return clients.everyClientAcknowledgedSince(time, without);
    }

    @Override
    public boolean alongside(BiConsumer<Workload, IntFunction<Transport>> task) {
        if (!closed) {
            clients.alongside(task);
        }
        return !closed;
    }

    @Override
    public long unsent() {
        return clients.unsent();
    }

    @Override
    public LoadReport report() {
        return clients.report();
    }

    @Override
    public LoadReport stop() {
        if (!closed) {
            complete(clients::stop);
            complete(clients::readBack);
            close();
        }
        return report();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            clients.end();
        }
    }

    private void complete(Consumer<Runnable> step) {
        AtomicBoolean done = new AtomicBoolean();
        step.accept(() -> done.set(true));
        assertThat(clock.runUntil(clock.now() + 300 * Plant.SECOND, done::get)).as("the clients finish").isTrue();
    }
}
