package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.results.record.Reason;
import java.util.function.Supplier;

/** The harness failed, or a node ended by itself: nothing that was measured since can be relied on. The message says what and where. */
public sealed class ClusterFailure extends RuntimeException implements Reason.Source permits LateLinks {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Pages show nothing of this message. See {@link Reason}. */
    public ClusterFailure(String message) {
        this(Reason.quoted(message), null);
    }

    public ClusterFailure(String message, Throwable cause) {
        this(Reason.quoted(message), cause);
    }

    public ClusterFailure(Reason reason) {
        this(reason, null);
    }

    public ClusterFailure(Reason reason, Throwable cause) {
        super(reason.text(), cause);
        this.reason = reason;
    }

    @Override
    public Reason reason() {
        return reason;
    }

    /** Has the container engine do something: where it fails, the harness does. */
    public static <T> T ofEngine(Supplier<T> call) {
        try {
            return call.get();
        } catch (EngineException failed) {
            throw new ClusterFailure(failed.reason(), failed);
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
