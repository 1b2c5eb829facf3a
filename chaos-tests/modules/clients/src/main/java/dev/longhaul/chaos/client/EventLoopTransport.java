package dev.longhaul.chaos.client;

import io.netty.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** The clock and timers of a transport in real time, whose client runs on a Netty event loop. */
public abstract class EventLoopTransport implements Transport {
    private final Wires wires;

    protected EventLoopTransport(Wires wires) {
        this.wires = wires;
    }

    @Override
    public final long now() {
        return wires.now().getAsLong();
    }

    @Override
    public final Handle schedule(long delay, Runnable action) {
        Future<?> scheduled = wires.loop().schedule(action, delay, TimeUnit.NANOSECONDS);
        return () -> scheduled.cancel(false);
    }

    /** Hands an action from another thread to the client's thread. Returns false if the clients have stopped. */
    protected final boolean onLoop(Runnable action) {
        try {
            wires.loop().execute(action);
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }
}
