package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.container.ClockOffset;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One life of a node, and the thread that watches it. After a kill nothing is passed on that is stamped later, so that a node's {@code down} is its
 * last word.
 */
public final class Life implements Watch.Running, Watch.Told {
    private static final Duration DRAIN = Duration.ofMillis(100);
    private static final Duration END_WITHIN = Duration.ofSeconds(10);

    /** Who is told. Called on threads of the life's own. */
    interface Listener {
        /** It answered for the first time. */
        void answered(Life life, long at);

        /** The clock by which its events are stamped has been compared with the harness's. */
        void compared(long offset, long error);

        /** Something happened, at this moment by the harness's clock. */
        void event(Watch.Event event, long at);

        /** It ended without having been killed; that was seen at this moment. */
        void endedByItself(Life life, long at);

        /** It says something that cannot be. */
        void failed(ClusterFailure why);
    }

    private final NodeProcess body;
    private final Watch watch;
    private final Listener listener;
    private final CountDownLatch answered = new CountDownLatch(1);
    private final AtomicBoolean spoken = new AtomicBoolean();
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile boolean killing;
    /** Whether it is over though its process may go on. */
    private volatile boolean left;
    private volatile long lastWord = Long.MAX_VALUE;
    private boolean sealed;

    private Life(NodeProcess body, Watch watch, Listener listener) {
        this.body = body;
        this.watch = watch;
        this.listener = listener;
    }

    static Life begin(String name, NodeProcess body, Watch watch, Listener listener) {
        Life life = new Life(body, watch, listener);
        Thread reader = new Thread(life::run, "longhaul-events-" + name);
        reader.setDaemon(true);
        reader.start();
        return life;
    }

    public NodeProcess body() {
        return body;
    }

    @Override
    public boolean alive() {
        return !left && body.alive();
    }

    @Override
    public boolean ending() {
        return killing;
    }

    @Override
    public String name() {
        return body.name();
    }

    @Override
    public long pid() {
        return body.pid();
    }

    @Override
    public void lines(Consumer<String> line) throws InterruptedException {
        body.lines(line);
    }

    @Override
    public ClockOffset wallClock() {
        return body.wallClock();
    }

    /** Waits until it answers or has ended; whether it answers. */
    boolean awaitAnswer(long nanos) throws InterruptedException {
        return answered.await(nanos, TimeUnit.NANOSECONDS) && body.alive();
    }

    /** Sends SIGKILL, or has it sent. */
    void kill() {
        killing = true;
        if (body.killsAtOnce()) {
            lastWord = System.nanoTime();
        }
        body.kill();
    }

    /**
     * After {@link #kill()}: waits for the end of its process and for its last events.
     *
     * @throws ClusterFailure if it does not end
     */
    NodeProcess.Death awaitDeath() {
        NodeProcess.Death death = ClusterFailure.whileDoing("waiting for " + name() + " to exit", body::awaitDeath);
        awaitOver(DRAIN);
        seal();
        return death;
    }

    /**
     * Has it end by something other than a signal.
     *
     * @param how returns when the end is seen, or false if it does not come
     * @return empty if it lives
     * @throws ClusterFailure if its end was seen and yet it is there
     */
    Optional<NodeProcess.Death> end(BooleanSupplier how) {
        killing = true;
        long lastAlive = System.nanoTime();
        if (!how.getAsBoolean()) {
            return Optional.empty();
        }
        long dead = System.nanoTime();
        if (!awaitOver(END_WITHIN)) {
            throw new ClusterFailure(body.name() + " is still running " + END_WITHIN.toSeconds()
                    + " s after it closed its connection");
        }
        seal();
        return Optional.of(new NodeProcess.Death(lastAlive, dead, System.nanoTime()));
    }

    /** It is over for its cluster, whatever becomes of its process. */
    void leave() {
        killing = true;
        left = true;
        seal();
    }

    /** Waits for the end of its process and its last events; false if it does not come in time. */
    boolean awaitOver(Duration patience) {
        return ClusterFailure.whileDoing("waiting for " + name() + " to exit",
                () -> over.await(patience.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** From now on no event is passed on. */
    private synchronized void seal() {
        sealed = true;
    }

    @Override
    public void answered(long at) {
        if (spoken.compareAndSet(false, true)) {
            listener.answered(this, at);
            answered.countDown();
        }
    }

    @Override
    public void clock(long offset, long error) {
        listener.compared(offset, error);
    }

    @Override
    public synchronized void event(long at, Watch.Event event) {
        if (!sealed && at <= lastWord) {
            listener.event(event, at);
        }
    }

    /** Compares the clocks again, where they are not the same one. */
    void compareClocks() {
        watch.compareClocks(this);
    }

    private void run() {
        long end = 0;
        try {
            end = watch.follow(this, this);
        } catch (ClusterFailure e) {
            failed(e);
        } catch (InterruptedException nobodyDoes) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failed(new ClusterFailure("cannot monitor " + body.name() + ": " + e, e));
        } finally {
            over.countDown();
            answered.countDown();
        }
        if (!killing && ended()) {
            listener.endedByItself(this, end == 0 ? System.nanoTime() : end);
        }
    }

    /** False also where nobody can say: that has failed already. */
    private boolean ended() {
        try {
            return !body.alive();
        } catch (ClusterFailure unknown) {
            return false;
        }
    }

    /** One that is being killed may break off in the middle of anything. */
    private void failed(ClusterFailure why) {
        if (!killing) {
            listener.failed(why);
        }
    }
}
