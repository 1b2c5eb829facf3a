package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.run.DecisionTitle;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The verdicts of a run that is still going on, for the moment when all its required faults have run. */
public final class VerdictsSoFar {
    private VerdictsSoFar() {
    }

    /** Returns a line for each candidate, and one for the recommendation. */
    public static String of(Run running) {
        Run run = withoutTrialsUnderWay(running);
        // The search for a linearization would take CPU time from the trials.
        Facts facts = new Facts(Analysis.of(run, Safety.quick(run)));
        List<String> lines = new ArrayList<>(List.of("Verdicts so far, which the remaining trials can still change:"));
        facts.featured().forEach(one -> lines.add("  " + facts.name(one.cell()) + ": " + text(facts.evaluation(one))));
        lines.add(DecisionTitle.advice(facts).map(advice -> "Recommendation so far: " + advice + ".")
                .orElse("No recommendation so far."));
        return lines.stream().map(line -> TerminalText.paragraph(Summary.ascii(line)))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    private static String text(Evaluation verdict) {
        if (verdict.status() == Status.UNKNOWN) {
            return "No verdict yet";
        }
        return verdict.status().label() + verdict.deciding().map(why -> ": " + VerdictWords.evidence(verdict, why))
                .orElse("");
    }

    /** Ends each cluster at its latest result. An outage or a write after it is not decided yet. */
    private static Run withoutTrialsUnderWay(Run run) {
        Map<String, Long> ends = new HashMap<>();
        run.trials().forEach(trial -> ends.merge(trial.cluster(), trial.phases().end(), Math::max));
        run.probes().stream().filter(probe -> probe.kind() == Probe.Kind.READ_BACK && probe.trial().isEmpty())
                .forEach(lastReadBack -> ends.merge(lastReadBack.cluster(), lastReadBack.end(), Math::max));
        return run.only(line -> line instanceof Measurement.SustainedLoad
                || line.t() < ends.getOrDefault(line.cluster(), 0L));
    }
}
