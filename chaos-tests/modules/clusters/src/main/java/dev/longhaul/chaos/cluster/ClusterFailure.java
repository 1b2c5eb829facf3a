package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.EngineException;
import java.util.function.Supplier;

/** The harness failed, or a node ended by itself: nothing that was measured since can be relied on. The message says what and where. */
public sealed class ClusterFailure extends RuntimeException permits LateLinks {
    private static final long serialVersionUID = 1L;

    public ClusterFailure(String message) {
        super(message);
    }

    public ClusterFailure(String message, Throwable cause) {
        super(message, cause);
    }

    /** Has the container engine do something: where it fails, the harness does. */
    public static <T> T ofEngine(Supplier<T> call) {
        try {
            return call.get();
        } catch (EngineException failed) {
            throw new ClusterFailure(failed.getMessage(), failed);
        }
    }

    /** The same, without a result. */
    public static void ofEngine(Runnable call) {
        ofEngine(() -> {
            call.run();
            return null;
        });
    }

    /** A call that can be interrupted. */
    public interface Blocking<T> {
        T call() throws InterruptedException;
    }

    /** Makes the call. An interrupt stays set, and fails with "interrupted while " and the activity. */
    public static <T> T whileDoing(String activity, Blocking<T> call) {
        try {
            return call.call();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while " + activity, interrupted);
        }
    }
}
