package dev.longhaul.chaos.tool.manual;

import java.util.List;
import java.util.Map;

/**
 * The response of {@code longhaul up} to a request.
 *
 * @param status the exit code of {@code longhaul fault}
 * @param text the result or the error, for the user
 * @param options for {@code exec}: the last options of {@code docker run}, and the image
 * @param environment for {@code exec}: the variables of {@code docker run}, which include secrets
 */
public record Reply(int status, String text, List<String> options, Map<String, String> environment) {
    public static final int DONE = 0;
    /** The request is invalid, or no cluster can take it. */
    public static final int INVALID = 2;
    /** A fault had no effect, or the cluster did not recover from it. */
    public static final int UNSUCCESSFUL = 3;
    public static final int HARNESS_FAILED = 4;

    static Reply of(int status, String text) {
        return new Reply(status, text, List.of(), Map.of());
    }

    /** Leaves the secrets out. */
    @Override
    public String toString() {
        return status + ": " + text;
    }
}
