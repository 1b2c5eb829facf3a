package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ApplicationText;
import dev.longhaul.results.page.section.DataSizeText;
import dev.longhaul.results.page.section.ProcedureText;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.SlowRecovery;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.HarnessNotes;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.UnfinishedRun;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Contest;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer of a run in one line, and the sentence that justifies it. */
public final class Headline {
    private static final String BUSY = "The host was too busy to measure any setting";

    private Headline() {
    }

    /** Returns the title of the report, such as "Use 800-1200 ms election timeouts". */
    public static String of(Facts facts) {
        return ObjectiveText.append(answer(facts), facts);
    }

    private static String answer(Facts facts) {
        Optional<String> violation = SafetySummary.worst(facts);
        Optional<String> failure = HarnessNotes.title(facts.header());
        if (!UnfinishedRun.hasFinishedTrial(facts) && violation.isEmpty()) {
            return failure.orElse(tooBusy(facts)
                    ? BUSY
                    : facts.analysis.run().trials().isEmpty() && UnfinishedRun.trials(facts.analysis.run()).isEmpty()
                            ? "The run recorded no trials"
                            : "The run stopped before its first trial finished");
        }
        if (violation.isPresent()) {
            return "Unsafe" + unsafeProducts(facts) + ": " + violation.get().toLowerCase(Locale.ROOT)
                    + facts.soleByTarget().map(CellResult::targets).filter(project -> project.worst().isPresent())
                            .map(project -> ". " + ServiceText.headline(project)).orElse("")
                    + failure.or(() -> DecisionTitle.advice(facts)).map(next -> ". " + next).orElse("");
        }
        if (failure.isPresent()) {
            return failure.get();
        }
        if (ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            return new ProcedureText(facts).title().orElseGet(new ScenarioSummary(facts)::title);
        }
        if (facts.products()) {
            return DecisionTitle.of(facts);
        }
        return RecoveryText.title(facts).or(new ApplicationText(facts)::title).or(() -> DataSizeText.title(facts))
                .orElseGet(() -> DataSizeText.append(SlowRecovery.append(settings(facts), facts,
                        facts.analysis.cells().stream().map(CellResult::cell).filter(facts::hasBestTimeouts)), facts));
    }

    private static String unsafeProducts(Facts facts) {
        List<String> names = facts.analysis.cells().stream()
                .filter(result -> (facts.products() || facts.severalFills()) && facts.status(result) == Status.UNSAFE)
                .map(result -> new ChoiceNames(facts.header()).of(result.cell())).distinct().toList();
        return names.isEmpty() ? "" : " (" + Words.list(names) + ")";
    }

    /** Returns whether no configuration got a verdict from real trials, because of other programs. */
    private static boolean tooBusy(Facts facts) {
        return facts.analysis.figures().machine().busy() && facts.analysis.cells().stream().allMatch(
                result -> facts.status(result) == Status.UNKNOWN || facts.evaluation(result).simulated());
    }

    private static String settings(Facts facts) {
        Map<String, List<String>> answers = new LinkedHashMap<>();
        facts.worlds().stream().sorted(Comparator.comparing(topology -> facts.bestTimeouts(topology).isEmpty()))
                .forEach(
                        topology -> answers.computeIfAbsent(answer(facts, topology), any -> new ArrayList<>())
                                .add(topology));
        answers.remove("");
        boolean everywhere = facts.worlds().size() > 1 && answers.containsValue(facts.worlds());
        String text = answers.entrySet().stream()
                .map(answer -> answer.getKey().formatted(everywhere ? "" : " in " + Words.list(answer.getValue())))
                .collect(Collectors.joining("; "));
        Optional<String> keep = new ToleranceText(facts).untestedBaseline().filter(any -> facts.settings().size() > 1);
        return Stream.of(tooBusy(facts) ? BUSY : "", keep.orElse(Words.sentence(text))).filter(part -> !part.isEmpty())
                .collect(Collectors.joining(". "));
    }

    /** Returns a format with one place for the topologies that share the answer. */
    private static String answer(Facts facts, String topology) {
        Optional<CellResult> best = facts.bestTimeouts(topology);
        if (best.isEmpty()) {
            List<Status> tested = facts.usual(topology).stream().map(facts::status).toList();
            if (tested.contains(Status.MISSES_OBJECTIVE) && !tested.contains(Status.UNKNOWN)) {
                return "no tested setting meets the objectives%s";
            }
            return facts.allRejected(topology)
                    ? "no tested setting works%s"
                    : tooBusy(facts) ? "" : "not enough data to recommend a setting%s";
        }
        String timeouts = timeouts(facts, best.get().cell()).replace("%", "%%");
        boolean alone = facts.usual(topology).size() == 1;
        return switch (facts.status(best.get())) {
            case MISSES_OBJECTIVE ->
                timeouts + (alone ? "" : " are best but") + (facts.evaluation(best.get()).deciding()
                        .orElseThrow().limit().chosen() ? " miss an objective%s" : " miss a default objective%s");
            case FRAGILE -> timeouts + (alone ? " work" : " are best") + "%s, but are fragile";
            default -> alone ? timeouts + " work%s" : "use " + timeouts + "%s";
        } + (facts.evaluation(best.get()).simulated() ? " (based on simulation only)" : "");
    }

    private static String timeouts(Facts facts, Cell cell) {
        if (!cell.fillLabel().isEmpty()) {
            return cell.timeouts().text() + " election timeouts (fill " + cell.fillLabel() + ")";
        }
        return cell.timersOnly()
                ? cell.timeouts().text() + " election timeouts with simulated " + cell.timersOf() + " timers"
                : facts.text(cell) + " election timeouts";
    }

    /** Returns why the recommended timeouts beat the others, or nothing if the table of verdicts has to say it. */
    static String reason(Facts facts) {
        List<CellResult> best = facts.worlds().stream().flatMap(topology -> facts.bestTimeouts(topology).stream())
                .toList();
        if (best.size() < facts.worlds().size()
                || best.stream().map(result -> Setting.of(result.cell())).distinct().count() != 1) {
            return "";
        }
        List<Contest> contests = facts.evaluation().contests();
        List<Contest.Basis> bases = contests.stream().map(Contest::basis).distinct().toList();
        return switch (bases.contains(Contest.Basis.PROVEN_TIMEOUTS)
                ? Contest.Basis.PROVEN_TIMEOUTS
                : bases.size() == 1 ? bases.get(0) : Contest.Basis.TUNING_ORDER) {
            case PROVEN_TIMEOUTS, UNTESTED_BASELINE ->
                "Longhaul recommends shorter timeouts only if evidence from your sites decides for them.";
            case YEARLY_DOWNTIME ->
                "Of the settings that meet the objectives, this one has the least expected downtime a year.";
            default -> tuningOrder(facts, best);
        };
    }

    private static String tuningOrder(Facts facts, List<CellResult> best) {
        List<String> decisive = facts.worlds().stream().filter(topology -> others(facts, topology).findAny().isPresent()
                && others(facts, topology).allMatch(facts::rejected)).toList();
        if (!decisive.isEmpty()) {
            return "Every other setting tested in " + Words.list(decisive) + " fails.";
        }
        List<Status> others = facts.worlds().stream().flatMap(topology -> others(facts, topology)).map(facts::status)
                .toList();
        if (others.isEmpty() || others.contains(Status.UNKNOWN)) {
            return "";
        }
        return others.contains(Status.PASS) || others.contains(Status.PROVISIONAL)
                || best.stream().map(facts::status).anyMatch(others::contains)
                        ? "Longhaul ranks settings by objectives met, then tolerance of pauses, then failover speed."
                        : "Every other setting tested is fragile, misses an objective or fails.";
    }

    private static Stream<CellResult> others(Facts facts, String topology) {
        return facts.usual(topology).stream().filter(result -> !facts.hasBestTimeouts(result.cell()));
    }
}
