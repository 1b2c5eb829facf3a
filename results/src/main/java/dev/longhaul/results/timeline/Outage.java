package dev.longhaul.results.timeline;

import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Span;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A period in which one region's writes or reads failed, or got no response.
 *
 * @param span from when the first affected probe was due until service resumed, or until the probes stopped
 * @param length the longest wait, or the whole span of a partial outage
 * @param failed the probes of the span that failed
 * @param partial the share of probes that failed or hung, unless all did
 */
@API(status = API.Status.INTERNAL)
public record Outage(String client, boolean writes, Span span, Wait length, long failed, Optional<Proportion> partial,
        Cause cause) {
    public boolean is(Cause.Type type) {
        return cause.type() == type;
    }
}
