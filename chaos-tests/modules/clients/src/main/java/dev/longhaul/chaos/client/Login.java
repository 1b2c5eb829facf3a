package dev.longhaul.chaos.client;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** How the clients of one cluster log in. A login passes its failure to {@code done} on any thread, or "" if none. */
public interface Login {
    /** Returns whether a response with this HTTP status may mean that the session has ended. */
    boolean endsSession(int status);

    /** Logs in, so that all later requests use the new token. */
    void renew(Consumer<String> done);

    /** Returns whether login probes are allowed, leave the clients' session intact, and have not been refused. */
    boolean canProbe();

    /** Returns the failure with which the system has refused the credential, which ends the login probes for good. */
    Optional<String> refusal();

    /**
     * Logs in within {@code timeout} nanoseconds, and discards the token.
     *
     * @param nearest the nodes that the client prefers
     */
    void probe(List<Integer> nearest, long timeout, Consumer<String> done);
}
