package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A node that is an object in the harness's JVM: it has no process to be killed or paused, and its end is its own {@code close()}. */
public final class NodeInHarness implements NodeProcess {
    private static final long CLOSE_SECONDS = 10;

    private final AutoCloseable object;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile long lastAlive;
    private volatile long dead;
    private volatile String end = "close()";

    public NodeInHarness(AutoCloseable object) {
        this.object = object;
    }

    @Override
    public String name() {
        return "the object " + object.getClass().getName();
    }

    @Override
    public boolean alive() {
        return closed.getCount() > 0;
    }

    @Override
    public long pid() {
        return -1;
    }

    /** What it prints goes where all prints of the JVM go. */
    @Override
    public void lines(Consumer<String> told) throws InterruptedException {
        closed.await();
    }

    @Override
    public String end() {
        return end;
    }

    @Override
    public boolean killsAtOnce() {
        return false;
    }

    /** On a thread of its own, for it may wait for something that never comes. */
    @Override
    public void kill() {
        lastAlive = System.nanoTime();
        Thread closing = new Thread(this::close, "longhaul-close");
        closing.setDaemon(true);
        closing.start();
    }

    private void close() {
        try {
            object.close();
        } catch (Exception failed) {
            end = "close(), which threw " + failed;
        } finally {
            dead = System.nanoTime();
            closed.countDown();
        }
    }

    @Override
    public Death awaitDeath() throws InterruptedException {
        if (!closed.await(CLOSE_SECONDS, TimeUnit.SECONDS)) {
            throw new ClusterFailure("close() of " + name() + " has not returned after " + CLOSE_SECONDS + " s");
        }
        return new Death(lastAlive, dead, dead);
    }

    @Override
    public boolean pause() {
        return false;
    }

    @Override
    public void resume() {
        // it never stood still
    }
}
