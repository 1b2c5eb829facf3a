package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ResumeCommand;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of the evidence itself. A gap has no trials. A run that closes it counts as one, which fixes it. */
final class EvidenceGaps {
    /** A scenario runs once, and refuses -Dadd. */
    private static final String RUN_SUITES = "Also test the system without a scenario, with longhaul decision.";

    private EvidenceGaps() {
    }

    static List<Check> of(Subject subject) {
        Optional<String> stopped = CoverageText.stopped(subject.facts(), subject.cell());
        if (stopped.isPresent()) {
            return List.of(Check.of("untested", 0).found("Not fully tested", stopped.get(), CoverageText.TEST_FULLY));
        }
        List<CriterionResult> objectives = subject.assessment().evaluation().objectives();
        List<Claim> claims = objectives.stream().flatMap(one -> one.claims().stream()).toList();
        String untested = Stream.concat(claims.stream().filter(claim -> claim.trials() == 0).map(subject::objective),
                tuning(objectives, Outcome.NOT_MEASURED)).collect(Collectors.joining("; "));
        List<Claim> open = claims.stream().filter(claim -> claim.outcome() == Outcome.UNDECIDED
                || claim.outcome() == Outcome.MET && claim.needsConfidence()).toList();
        String uncertain = Stream.concat(open.stream().map(subject::objective), tuning(objectives, Outcome.UNDECIDED))
                .collect(Collectors.joining("; "));
        Optional<String> condition = VerdictWords.condition(subject.assessment().evaluation());
        boolean scenario = ScenarioFigures.onlySchedules(subject.facts().analysis.figures());
        List<Check> all = new ArrayList<>();
        all.add(untested.isEmpty()
                ? Check.of("untested", 1)
                : Check.of("untested", 0).found("Objectives not tested", "No trial tested: " + untested + ".",
                        scenario ? RUN_SUITES : missingTrials(subject)));
        all.add(uncertain.isEmpty()
                ? Check.of("uncertain", untested.isEmpty() ? 1 : 0)
                : Check.of("uncertain", 0).found("Objectives not yet confirmed",
                        (open.stream().anyMatch(claim -> claim.undecided() > 0)
                                ? "The trials were inconclusive, or too few for 95% confidence: "
                                : "No trial missed these objectives, but the trials are too few for 95% confidence: ")
                                + uncertain + ".",
                        scenario ? RUN_SUITES : moreTrials(open)));
        all.add(condition.map(text -> Check.of("exposure", 0).found("Election frequency depends on the sites",
                Words.sentence(text) + ".", "Measure the silences at your sites with “longhaul record”."))
                .orElse(Check.of("exposure", subject.assessment().figures().forecast().isPresent() ? 1 : 0)));
        Optional.of(subject.assessment().figures().result().targets()).filter(targets -> targets.coverage().n() > 0)
                .map(ServiceText::untested)
                .ifPresent(faults -> all.add(faults.isEmpty()
                        ? Check.of("untested-services", 1)
                        : Check.of("untested-services", 0).found("Faults not tested",
                                faults + ", so a single point of failure may have been missed.",
                                scenario ? RUN_SUITES : "Repeat the run without -Dfaults, -Dtrials and -Dbudget.")));
        return all;
    }

    private static Stream<String> tuning(List<CriterionResult> objectives, Outcome outcome) {
        return objectives.stream().filter(one -> one.claims().isEmpty() && one.outcome() == outcome)
                .map(ObjectiveText::name);
    }

    private static String missingTrials(Subject subject) {
        return ResumeCommand.ofStoppedForPage(subject.facts().analysis.run())
                .map(command -> "Run the missing trials with “" + command + "”.")
                .orElse("Select the suites and faults that test them, and add those trials with -Dadd.")
                + " If Longhaul cannot run them for this system, test the objective by other means.";
    }

    private static String moreTrials(List<Claim> open) {
        return open.stream().map(Claim::moreTrials).max(Integer::compare)
                .map(more -> "Add trials with -Dadd and --until-confident. If there are no misses, confirming an "
                        + "objective takes at most another " + Words.count(more, "trial", "trials") + ".")
                .orElse("Add trials with -Dadd, and keep the simulation on.");
    }
}
