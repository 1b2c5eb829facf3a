package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.cause.Explanation;
import java.util.Optional;

/**
 * A weakness that the trials showed, or a gap in the evidence.
 *
 * @param id {@code TOPOLOGY/SYSTEM/CHECK}; without timeouts and sysctls, because changing those is a common remedy
 * @param conditions the kind of evidence and the RTTs; a retest must have the same
 * @param trials how many trials could have shown it, and a retest needs; 0 for a gap in the evidence
 * @param limit the objective that was missed, in nanoseconds, or 0; a retest must meet this one
 * @param cause of the worst outage behind it; empty if it is about no outage, and in older baselines
 * @param cure empty in the same cases
 */
public record Finding(String id, String product, String title, String evidence, String remedy, String conditions,
        int trials, long limit, Optional<Explanation> cause, Optional<Prescription> cure) {
    /** The baselines of earlier releases end the evidence of these checks with a product's text. */
    Finding withoutQuote() {
        return id.matches(".*/(unexpected-exit|verdict|no-recovery-.*|lost-writes-.*)")
                ? new Finding(id, product, title,
                        evidence.replaceFirst("(?s)(\\. Last error:|\\. Key \\S+ was written |: ).*", "."), remedy,
                        conditions, trials, limit, cause, cure)
                : this;
    }
}
