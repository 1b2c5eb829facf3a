package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.MedianDifference;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.tolerance.BreakEven;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.ObservedRate;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.Observed;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Contest;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What tolerances and forecasts mean for a run's recommendation, for the pages and the console. */
public final class ToleranceText {
    private static final double SECOND = 1e9;
    /** Fewer elections are not worth an operator's time. */
    private static final double RARE_PER_MONTH = 0.25;

    private final Facts facts;
    private final ChoiceNames names;

    public ToleranceText(Facts facts) {
        this.facts = facts;
        names = new ChoiceNames(facts.header());
    }

    /** Returns the interval of a tolerance, such as "310–380 ms" or "12–15%". */
    public static String interval(Tolerance tolerance) {
        return FigureText.threshold(tolerance.estimate(), size -> size(tolerance.kind(), size));
    }

    static String size(DisturbanceKind kind, double size) {
        return kind == DisturbanceKind.LOSS
                ? Numbers.percent(size / DisturbanceKind.ALL_PACKETS)
                : Numbers.duration(size);
    }

    /** Returns the sentence that states the elections of the user's own cluster. */
    public static String observed(Observed count, String setting) {
        Estimate monthly = ObservedRate.elections(count, Forecast.MONTH);
        return "Your cluster had " + Words.count(count.elections(), "election", "elections") + " in "
                + Numbers.duration(count.period()) + " with " + setting + ": " + FigureText.expected(monthly.value())
                + " a month (95% CI " + FigureText.range(monthly, FigureText::expected) + ").";
    }

    /** Advises moving the leader, if a noisy site that keeps winning causes most of a setting's elections. */
    public static Optional<String> reelection(String setting, Forecast forecast) {
        double monthly = forecast.elections(Forecast.MONTH).value();
        if (monthly < RARE_PER_MONTH || forecast.isLowerBound() || !forecast.reelects()) {
            return Optional.empty();
        }
        String site = forecast.pinned().getKey();
        return Optional.of(forecast.electionsIfMoved()).filter(moved -> 2 * moved < monthly)
                .map(moved -> "With " + setting + ", a leader at " + site + " usually wins the election that a"
                        + " disturbance causes, and so meets the next one. Move it away from " + site + " after each"
                        + " election there, and expect " + FigureText.expected(moved) + " a month instead of "
                        + FigureText.expected(monthly) + ".");
    }

    /** Returns the sentences for the console and the report's first screen. */
    public List<String> summary() {
        return Stream.of(cautions(), alternative().or(this::condition).stream().toList(), evidence())
                .flatMap(List::stream).toList();
    }

    /** Returns what went wrong in the searches of the first screen's configurations. */
    public List<String> cautions() {
        List<Cell> featured = facts.featured().stream().map(CellResult::cell).toList();
        // A cluster that did not recover has a warning of its own.
        return troubles(trial -> trial.valid() && featured.contains(trial.cell())
                && !facts.figures(trial.cell()).disruptions().unrecovered().contains(trial));
    }

    /** Returns the break-even point on which the recommendation rests; of several topologies, that of the last. */
    public Optional<String> condition() {
        return offeredTrades().stream().reduce((nearer, farther) -> farther);
    }

    /** Returns what is known about the user's sites, and how to learn more. */
    public List<String> evidence() {
        ForecastText forecasts = new ForecastText(facts, this::name);
        return Stream.of(doubts().stream(), forecasts.reelection().stream(), forecasts.observed())
                .flatMap(sentences -> sentences).toList();
    }

    /** Returns what went wrong in any search, such as a cluster that did not recover. */
    List<String> troubles() {
        return troubles(trial -> true);
    }

    private List<String> troubles(Predicate<TrialRecord> shown) {
        return facts.analysis.run().trials().stream()
                .filter(one -> one.kind() == TrialKind.TOLERANCE && !one.reason().isEmpty()).filter(shown)
                .map(one -> "Tolerance search " + one.trial() + " (" + facts.label(one.cell()) + "): " + one.reason()
                        + ".")
                .toList();
    }

    /** Returns the break-even point of each recommendation that trades downtime for tolerance without a forecast. */
    List<String> trades() {
        return trades(any -> true);
    }

    /** Returns the break-even points of the rivals whose setting fails in no topology. */
    private List<String> offeredTrades() {
        return trades(rival -> facts.evaluation().assessments().stream().noneMatch(
                one -> one.status().rejects() && Setting.of(one.cell()).equals(Setting.of(rival.cell()))));
    }

    private List<String> trades(Predicate<Assessment> offered) {
        return contests().stream().filter(contest -> !contest.isForecast())
                .flatMap(contest -> contest.rivals().stream().filter(offered).flatMap(rival -> Stream
                        .of(trade(contest, best(contest), rival), trade(contest, rival, best(contest))))
                        .flatMap(Optional::stream).limit(1))
                .toList();
    }

    private static Optional<BreakEven> breakEven(Assessment faster, Assessment slower) {
        return silence(faster).filter(any -> !slower.rankedDowntime().isEmpty()).flatMap(own -> silence(slower)
                .flatMap(other -> BreakEven.of(own, faster.rankedDowntime(), other, slower.rankedDowntime())));
    }

    private Optional<String> trade(Contest contest, Assessment faster, Assessment slower) {
        return breakEven(faster, slower)
                .map(even -> place(contest, faster.status() == Status.FRAGILE
                        ? name(faster) + " is fragile, but has less downtime than " + name(slower) + condition(even)
                        : trade(name(faster), name(slower), even)));
    }

    /** Returns the sentence that states a break-even point. */
    public static String trade(String faster, String slower, BreakEven even) {
        return faster + " is better than " + slower + condition(even);
    }

    /** States the cautious end of the interval. */
    private static String condition(BreakEven even) {
        String silences = " if silences of " + Numbers.rough(even.from() / SECOND) + " to "
                + Numbers.rough(even.to() / SECOND) + " seconds are ";
        String low = Numbers.rough(even.interval().low());
        return even.interval().low() > 0
                ? silences + "under " + low + " times as frequent as leader failures (break-even 95% CI " + low + " to "
                        + Numbers.rough(even.interval().high()) + ")."
                : " only" + silences + "rare; the trials are too few to say how rare.";
    }

    /** Returns one sentence on what the fastest unproven setting would save, and at what risk. */
    public Optional<String> alternative() {
        return contests().stream().flatMap(contest -> contest.alternative().map(rival -> place(contest,
                name(rival) + " would save " + saving(contest, rival) + ", but its short timeouts "
                        + breakEven(rival, best(contest)).filter(any -> !contest.hasForecasts(rival))
                                .map(even -> "pay off only if " + rarity(even.interval().low()))
                                .orElse("risk more spurious elections")
                        + "."))
                .stream()).reduce((nearer, farther) -> farther);
    }

    private static String rarity(double silencesPerFailure) {
        if (!(silencesPerFailure > 0)) {
            return "brief network outages are rare";
        }
        long silences = Math.round(silencesPerFailure);
        long failures = Math.round(1 / silencesPerFailure);
        return "you have fewer than " + Words.count(Math.max(1, silences), "brief network outage",
                "brief network outages") + " for "
                + (silences > 1 || failures < 2 ? "each leader failure" : "every " + failures + " leader failures");
    }

    private static String saving(Contest contest, Assessment rival) {
        return "about " + (contest.hasForecasts(rival)
                ? rounded(contest.saving(rival), Interval.UNKNOWN) + " a year"
                        + (isMeasured(rival) ? "" : " at the assumed rates")
                : rounded(contest.saving(rival), interval(contest, rival)) + " in a typical failover");
    }

    private static boolean isMeasured(Assessment one) {
        return one.figures().forecast().filter(Forecast::isMeasured).isPresent();
    }

    private static String rounded(double nanos, Interval interval) {
        return Numbers.within(nanos, (interval.high() - interval.low()) / 2);
    }

    private static Interval interval(Contest contest, Assessment rival) {
        return contest.difference(rival).flatMap(MedianDifference::interval).orElse(Interval.UNKNOWN);
    }

    /** Returns why a configuration that passes is not recommended, if its short timeouts lack evidence. */
    public Optional<String> whyUnproven(Assessment one) {
        return facts.evaluation().contest(one.cell()).filter(contest -> contest.isUnproven(one)).map(contest -> {
            if (contest.best().isEmpty() || contest.saving(one) <= 0) {
                return "Its";
            }
            Interval range = interval(contest, one);
            return "Saves " + saving(contest, one) + (range.low() > 0 && range.bounded() && !contest.hasForecasts(one)
                    ? " (95% CI " + rounded(range.low(), range) + " to " + rounded(range.high(), range)
                            + ")"
                    : "") + ", but its";
        }).map(start -> start + " short timeouts may cause spurious elections at your sites.");
    }

    /** Returns the advice if the best setting is shorter than a baseline that was not tested. */
    public Optional<String> untestedBaseline() {
        return contests().stream().filter(contest -> contest.basis() == Contest.Basis.UNTESTED_BASELINE)
                .map(ToleranceText::best).findFirst()
                .map(best -> "Keep " + (best.baseline().current() ? "your current" : "the default")
                        + " timeouts until a run compares them with " + name(best));
    }

    private static Optional<Tolerance> silence(Assessment one) {
        return one.figures().tolerances().get(DisturbanceKind.SILENCE);
    }

    /** Returns what the forecasts leave out, and how much longer to record. */
    List<String> doubts() {
        Stream<String> missing = new ForecastText(facts, this::name).limits();
        Stream<String> objectives = facts.featured().stream().flatMap(one -> objective(one.cell()).stream());
        Stream<String> choices = contests().stream().flatMap(contest -> choice(contest).stream()).distinct();
        return Stream.of(missing, objectives, choices).flatMap(Function.identity()).toList();
    }

    private Optional<String> objective(Cell cell) {
        return facts.evaluation().of(cell).result(Criterion.SPURIOUS_ELECTIONS).filter(CriterionResult::open)
                .flatMap(result -> facts.figures(cell).forecast().flatMap(forecast -> longer(forecast,
                        forecast.recordingToDecide(result.limit().value()),
                        "decide the limit on spurious elections for " + name(facts.evaluation().assessment(cell)))));
    }

    /** Says how certain the recommendation is, or how to decide it. */
    private Optional<String> choice(Contest contest) {
        Optional<Assessment> unproven = contest.alternative();
        if (unproven.isEmpty()) {
            return contest.rivals().stream().filter(rival -> rival.passes() && contest.isForecast())
                    .min(Comparator.comparingDouble(Assessment::yearlyDowntime))
                    .map(rival -> place(contest, odds(best(contest), rival)));
        }
        Assessment shorter = unproven.get();
        if (!isMeasured(shorter)) {
            return Optional.of("To decide on short timeouts, measure your sites with 'longhaul record'.");
        }
        return Optional.of(best(contest)).filter(any -> contest.hasForecasts(shorter))
                .map(safe -> place(contest, odds(shorter, safe)));
    }

    private String odds(Assessment better, Assessment worse) {
        Forecast own = better.figures().forecast().orElseThrow();
        Forecast rival = worse.figures().forecast().orElseThrow();
        OptionalDouble more = own.recordingToBeat(rival).stream().filter(Double::isFinite).findFirst();
        return longer(own, more, "confirm that " + name(better) + " beats " + name(worse))
                .orElse(name(better) + " has less downtime than " + name(worse) + " in "
                        + (int) (100 * own.winShare(rival)) + "% of the forecast's draws."
                        + (own.beats(rival) ? "" : " That does not decide; more trials would narrow the forecast."));
    }

    /** Returns how much longer to record for a goal, unless {@code more} is empty. */
    public static Optional<String> longer(Forecast forecast, OptionalDouble more, String goal) {
        return more.stream().mapToObj(nanos -> "The recording (" + Numbers.duration(forecast.recorded())
                + ") is too short to " + goal + ". " + (Double.isFinite(nanos)
                        ? "At the rates so far, record for another "
                                + Words.count((long) Math.ceil(nanos / Forecast.DAY), "day", "days") + "."
                        : "At the rates so far, no practical recording would."))
                .findFirst();
    }

    /** Returns whether the expected yearly downtime has decided every recommendation. */
    public boolean isForecast() {
        return !contests().isEmpty() && contests().stream().allMatch(Contest::isForecast);
    }

    private List<Contest> contests() {
        return facts.evaluation().contests().stream().filter(contest -> !contest.best().isEmpty()).toList();
    }

    private static Assessment best(Contest contest) {
        return contest.best().get(0);
    }

    private String place(Contest contest, String clause) {
        return facts.evaluation().rankings().size() > 1 ? "In " + contest.topology() + ", " + clause : clause;
    }

    /** Returns a configuration's name, with its timeouts if the run compares them. */
    public String name(Assessment one) {
        Cell cell = one.cell();
        if (facts.comparesTimeouts() && facts.systems().size() == 1) {
            return facts.text(cell);
        }
        boolean tuned = facts.analysis.cells().stream().map(CellResult::cell)
                .anyMatch(other -> other.system().equals(cell.system()) && !other.timeouts().equals(cell.timeouts()));
        return names.of(cell) + (tuned && names.of(cell).equals(names.system(cell)) ? " at default timeouts" : "");
    }
}
