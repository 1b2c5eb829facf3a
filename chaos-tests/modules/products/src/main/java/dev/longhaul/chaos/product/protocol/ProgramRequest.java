package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Something that a program is asked, until it is known what became of it. Used by several threads. */
final class ProgramRequest {
    private static final long MILLI = 1_000_000;

    /**
     * What became of it.
     *
     * @param answer empty if there is none, and will be none
     * @param sent whether the program may have got it
     */
    record Outcome(Optional<HttpAnswer> answer, boolean sent) {}

    private final HttpAsked asked;
    private final int node;
    private final long deadline;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private boolean sent;

    /**
     * @param node that is to be asked, -1 for none
     * @param patience nanoseconds from now on that are left for it
     */
    ProgramRequest(HttpAsked asked, int node, long patience) {
        this.asked = asked;
        this.node = node;
        deadline = System.nanoTime() + patience;
    }

    /** The line for the program, whose time begins when it gets it. */
    String line(long id) {
        String fields = asked.body().substring(1);
        return "{\"id\":" + id + ",\"do\":\"" + asked.path() + "\"" + (node < 0 ? "" : ",\"node\":" + node)
                + ",\"within\":"
                + Math.max(1, (deadline - System.nanoTime()) / MILLI) + (fields.equals("}") ? "" : ",") + fields + "\n";
    }

    CompletableFuture<Outcome> outcome() {
        return outcome;
    }

    /** Whether it is to be sent still; it counts as sent from now on. */
    synchronized boolean begin() {
        sent = !outcome.isDone();
        return sent;
    }

    synchronized boolean isSent() {
        return sent;
    }

    void answered(HttpAnswer answer) {
        outcome.complete(new Outcome(Optional.of(answer), true));
    }

    /** Nobody waits for an answer any more, or none can come. */
    synchronized void giveUp() {
        outcome.complete(new Outcome(Optional.empty(), sent));
    }
}
