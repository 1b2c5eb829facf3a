package dev.longhaul.chaos.junit;

import dev.longhaul.results.record.HistoryLine;
import dev.longhaul.results.record.Invocation;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.safety.history.Values;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Records what the test's own clients do, so that it is checked and stands in the report:
 *
 * <pre>{@code
 * Recorder.Write write = recorder.put("eu-west-1", "cart", "book");
 * client.put("cart", "book");
 * write.done();
 * }</pre>
 *
 * An operation whose end is never told, for example because the call threw, may have taken effect or may yet. Give each write a value of its own:
 * it tells what a read has found. For any number of threads; what comes after the test is left out.
 */
public final class Recorder {
    /** Where operations happen. */
    record Site(String cluster, List<String> regions, LongSupplier now, Supplier<String> trial, IntSupplier leader) {}

    /** A client that does one thing after the other. */
    private record Session(long thread, String region) {}

    private final Site site;
    private final Consumer<HistoryLine> history;
    private final Map<Session, Integer> idle = new HashMap<>();
    private int processes;
    private boolean closed;

    /** @param processes numbers below this one belong to other clients */
    Recorder(Site site, int processes, Consumer<HistoryLine> history) {
        this.site = site;
        this.processes = processes;
        this.history = history;
    }

    /**
     * A client is about to write a key.
     *
     * @param region in which it is, one of the world's client regions
     * @param value not empty
     */
    public Write put(String region, String key, String value) {
        demand(key, value);
        return new Write(begin(region, "put", key, value));
    }

    /** A client is about to delete a key. */
    public Write delete(String region, String key) {
        return new Write(begin(region, "delete", key, ""));
    }

    /** A client is about to read a key, and is to find what was acknowledged before. */
    public Read get(String region, String key) {
        return new Read(begin(region, "get", key, ""));
    }

    /**
     * A client is about to write a key if it holds what is expected. Not done for what it holds: {@link Write#refused}.
     *
     * @param expected null if the key must not be there
     * @param value not empty
     */
    public Write compareAndSet(String region, String key, String expected, String value) {
        demand(key, value);
        return new Write(begin(region, "cas", key, Values.text(Arrays.asList(expected, value))));
    }

    /**
     * A client is about to append an element to the list of a key. Its reads tell {@link Read#foundElements}.
     *
     * @param element without a comma
     */
    public Write append(String region, String key, String element) {
        demand(key, element);
        return new Write(begin(region, "append", key, ended(element)));
    }

    /** A client is about to add to the number of a key, which is 0 as long as the key is not there. */
    public Write add(String region, String key, long amount) {
        return new Write(begin(region, "add", key, Long.toString(amount)));
    }

    /** As histories have elements of a list. */
    private static String ended(String element) {
        if (element.contains(",")) {
            throw new IllegalArgumentException("the list element '" + element + "' contains a comma, which the history"
                    + " uses to separate elements. Use an element without a comma.");
        }
        return element + ",";
    }

    private static void demand(String key, String value) {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("the value for key '" + key + "' is empty, and the history cannot"
                    + " distinguish an empty value from a missing key. Write a non-empty value, or use delete().");
        }
    }

    private synchronized Call begin(String region, String op, String key, String value) {
        ClientRegions.demand(region, site.regions());
        Session session = new Session(Thread.currentThread().threadId(), region);
        Integer waiting = idle.remove(session);
        int process = waiting == null ? processes++ : waiting;
        Invocation begun = new Invocation(site.now().getAsLong(), site.cluster(), site.trial().get(), region, process,
                op, key, value, site.leader().getAsInt());
        if (!closed) {
            history.accept(begun);
        }
        return new Call(session, begun);
    }

    /** Nothing more is taken. */
    synchronized void close() {
        closed = true;
    }

    private final class Call {
        private final Session session;
        private final Invocation begun;
        private boolean ended;

        Call(Session session, Invocation begun) {
            this.session = session;
            this.begun = begun;
        }

        void end(Outcome outcome, String value) {
            synchronized (Recorder.this) {
                if (ended) {
                    throw new IllegalStateException("the result of this " + begun.op() + " of key '" + begun.key()
                            + "' is already recorded. Start a new operation for each request.");
                }
                ended = true;
                if (!closed) {
                    history.accept(new Operation(begun.t(), begun.cluster(), begun.trial(), begun.client(),
                            begun.process(), begun.op(), begun.key(), value, outcome, begun.t(),
                            site.now().getAsLong(), -1, 0, 0, begun.leader()));
                }
                idle.put(session, begun.process());
            }
        }
    }

    /** A write under way. */
    public static final class Write {
        private final Call call;

        private Write(Call call) {
            this.call = call;
        }

        /** It was acknowledged. */
        public void done() {
            call.end(Outcome.OK, call.begun.value());
        }

        /** It was certainly not done, and will not be. After a time-out or a broken connection nobody knows that: tell nothing then. */
        public void refused() {
            call.end(Outcome.REFUSED, call.begun.value());
        }
    }

    /** A read under way. */
    public static final class Read {
        private final Call call;

        private Read(Call call) {
            this.call = call;
        }

        /** @param value null if the key is not there */
        public void found(String value) {
            call.end(Outcome.OK, value == null ? "" : value);
        }

        /** @param elements of a list, in their order; none if the key is not there */
        public void foundElements(List<String> elements) {
            call.end(Outcome.OK, elements.stream().map(Recorder::ended).collect(Collectors.joining()));
        }
    }
}
