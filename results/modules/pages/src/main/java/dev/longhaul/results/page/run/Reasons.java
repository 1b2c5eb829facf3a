package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.Withdrawn;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.DataSizeText;
import dev.longhaul.results.page.section.SlowRecovery;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.OperatorText;
import dev.longhaul.results.page.text.OutageText;
import dev.longhaul.results.page.text.RpoText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Goals;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reasons for a product's verdict. */
final class Reasons {
    private Reasons() {
    }

    /** Returns at least one sentence, the gravest first. */
    static List<String> of(Product product) {
        FigureSet figures = product.figures();
        Goals goals = product.assessment().goals();
        OperatorText operator = new OperatorText(figures);
        List<String> reasons = violations(product, operator.failsOverByHand(TrialKind.CUT_OFF));
        reasons.addAll(0, DataSizeText.losses(product.facts(), product.cell()));
        if (product.status() == Status.FAIL || product.status() == Status.UNSAFE && reasons.isEmpty()) {
            reasons.add(0, Words.sentence(VerdictWords.reason(product.facts(), figures.result())) + ".");
        }
        product.assessment().claims(Criterion.RTO).stream().filter(claim -> claim.misses() > 0)
                .sorted(Comparator.comparingLong(claim -> -claim.observed().longest()))
                .forEach(claim -> reasons
                        .add(outage(product, claim) + "; the RTO is " + Numbers.duration(goals.service()) + "."));
        product.assessment().slowestRevocations().stream()
                .filter(one -> product.assessment().misses(one))
                .forEach(one -> reasons.add(revocation(one)));
        product.assessment().evaluation().objectives().stream()
                .filter(one -> one.missed() && one.claims().isEmpty() || one.open() && one.limit().chosen()
                        || one.outcome() == CriterionResult.Outcome.UNDECIDED && !one.claims().isEmpty())
                .forEach(one -> reasons.add(Words.sentence(ObjectiveText.result(one)) + ": "
                        + ObjectiveText.evidence(product.facts(), product.cell(), one) + "."));
        Evaluation evaluation = product.assessment().evaluation();
        reasons.addAll(product.status() == Status.UNKNOWN ? 0 : reasons.size(),
                Stream.of(Criterion.TESTED, Criterion.SERVES).flatMap(one -> evaluation.result(one).stream())
                        .map(one -> Words.sentence(VerdictWords.evidence(evaluation, one)) + ".").toList());
        if (reasons.isEmpty()) {
            reasons.add(product.assessment().passes() ? "No trial missed an objective." : unknown(product));
        }
        CoverageText.stopped(product.facts(), product.cell()).ifPresent(reasons::add);
        if (allowedLosses(product) > 0) {
            reasons.add("Failovers lost " + Words.count(allowedLosses(product), "acknowledged write",
                    "acknowledged writes") + ", which the RPO allows.");
        }
        CoverageText.linkCut(figures.result().targets().covered()).ifPresent(reasons::add);
        reasons.addAll(DataSizeText.unfinished(product.facts(), product.cell()));
        SlowRecovery.of(product.facts(), Stream.of(product.cell())).ifPresent(
                slow -> reasons.add("Recovery took " + slow.text() + ". The RTO limits downtime after a failure, not "
                        + "the time that nodes take to rejoin."));
        operator.describe(product::after).ifPresent(reasons::add);
        return reasons;
    }

    private static String outage(Product product, Claim rto) {
        TrialKind fault = rto.kinds().get(0);
        return ServiceText.partial(product.figures().result().targets(), fault, rto.observed())
                .map(ServiceText::worstCase)
                .orElseGet(() -> new TimelineText(product.facts(), product.cell()).partial(rto.observed())
                        .orElse("Clients waited " + Words.longest(rto.observed())
                                + new OutageText(product.facts(), product.cell()).waitedFor(fault))
                        + " " + after(product, fault));
    }

    /** Role faults differ in their targets, so the worst one is named. */
    private static String after(Product product, TrialKind fault) {
        return product.figures().result().targets().covered().roleFaults().stream()
                .filter(any -> fault == TrialKind.ROLE_FAULT)
                .max(Comparator.comparingLong(row -> row.longestWait().longest()))
                .map(worst -> "after the " + ServiceText.fault(worst)).orElseGet(() -> product.after(fault));
    }

    private static long allowedLosses(Product product) {
        return product.facts().analysis.figures().clients(product.cell()).stream()
                .flatMap(clients -> clients.safety().allowed().stream()).filter(Violation::losesWrite).count();
    }

    private static List<String> violations(Product product, boolean promoted) {
        FigureSet figures = product.figures();
        Map<Violation.Kind, Long> found = product.facts().analysis.figures().clients(product.cell()).stream()
                .flatMap(clients -> clients.safety().violations().stream())
                .collect(Collectors.groupingBy(Violation::kind, Collectors.counting()));
        long unreadable = found.getOrDefault(Violation.Kind.UNREADABLE_VALUE, 0L);
        long returned = found.getOrDefault(Violation.Kind.DELETE_UNDONE, 0L);
        long diverged = found.getOrDefault(Violation.Kind.DIVERGED, 0L);
        // These have sentences of their own.
        long contradictions = figures.clients().contradictions() - found.getOrDefault(Violation.Kind.LOST_DATA, 0L)
                - unreadable
                - returned - diverged;
        List<String> reasons = new ArrayList<>();
        RpoText.objection(product.facts(), product.cell())
                .ifPresent(why -> reasons.add("The RPO does not allow the lost writes: " + why + "."));
        if (diverged > 0) {
            reasons.add("Two primaries both acknowledged writes, and did not converge in the trial.");
        }
        long lost = figures.clients().lost().writes() - allowedLosses(product);
        if (lost > 0) {
            reasons.add(Words.count(lost, "acknowledged write was", "acknowledged writes were")
                    + (unreadable > 0 ? " lost or left unreadable." : " lost."));
        }
        if (returned > 0) {
            reasons.add(Words.count(returned, "deleted key", "deleted keys") + " returned.");
        }
        if (contradictions > 0) {
            reasons.add("Longhaul found " + Words.count(contradictions, "consistency violation",
                    "consistency violations") + ".");
        }
        if (promoted && lost > 0 && contradictions > 0) {
            reasons.add("After a manual failover during a partition, both sides of the partition served clients.");
        }
        return reasons;
    }

    private static String revocation(Withdrawn slowest) {
        return (slowest.thing().equals("token")
                ? "A revoked token was accepted"
                : "The old value of a rotated secret was served") + " in " + slowest.client() + " for "
                + Words.longest(slowest.honoured()) + switch (slowest.meanwhile()) {
                    case NOTHING -> ".";
                    case CUT_OFF -> ", while that region was partitioned.";
                    case REGION_LOST -> ", after the leader’s region was lost.";
                };
    }

    /** A busy host, or a trial that was never planned, says nothing about a product or its descriptor. */
    private static String unknown(Product product) {
        FigureSet figures = product.figures();
        String kill = Words.kind(TrialKind.KILL, product.facts().header(), product.cell());
        if (product.figures().writeDowntime(TrialKind.KILL).isEmpty()
                && !product.figures().disruptions().discarded(TrialKind.KILL).isEmpty()) {
            return "Every " + kill + " trial was discarded.";
        }
        Evaluation evaluation = product.assessment().evaluation();
        if (ScenarioFigures.onlySchedules(product.facts().analysis.figures())
                || evaluation.deciding().filter(one -> one.criterion() == Criterion.DOWNTIME_OBSERVED).isEmpty()) {
            return Words.sentence(VerdictWords.decided(evaluation)) + ".";
        }

        if (!figures.failovers().measured(TrialKind.KILL).isEmpty()) {
            return product.assessment().confidence().claim(Criterion.RTO, TrialKind.KILL)
                    .filter(claim -> claim.trials() > 0 && claim.observed().censoredCount() == 0).isPresent()
                            ? "The bounds of the downtime after a " + kill + " lie on both sides of the RTO."
                            : "A " + kill + " trial was too short to show whether the product meets the RTO.";
        }
        boolean invisible = !figures.clients().seenToLead() && !figures.result().leaderless()
                && product.facts().analysis.trials().stream().anyMatch(t -> t.trial().cell().equals(product.cell()));
        return "No " + kill + " was measured" + product.facts().header().cells().stream()
                .filter(planned -> planned.cell().equals(product.cell()))
                .flatMap(planned -> planned.leftOut().stream()
                        .filter(skipped -> planned.trials().containsKey(skipped.kind())))
                .map(skipped -> ": " + skipped.why() + ".").findFirst()
                .orElse(invisible
                        ? ". Longhaul never saw a leader; check that the log patterns in the product’s "
                                + "descriptor match its log."
                        : ".");
    }
}
