package dev.longhaul.chaos.experiment;

import dev.longhaul.results.evaluation.Criterion;
import dev.longhaul.results.evaluation.CriterionResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.ObjectiveText;
import dev.longhaul.results.report.page.TerminalText;
import dev.longhaul.results.report.page.UnfinishedRun;
import dev.longhaul.results.report.page.Words;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Says why a run does not exit with 0, where its tables and its title may not. */
@API(status = API.Status.INTERNAL)
public final class ExitReason {
    private ExitReason() {
    }

    /** Returns a paragraph for exit code 2, 3 or 4 of a stored run. A violation speaks for itself. */
    public static Optional<String> of(Analysis analysis) {
        return of(new Facts(analysis), ExitCode.ofStored(analysis));
    }

    static Optional<String> of(Facts facts, ExitCode exit) {
        Optional<String> reason = switch (exit) {
            case UNKNOWN -> Optional.of(schedules(facts).anyMatch(CriterionResult::missed)
                    ? "the cluster did not recover from a schedule."
                    : inconclusive(facts) + ", so the run is inconclusive.");
            case OBJECTIVE_MISSED -> Optional.of(objective(facts, CriterionResult::failsRun)
                    .orElse("the cluster did not recover") + ".");
            case HARNESS_FAILED -> Optional.of("the harness failed.");
            default -> Optional.empty();
        };
        return reason.map(text -> TerminalText.paragraph("Exit code " + exit.code() + ": " + Summary.ascii(text)));
    }

    private static String inconclusive(Facts facts) {
        RunHeader run = facts.header();
        List<String> topologies = Unmeasured.worlds(facts.analysis);
        return UnfinishedRun.status(run).map(any -> "not every trial finished")
                .or(() -> MergedParts.missing(run).map(any -> "a part of the plan is missing"))

                .or(() -> topologies.stream().findAny().map(any -> Words.list(topologies) + " could not be measured"))
                .or(() -> objective(facts, CriterionResult::leavesRunOpen))
                .or(() -> Optional.of("a safety check could not be decided")
                        .filter(any -> facts.evaluation().isSafetyInconclusive()))
                .or(() -> ExitCode.givenUp(run))
                .orElse(schedules(facts).anyMatch(CriterionResult::open)
                        ? "a schedule did not run as planned"
                        : "planned trials have no valid result");
    }

    private static Stream<CriterionResult> schedules(Facts facts) {
        return facts.evaluation().assessments().stream()
                .flatMap(one -> one.evaluation().result(Criterion.SCHEDULES).stream());
    }

    private static Optional<String> objective(Facts facts, Predicate<CriterionResult> decides) {
        return facts.evaluation().unmet().stream().filter(one -> decides.test(one.result())).findFirst()
                .map(one -> ObjectiveText.name(one.result()) + " is " + ObjectiveText.outcome(one.result().outcome())
                        + " in " + facts.header().label(one.cell()));
    }
}
