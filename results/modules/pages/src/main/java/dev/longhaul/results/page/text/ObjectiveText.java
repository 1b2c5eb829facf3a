package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.Sensor;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Applicability;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.RunEvaluation;
import dev.longhaul.results.verdict.SiteRule;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words for objectives and their results, shared by the console, the pages and {@code junit.xml}. */
public final class ObjectiveText {
    /** A page has room for this many alerts, and a summary for this many names. */
    private static final int LISTED = 2;

    private ObjectiveText() {
    }

    /** Returns an objective with its limit: "RTO 5 s". */
    public static String name(CriterionResult result) {
        double limit = result.limit().value();
        String time = limit == 0 ? "0" : Numbers.duration(limit);
        return switch (result.criterion()) {
            case RTO -> "RTO " + time;
            case RPO -> "RPO " + time;
            case REVOCATION -> limit == 0 ? "revocation without delay" : "revocation ≤ " + time;
            case SPURIOUS_ELECTIONS -> "spurious elections ≤ " + Numbers.significant(limit) + " per day";
            case WRITE_FACTOR -> "write latency ≤ " + Numbers.times(limit) + " minimum";
            default -> result.criterion().figure()
                    .map(figure -> figure.label().toLowerCase(Locale.ROOT) + " ≤ " + amount(figure, limit))
                    .orElseGet(() -> VerdictWords.limit(result.criterion().metric().orElseThrow(), limit));
        };
    }

    private static String amount(Figure figure, double value) {
        return figure.unit() == Figure.Unit.NANOSECONDS && value > 0
                ? Numbers.duration(value)
                : Numbers.count(Math.round(value));
    }

    /** Returns "not measured". */
    public static String outcome(Outcome outcome) {
        return outcome == Outcome.CONFIRMED ? "met" : outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    public static Status symbol(Outcome outcome) {
        return switch (outcome) {
            case CONFIRMED -> Status.PASS;
            case MET, CONDITIONAL -> Status.PROVISIONAL;
            case MISSED -> Status.MISSES_OBJECTIVE;
            default -> Status.UNKNOWN;
        };
    }

    /** Returns "met if the leader has at most one silence of over 0.8 s a day", if the result has a condition. */
    public static Optional<String> condition(CriterionResult result) {
        double limit = result.limit().value();
        return result.tolerated().map(silence -> "met if the leader has at most "
                + (limit == 1 ? "one silence" : Numbers.significant(limit) + " silences")
                + (silence.nanos() == 0 ? "" : " of over " + silence(silence.nanos())) + " a day"
                + (silence.nanos() == 0 || silence.source().isEmpty() ? "" : " (" + silence.source() + ")"));
    }

    /** Returns the length of a tolerated silence: "0.75 s". */
    public static String silence(long nanos) {
        return Numbers.rough(nanos / 1e9) + " s";
    }

    /** Returns an objective's name, marked if the user did not set it: "RTO 60 s (default)". */
    public static String label(CriterionResult result) {
        return name(result) + (result.limit().chosen() ? "" : " (default)");
    }

    /** Returns "RTO 5 s missed". */
    public static String result(CriterionResult result) {
        return label(result) + " " + outcome(result.outcome())
                + (result.missed() && result.simulated() ? " (simulated)" : "");
    }

    /** Returns the evidence for an objective's result, as a clause. */
    public static String evidence(RunHeader run, Cell cell, CriterionResult result) {
        return evidence(run, cell, result, kind -> Words.kind(kind, run, cell));
    }

    /** Returns the same in the words for the readers of these facts. */
    public static String evidence(Facts facts, Cell cell, CriterionResult result) {
        return evidence(facts.header(), cell, result, kind -> facts.kind(kind, cell));
    }

    private static String evidence(RunHeader run, Cell cell, CriterionResult result,
            Function<TrialKind, String> faults) {
        if (result.outcome() == Outcome.NOT_MEASURED || result.outcome() == Outcome.NOT_APPLICABLE) {
            return result.obstacle().isEmpty() ? "no valid trial measured it" : result.obstacle();
        }
        if (result.criterion() == Criterion.LOAD && result.finding().isEmpty()) {
            return result.obstacle();
        }
        if (result.outcome() == Outcome.UNDECIDED && !result.obstacle().isEmpty()
                && (run.has(cell, SystemTrait.HIDDEN_ELECTIONS) || result.criterion() == Criterion.RTO)) {
            return result.obstacle();
        }
        if (result.criterion().figure().isPresent()) {
            return (result.figure().beyond() ? "over " : "") + amount(result.criterion().figure().get(), result.value())
                    + " (n = " + Numbers.count(result.n()) + ")";
        }
        if (result.finding().isPresent()) {
            return VerdictWords.finding(result.finding().get()) + (result.open() ? ", too little evidence" : "")
                    + condition(result).map(text -> "; " + text).orElse("");
        }
        List<Claim> deciding = result.claims().stream()
                .filter(claim -> result.met() ? claim.trials() > 0 : claim.outcome() == result.outcome()).toList();
        return (deciding.isEmpty() ? result.claims().stream().filter(claim -> claim.trials() == 0) : deciding.stream())
                .map(claim -> evidence(claim, faults.apply(claim.kinds().get(0))))
                .collect(Collectors.joining("; "));
    }

    private static String evidence(Claim claim, String fault) {
        if (claim.trials() == 0) {
            return "no " + fault + " was measured";
        }
        String worst = claim.observed().longest() == 0 ? "0 s" : Words.longest(claim.observed());
        String trials = Words.count(claim.trials(), "trial", "trials");
        return switch (claim.objective()) {
            case RTO -> "longest downtime " + worst + " (" + fault + ", ";
            case RPO -> claim.observed().isEmpty() && claim.misses() == 0
                    ? "no write lost ("
                    : "lost writes were up to " + worst + " old (";
            default -> "longest delay " + worst + " (";
        } + switch (claim.outcome()) {
            case MISSED -> "missed in " + claim.misses() + " of " + trials;
            case UNDECIDED -> (claim.discarded() > 0 || claim.objective() == Criterion.RTO
                    && claim.observed().censoredCount() == 0 ? "uncertain in " : "the end was not observed in ")
                    + claim.undecided() + " of " + trials;
            default -> trials;
        } + (claim.discarded() > 0 ? ", including " + claim.discarded() + " discarded)" : ")");
    }

    /** Returns "RTO 5 s missed in us-eu-ap 150-300: longest downtime ...". */
    public static String sentence(RunHeader run, RunEvaluation.Entry entry) {
        return Words.sentence(result(entry.result())) + " in " + new ChoiceNames(run).label(entry.cell()) + ": "
                + evidence(run, entry.cell(), entry.result()) + ".";
    }

    /** Appends what fails the run to a title, and any unmet objective if the run has only one configuration. */
    public static String append(String title, Facts facts) {
        int all = facts.evaluation().assessments().size();
        List<String> parts = new ArrayList<>();
        facts.evaluation().unmet().stream().filter(one -> one.result().limit().enforced() || all == 1)
                .collect(Collectors.groupingBy(
                        one -> result(one.result()) + (all == 1 ? otherRequests(one.result()) : ""), LinkedHashMap::new,
                        Collectors.counting()))
                .forEach((result, n) -> parts.add(result + (all == 1 ? "" : " in " + share(n, all))));
        parts.addAll(TimelineText.title(facts));
        if (facts.evaluation().isSafetyInconclusive() && !facts.analysis.trials().isEmpty()
                && !ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            parts.add("a safety check was inconclusive");
        }
        return parts.isEmpty() ? title : title + ". " + Words.sentence(String.join("; ", parts));
    }

    /** Names the requests that missed the RTO, because the rest of a title is about writes. */
    private static String otherRequests(CriterionResult result) {
        return result.worstMiss()
                .flatMap(claim -> claim.otherRequests()
                        .map(failing -> ": " + ProbeText.requests(failing.kind()) + " failed for "
                                + Words.longest(claim.observed()) + ProbeText.reason(failing.reason())))
                .orElse("");
    }

    private static String share(long some, int all) {
        return some + " of " + all + " configurations";
    }

    /** Adds the objectives of some configurations to a first screen, and alerts for those that fail the run. */
    public static void addTo(Section top, Facts facts, List<Cell> shown, String link) {
        List<Value> chosen = new ArrayList<>();
        List<Value> defaults = new ArrayList<>();
        for (List<RunEvaluation.Entry> entries : byObjective(facts, shown).values()) {
            CriterionResult first = entries.get(0).result();
            boolean unenforced = entries.stream().map(RunEvaluation.Entry::result)
                    .anyMatch(one -> one.missed() && one.limit().chosen() && !one.limit().enforced());
            (first.limit().chosen() ? chosen : defaults).add(Value.of(Words.sentence(name(first))).link(link)
                    .status(symbol(worst(entries)))
                    .note(summary(facts, entries) + (unenforced ? ", not enforced" : "")));
        }
        if (!defaults.isEmpty()) {
            defaults.add(0, Value.of(chosen.isEmpty() ? "Default objectives:" : "Defaults:"));
        }
        if (!chosen.isEmpty()) {
            chosen.add(0, Value.of("Objectives:"));
        }
        top.strip(Stream.concat(chosen.stream(), defaults.stream()).toList());
        facts.evaluation().unmet().stream().filter(one -> one.result().limit().enforced()).limit(LISTED)
                .forEach(one -> top.error(Prose.of(sentence(facts.header(), one))));
    }

    /** Returns the same for the console, with every objective of the user's that is not met. */
    public static List<String> lines(Facts facts, List<Cell> shown) {
        List<String> lines = new ArrayList<>();
        byObjective(facts, shown).forEach((name, entries) -> lines.add("  " + name + ": " + summary(facts, entries)));
        List<RunEvaluation.Entry> unmet = facts.evaluation().unmet();
        unmet.forEach(one -> lines.add(sentence(facts.header(), one)));
        shown.forEach(cell -> CoverageText.linkCut(facts.figures(cell).result().targets().covered())
                .ifPresent(text -> lines.add(facts.name(cell) + ": " + text)));
        if (unmet.stream().anyMatch(one -> !one.result().limit().enforced())) {
            lines.add("These objectives change the exit code only with -Dobjective.enforce=on.");
        }
        return lines;
    }

    /** Returns the heading of a list of objectives. */
    public static String heading(Facts facts) {
        return onlyDefaults(facts) ? "Default objectives" : "Objectives";
    }

    private static boolean onlyDefaults(Facts facts) {
        return Criterion.chosen(facts.header()).isEmpty();
    }

    private static Map<String, List<RunEvaluation.Entry>> byObjective(Facts facts, List<Cell> cells) {
        return cells.stream()
                .flatMap(cell -> facts.evaluation().of(cell).objectives().stream()
                        .map(result -> new RunEvaluation.Entry(cell, result)))
                .filter(one -> one.result().outcome() != Outcome.NOT_APPLICABLE)
                .collect(Collectors.groupingBy(
                        one -> Words.sentence(onlyDefaults(facts) ? name(one.result()) : label(one.result())),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private static Outcome worst(List<RunEvaluation.Entry> entries) {
        return Collections.max(entries.stream().map(one -> one.result().outcome()).toList());
    }

    /** Returns the worst outcome, and where it occurred unless that is everywhere, or the strictest condition. */
    private static String summary(Facts facts, List<RunEvaluation.Entry> entries) {
        if (worst(entries) == Outcome.CONDITIONAL) {
            return entries.stream().map(RunEvaluation.Entry::result).filter(one -> one.tolerated().isPresent())
                    .min(Comparator.comparingLong(one -> one.tolerated().orElseThrow().nanos()))
                    .flatMap(ObjectiveText::condition)
                    .orElseThrow();
        }
        String worst = outcome(worst(entries));
        List<Cell> cells = entries.stream().filter(one -> outcome(one.result().outcome()).equals(worst))
                .map(RunEvaluation.Entry::cell).toList();
        boolean simulated = facts.backend().simulated() || entries.stream()
                .anyMatch(one -> cells.contains(one.cell()) && one.result().simulated());
        return worst + where(facts, cells, entries) + (simulated ? " (simulated)" : "");
    }

    private static String where(Facts facts, List<Cell> cells, List<RunEvaluation.Entry> entries) {
        if (cells.size() == entries.size()) {
            return "";
        }
        boolean byTopology = !facts.products()
                && entries.stream().map(one -> one.cell().world()).distinct().count() == entries.size();
        if (cells.size() > LISTED || !byTopology && facts.evaluation().rankings().size() > 1) {
            return " in " + share(cells.size(), entries.size());
        }
        ChoiceNames names = new ChoiceNames(facts.header());
        return (byTopology ? " in " : " for ")
                + Words.list(cells.stream().map(cell -> byTopology ? cell.world() : names.of(cell)).toList());
    }

    /**
     * Returns a warning for each objective of the user's that a planned run cannot measure.
     *
     * @param unpolled the Compose projects without a leader request, which a run's header does not record
     */
    public static List<String> warnings(RunHeader run, List<String> unpolled) {
        Applicability plan = new Applicability(run);
        List<Cell> cells = run.cells().stream().map(RunHeader.PlannedCell::cell)
                .filter(cell -> !plan.isAddedControl(cell)).toList();
        List<String> warnings = new ArrayList<>();
        for (Criterion objective : Criterion.chosen(run)) {
            Map<String, List<String>> affected = new LinkedHashMap<>();
            cells.forEach(cell -> plan.obstacle(objective, cell)
                    .or(() -> Optional.of("the project's file has no 'leader' request")
                            .filter(any -> objective.sensor() == Sensor.LEADER && unpolled.contains(cell.system())))
                    .ifPresent(why -> affected.computeIfAbsent(why, any -> new ArrayList<>())
                            .add(new ChoiceNames(run).label(cell))));
            affected.forEach((why, names) -> warnings.add("Warning: this run cannot measure -Dobjective."
                    + objective.key() + (names.size() == cells.size() ? "" : " in " + Words.list(names)) + ": " + why
                    + ". The objective will not count as met."));
        }
        if (cells.stream().anyMatch(cell -> SiteRule.cannotBeMet(run, cell))) {
            warnings.add("Warning: an enforced RTO needs the loss of each site. Add 'region' to -Dfaults, or the RTO"
                    + " will not count as met.");
        }
        long perDay = run.objectives().getOrDefault(Criterion.SPURIOUS_ELECTIONS.key(), 0L);
        if (perDay > 0 && cells.stream().anyMatch(plan::hasLittleSteadyState)) {
            // Without an election, the rate's upper bound is inversely proportional to the observed time.
            warnings.add("Warning: -Dobjective.spuriousPerDay needs at least "
                    + Numbers.duration(Rate.of(0, 1).dailyInterval().high() / perDay) + " of steady state. Without the"
                    + " ElectionFrequency suite, only the fault-free periods of other trials count, so the objective"
                    + " may stay undecided.");
        }
        return warnings;
    }
}
