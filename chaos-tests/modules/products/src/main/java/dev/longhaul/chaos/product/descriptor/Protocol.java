package dev.longhaul.chaos.product.descriptor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * In which nodes are asked: how a descriptor spells requests, and what carries them. A further protocol is a package beside {@code http} and
 * {@code sql}, and a line in {@code META-INF/services}.
 *
 * <p>Descriptors read every answer as a status and a body that may be JSON; a protocol without these says how its own answers become them, as SQL does
 * in {@code docs/reference/descriptor.md}. Values that it has to quote are a spelling of {@link Template}.
 */
public interface Protocol {
    /** Runs in a client container, behind the links of its region. */
    String IN_REGION = "RUN";
    /** Runs inside the node's own container. */
    String IN_SERVICE = "EXEC";

    /** For people. */
    String name();

    /** With one of these words a request begins in descriptors, and with none of another protocol. */
    List<String> methods();

    /** A request, for people. */
    String example();

    /** Whether a request can have this after its method. */
    default boolean takes(String asked) {
        return true;
    }

    /** What descriptors have to say under {@code clients}; empty if host and port are all that it needs. */
    default Optional<Needed> needed() {
        return Optional.empty();
    }

    /**
     * A key of {@code clients}. What one text can say has its place in {@code connect}; a key that there is not yet is read by {@link SystemReader}.
     *
     * @param example what may stand there
     */
    record Needed(String key, String example) {}

    /** What this machine lacks to ask a system, and what helps; empty if nothing. */
    default Optional<String> missing(SystemDescriptor system) {
        return Optional.empty();
    }

    /** Whether the libraries of a system have to be fetched before it can be asked in this protocol. */
    default boolean needsLibraries(SystemDescriptor system) {
        return false;
    }

    /**
     * The body of each request, where descriptors have no say in it: not in the headers either.
     *
     * @param names what texts of that request can name
     */
    default Optional<String> body(Collection<String> names) {
        return Optional.empty();
    }

    /** What answers to operations mean of which the descriptor does not say it; empty: it has to. */
    default List<Meaning> answers() {
        return List.of();
    }

    /** Whether each request starts a process, so that clients should send fewer. */
    default boolean startsProcesses() {
        return false;
    }

    /** Whether addresses of an installation can begin with {@code https://}. */
    default boolean overTls() {
        return false;
    }

    /**
     * Returns whether a node on this machine has no TLS, and serves this protocol unencrypted. Sends no secret.
     *
     * @throws IOException if the node accepts no connection
     */
    default boolean isServedWithoutTls(SSLContext trust, InetSocketAddress node) throws IOException {
        return true;
    }

    /** Whether a new connection starts a process, in the client or in the server. */
    default boolean connectsSlowly() {
        return startsProcesses();
    }
}
