package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import java.util.Optional;

/**
 * A period in which one kind of request failed in one region, or got no response.
 *
 * @param kind {@code READ} unless only old secrets were affected, and {@code WRITE} for the creation of keys
 * @param span from when the first affected probe was due until service resumed, or until the probes stopped
 * @param since when the measured wait began
 * @param length the longest wait, or the whole span of a partial outage
 * @param failed the probes of the span that failed, and the updates and deletes that failed along with them
 * @param partial the share of probes that failed or hung, unless all did
 * @param reason the commonest among the failed probes; empty if the run did not record any
 */
public record Outage(String client, Probe.Kind kind, Span span, long since, Wait length, long failed,
        Optional<Proportion> partial, Cause cause, String reason) {
    public boolean writes() {
        return kind.changesData();
    }

    /** Returns whether this counts as write downtime, or else as read downtime. A login outage is neither. */
    public boolean stops(boolean writes) {
        return kind != Probe.Kind.LOGIN && writes() == writes;
    }

    /** Returns whether the server rejected the requests themselves, with a 4xx status. */
    public boolean isRejection() {
        return reason.matches("4\\d\\d\\b.*");
    }

    Outage including(Outage other) {
        return new Outage(client, kind, span, since, length, failed + other.failed, partial, cause, reason);
    }

    Outage with(Wait other, Cause why) {
        return new Outage(client, kind, span, since, other, failed, partial, why, reason);
    }

    public boolean is(Cause.Type type) {
        return cause.type() == type;
    }
}
