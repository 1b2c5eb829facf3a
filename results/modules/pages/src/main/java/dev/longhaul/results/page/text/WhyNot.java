package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Cure;
import dev.longhaul.results.verdict.CureFinder;
import dev.longhaul.results.verdict.FaultResult;
import dev.longhaul.results.verdict.FaultResults;
import dev.longhaul.results.verdict.JudgedOutage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A candidate's worst missed outage, for a reader who knows no trial or property. The first three are phrases for a
 * table, without a period.
 *
 * @param explained whether any cause is known
 */
public record WhyNot(String fault, String cause, String cure, boolean explained) {
    /** Returns nothing unless an outage missed the RTO, or lasted until the heal. */
    public static Optional<WhyNot> of(Facts facts, Cell cell) {
        Run run = facts.analysis.run();
        Assessment candidate = facts.evaluation().assessment(cell);
        FaultResults faults = new FaultResults(run, candidate);
        if (faults.missedOutages().isEmpty()) {
            return Optional.empty();
        }
        JudgedOutage worst = faults.missedOutages().getFirst();
        Explanation why = candidate.explain(worst);
        Cure cure = CureFinder.of(run, candidate, List.of(why));
        String fault = faults.ofTrial(worst.trial()).map(FaultResult::fault).map(MissText::fault)
                .orElseGet(() -> facts.kind(worst.kind(), cell));
        String down = new TimelineText(facts, cell).partial(worst.time()).isPresent() ? "partly down" : "down";
        return Optional.of(new WhyNot(Words.sentence(fault) + ": " + down + " for " + Words.longest(worst.time()),
                causes(why), CureText.brief(cure), !why.causes().isEmpty()));
    }

    private static String causes(Explanation outage) {
        Stream<OutageCause> all = Stream.concat(Stream.of(outage.cause()), outage.causes().stream().map(Phase::cause));
        boolean partly = outage.cause() == OutageCause.UNKNOWN && !outage.causes().isEmpty();
        return all.distinct().filter(cause -> !partly || cause != OutageCause.UNKNOWN).map(CauseText::label)
                .collect(Collectors.joining(". ", partly ? "Not fully known. In part: " : "", ""));
    }
}
