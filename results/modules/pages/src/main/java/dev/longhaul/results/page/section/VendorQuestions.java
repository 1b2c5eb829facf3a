package dev.longhaul.results.page.section;

import dev.longhaul.results.page.text.DeadPod;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns the findings about a product into questions for its vendor. Gaps in the evidence are not the vendor's. */
public final class VendorQuestions {
    private static final String DOWNTIME = "What is the longest downtime that you guarantee?";
    private static final String SLOW = "What keeps requests slow for so long?";
    private static final String MOVED = "Can the leader return to a preferred region by itself?";
    /** By the start of a check's name. The first match counts. */
    private static final List<Map.Entry<String, String>> QUESTIONS = List.of(
            Map.entry("lost-writes", "Which setup keeps every acknowledged write?"),
            Map.entry("returned-deletes", "Which setup keeps a deleted secret deleted?"),
            Map.entry("lost-keys", "How is restored or copied data verified?"),
            Map.entry("safety", "Which consistency is guaranteed during a failover?"),
            Map.entry("single-point", "Which supported setup survives any single failure?"),
            Map.entry("verdict", "Are these RTTs supported, and with which settings?"),
            Map.entry("outage-after-heal", "Why can requests fail again after a node returns?"),
            Map.entry("outage", "Can the service stay up when a dependency fails?"),
            Map.entry("rto", DOWNTIME),
            Map.entry("objective", "Which settings meet our objectives at these RTTs?"),
            Map.entry("unexplained-outage", "What can stop the service without a fault?"),
            Map.entry("degraded-latency", SLOW),
            Map.entry("background-errors", "Why do requests fail without a fault?"),
            Map.entry("low-capacity", "What load is supported with a distant leader?"),
            Map.entry("no-failover", "What must happen before all writes resume?"),
            Map.entry("revocation", "How soon does a revocation reach every region?"),
            Map.entry("stale-leader", "How is an old leader fenced?"),
            Map.entry("no-recovery", "How do we restore a cluster that does not recover?"),
            Map.entry("slow-recovery", "How can a returning node rejoin sooner?"),
            Map.entry("manual-steps", "Can the operator’s steps be automated?"));

    private VendorQuestions() {
    }

    /** Returns the questions about one configuration, the gravest first. */
    public static List<String> of(Facts facts, Cell cell) {
        Stream<String> found = Subject.of(facts).stream().filter(one -> one.cell().equals(cell) && !cell.yardstick())
                .flatMap(subject -> Checks.of(subject).stream()).filter(check -> check.problem().isPresent())
                .flatMap(check -> QUESTIONS.stream().filter(one -> check.name().startsWith(one.getKey())).limit(1))
                .map(Map.Entry::getValue)
                .map(one -> one.equals(SLOW) && new TimelineText(facts, cell).leaderMove().isPresent() ? MOVED : one)
                .map(one -> one.equals(DOWNTIME) ? otherRequests(facts, cell).orElse(one) : one);
        return Stream.concat(
                DeadPod.of(facts, cell).map(any -> "How should a failed pod leave the clients' Service?").stream(),
                found).distinct().toList();
    }

    /** Asks about the requests that missed the RTO, unless they were writes. */
    private static Optional<String> otherRequests(Facts facts, Cell cell) {
        return facts.evaluation().of(cell).result(Criterion.RTO).flatMap(CriterionResult::worstMiss)
                .flatMap(Claim::otherRequests)
                .map(failing -> "Why do " + ProbeText.requests(failing.kind()) + " stay down"
                        + ProbeText.reason(failing.reason()) + "?");
    }
}
