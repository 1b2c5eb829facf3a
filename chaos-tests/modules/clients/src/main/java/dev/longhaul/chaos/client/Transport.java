package dev.longhaul.chaos.client;

import java.util.Map;
import java.util.function.IntConsumer;

/**
 * How one client reaches the nodes, and its clock: sockets when real, actors on an event heap when simulated. All of it happens on the client's
 * own thread.
 */
public interface Transport {
    /** Nanoseconds since the run's origin. */
    long now();

    /** Runs the action in {@code delay} nanoseconds; as soon as possible, but not within this call, if that is 0 or less. */
    Handle schedule(long delay, Runnable action);

    /** Whether a further request to the node has to wait its turn. */
    boolean full(int node);

    /**
     * Asks the node. The handle's {@code cancel} gives the request up and closes its connection; the exchange is then told that it failed.
     *
     * @param patience nanoseconds from now until an answer is taken for lost and the request given up
     * @param exchange told once what became of it, perhaps before this returns
     */
    Handle send(int node, Call call, long patience, Exchange exchange);

    /**
     * Like {@link #send}, on a connection that serves only this request. The default suits transports that have no
     * control over their connections.
     */
    default Handle sendOnNewConnection(int node, Call call, long patience, Exchange exchange) {
        return send(node, call, patience, exchange);
    }

    /** Returns whether {@link #sendOnNewConnection} differs from {@link #send}. */
    default boolean controlsConnections() {
        return false;
    }

    /** Returns whether every request opens a connection, as a command does. */
    default boolean connectsEachTime() {
        return false;
    }

    /** Closes the unused connections to a node, if the transport controls its connections. */
    default void closeIdle(int node) {
    }

    /** From now on, this transport omits what keeps a node from forwarding requests to the leader. */
    default void allowForwarding() {
    }

    /** Raises the connection limit for a high rate, and closes connections older than {@code lifetime} nanoseconds. */
    default void prepareForLoad(long lifetime) {
    }

    /** Sends a request whose response never ends. The exchange gets each line as an answer, and fails at the close. */
    default void stream(int node, Call call, Exchange exchange) {
        throw new UnsupportedOperationException("only HTTP can stream");
    }

    /** Gives up what is under way and closes all connections. */
    void end();

    /** Something begun that can be called off. */
    interface Handle {
        /** Calls it off; does nothing when it is over. */
        void cancel();
    }

    /** What becomes of a request. */
    interface Exchange {
        /** Answered in full. */
        void answered(Answer answer);

        /** Not answered: the connection broke, patience ended, or it was given up. {@code sent}: the node may have got it. */
        void failed(boolean sent);

        /** Says why the request is about to fail, such as "409 from write[3]". It has no text of the response. */
        default void explain(String reason) {
        }
    }

    /** What is asked of a node. */
    sealed interface Call {
        /** What the node knows: no operation on the data. */
        record Status() implements Call {}

        /**
         * A named operation. The body of its answer has the values that it keeps, or says why it failed.
         *
         * @param values its variables, which may be secrets
         */
        record Named(String operation, Map<String, String> values) implements Call {

            /** Separates the kept values in an answer. */
            public static final String SEPARATOR = "\0";
            /** The application's {@code login}. No operation of a file can have this name. */
            public static final Named LOGIN = new Named("Login", Map.of());

            @Override
            public String toString() {
                return operation;
            }
        }

        /** The next request of an operation that has several. Only the dialect that made it can read it. */
        non-sealed interface Step extends Call {}

        /** Changes a key, or asks to. */
        sealed interface Write extends Call {
            /** What is changed. */
            String key();

            /** Nanoseconds until the client gives the operation up; the node need not work on it longer. */
            long remaining();
        }

        /** Writes a key. */
        record Put(String key, String value, long remaining) implements Write {}

        /** Writes a key if it has this version, 0 if it is not there; else its answer is a {@link Answer.Kind#CONFLICT} with the version that it has. */
        record PutIf(String key, long version, String value, long remaining) implements Write {}

        /** Adds to the end of what the key holds. */
        record Append(String key, String value, long remaining) implements Write {}

        /** Adds a whole number to that which the key holds; if it holds another text, the answer is a {@link Answer.Kind#CONFLICT}. */
        record Add(String key, String number, long remaining) implements Write {}

        /** Removes a key; if there is none, the answer is {@link Answer.Kind#ABSENT}. */
        record Delete(String key, long remaining) implements Write {}

        /**
         * Reads a key.
         *
         * @param stale the node's own state, without the log
         * @param remaining nanoseconds until the client gives the operation up; the node need not work on it longer
         */
        record Get(String key, boolean stale, long remaining) implements Call {}
    }

    /** Makes the transport of each client. */
    interface Maker {
        /**
         * The transport of the client of this number.
         *
         * @param idleLost told of a node that closed a connection on which nothing was asked: it may be gone
         */
        Transport of(int client, IntConsumer idleLost);
    }
}
