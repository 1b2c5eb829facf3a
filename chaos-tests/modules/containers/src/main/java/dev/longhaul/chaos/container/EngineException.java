package dev.longhaul.chaos.container;

import dev.longhaul.results.record.Reason;
import java.util.concurrent.Callable;

/** The engine cannot do what is needed; the message says what, and the cure where there is one. */
public final class EngineException extends RuntimeException implements Reason.Source {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    private boolean missingProgram;

    /** Pages show nothing of this message. See {@link Reason}. */
    public EngineException(String message) {
        this(Reason.quoted(message), null);
    }

    EngineException(String message, Throwable cause) {
        this(Reason.quoted(message), cause);
    }

    public EngineException(Reason reason) {
        this(reason, null);
    }

    EngineException(Reason reason, Throwable cause) {
        super(reason.text(), cause);
        this.reason = reason;
    }

    @Override
    public Reason reason() {
        return reason;
    }

    /** Returns the failure for a program that this host lacks, which is no mistake in the user's files. */
    public static EngineException missingProgram(String message) {
        EngineException missing = new EngineException(message);
        missing.missingProgram = true;
        return missing;
    }

    public boolean isMissingProgram() {
        return missingProgram;
    }

    /** Does something; whatever Testcontainers and its client throw becomes this kind, with the reason that lies deepest. */
    static <T> T translating(String what, Callable<T> work) {
        try {
            return work.call();
        } catch (EngineException known) {
            throw known;
        } catch (Exception failed) {
            Throwable root = failed;
            while (root.getCause() != null) {
                if (root.getCause() instanceof EngineException known) {
                    throw known;
                }
                root = root.getCause();
            }
            String why = root.getMessage() == null ? root.toString() : root.getMessage().strip();
            throw new EngineException(what + " failed: " + why, failed);
        }
    }
}
