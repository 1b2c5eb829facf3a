package dev.longhaul.chaos.client;

import dev.longhaul.results.record.Probe;

/** An exchange that knows why its request failed, in words that have no text of the response. */
public abstract class ExplainedExchange implements Transport.Exchange {
    public static final String TIMEOUT = Probe.TIMEOUT;
    public static final String NO_ENDPOINT = "no endpoint";
    /** A connection attempt that fails later than this has timed out. */
    private static final long REFUSAL = 900_000_000;

    private String explanation = "";

    @Override
    public final void explain(String reason) {
        explanation = reason;
    }

    /** Returns the transport's reason, if it gave one. */
    public final String explanationOr(String otherwise) {
        return explanation.isEmpty() ? otherwise : explanation;
    }

    public final String reason(Answer answer) {
        return explanationOr(answer.httpStatus() > 0 ? Integer.toString(answer.httpStatus()) : switch (answer.kind()) {
            case NOT_LEADER -> "not leader";
            case REFUSED, CONFLICT -> "rejected";
            case ABSENT -> Probe.NOT_FOUND;
            default -> "error";
        });
    }

    /** Returns the reason of a request that got no answer in {@code elapsed} of its {@code patience} nanoseconds. */
    public final String reason(boolean sent, long elapsed, long patience) {
        if (elapsed >= patience - patience / 100 || !sent && elapsed >= REFUSAL) {
            return explanationOr(TIMEOUT);
        }
        return explanationOr(sent ? "reset" : "refused");
    }
}
