package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.engine.ClockOffset;
import dev.longhaul.chaos.engine.NodeContainer;
import dev.longhaul.chaos.engine.PodHelper;
import dev.longhaul.chaos.engine.PodHelper.Reply;
import dev.longhaul.chaos.engine.PodHelper.Signal;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A node whose signals are sent and timestamped by the helper in its pod. Each signal reaches all of its processes. */
final class HelperKilledProcess implements NodeProcess {
    private static final long DEATH_WITHIN = 20_000_000_000L;
    private static final long POLL_MILLIS = 2;

    private final NodeContainer container;
    private final PodHelper helper;
    private CompletableFuture<Reply> kill;
    /** The pod's next life must not be mistaken for this one. */
    private volatile boolean ended;

    HelperKilledProcess(NodeContainer container, PodHelper helper) {
        this.container = container;
        this.helper = helper;
    }

    @Override
    public String name() {
        return container.name();
    }

    @Override
    public boolean alive() {
        if (!ended && !ClusterFailure.ofEngine(helper::nodeAlive)) {
            ended = true;
        }
        return !ended;
    }

    @Override
    public long pid() {
        return -1;
    }

    @Override
    public void lines(Consumer<String> told) throws InterruptedException {
        container.lines(told);
    }

    @Override
    public ClockOffset wallClock() {
        return ClusterFailure.ofEngine(helper::clock);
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
    public void kill() {
        kill = helper.send(Signal.KILL);
    }

    @Override
    public Death awaitDeath() throws InterruptedException {
        Reply sent = ClusterFailure.ofEngine(() -> PodHelper.await(kill));
        long begun = System.nanoTime();
        while (alive()) {
            if (System.nanoTime() - begun > DEATH_WITHIN) {
                throw new ClusterFailure(name() + " is still running 20 s after SIGKILL");
            }
            Thread.sleep(POLL_MILLIS);
        }
        long seen = System.nanoTime();
        ClockOffset clock = ClusterFailure.ofEngine(() -> sent.clock().narrowedBy(helper.clock()));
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
        return !ended && ClusterFailure.ofEngine(() -> PodHelper.await(helper.send(signal))).succeeded();
    }
}
