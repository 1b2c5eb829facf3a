package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ToleranceSection;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of the first screen. Each column has one statistic, and a missed limit is marked beneath it. */
record CandidateTable(Facts facts, List<Product> products) {
    /** With the name and the verdict, the table has seven columns. */
    private static final int MOST_FIGURES = 5;

    private record Shown(Value head, String section, Function<Product, Answer> answer) {}

    Grid grid() {
        List<Shown> columns = columns().filter(this::measured).limit(MOST_FIGURES).toList();
        Grid grid = new Grid(row(Value.of("Candidate"), columns.stream().map(Shown::head), Value.of("Verdict")))
                .styled("candidates");
        for (Product product : products) {
            grid.row(row(Value.of(product.name()).highlight(product.best()),
                    columns.stream().map(one -> one.answer.apply(product).brief(product.cell()).link(one.section)),
                    Value.of(product.status().label()).status(product.status()).link("verdicts")
                            .note(product.best() ? "Recommended" : "")));
        }
        return grid;
    }

    private static List<Value> row(Value name, Stream<Value> figures, Value verdict) {
        return Stream.of(Stream.of(name), figures, Stream.of(verdict)).flatMap(Function.identity()).toList();
    }

    private boolean measured(Shown column) {
        return products.stream().anyMatch(one -> column.answer.apply(one).isInformative());
    }

    private Stream<Shown> columns() {
        Shown downtime = ScenarioFigures.onlySchedules(facts.analysis.figures())
                ? new Shown(Value.of("Write downtime"), RecordPage.ID,
                        one -> withMissedRto(one, one.plain(Figures.SCHEDULE_DOWNTIME)))
                : new Shown(Value.of("Write downtime").note("median, worst faults"), "downtime",
                        one -> withStall(one, withMissedRto(one, downtime(one))));
        if (!measured(downtime)) {
            // The run was about something else, such as recovery or data size.
            return Column.headline(facts).stream()
                    .map(column -> new Shown(column.heading(facts, products), column.section(), column.answer()));
        }
        return Stream.of(downtime, new Shown(Value.of("Lost writes"), "safety", Product::lostWrites), elections(),
                new Shown(Column.LATENCY.heading(facts, products).note("median, worst route"), "cost",
                        one -> withMissed(one, Criterion.WRITE_FACTOR, one.writeLatency())),
                new Shown(Value.of("Manual steps"), "cost", Product::manualSteps));
    }

    private Answer downtime(Product product) {
        Assessment assessment = product.assessment();
        Sample times = assessment.rankedDowntime();
        if (times.isEmpty()) {
            return Answer.missing(Answer.NOT_MEASURED);
        }
        List<TrialKind> faults = assessment.rankedFaults();
        int kept = faults.stream().mapToInt(fault -> product.figures().writeDowntime(fault).n()).sum();
        if (kept == 0 && !assessment.passes()) {
            return Answer.missing("No valid trial").brief(product.rankedFaults() + ", " + times.n() + " discarded");
        }
        boolean valid = times.n() == kept;
        String median = Words.middle(times);
        FigureValue yearly = product.figures().get(Figures.EXPECTED_DOWNTIME);
        return (assessment.needsOperator() ? Answer.names(FigureText.OPERATOR + median) : Answer.of(median))
                .figure(valid && faults.size() == 1 ? Figures.writeDowntime(faults.get(0)).key() : "")
                .brief(product.rankedFaults() + ", n = " + times.n()
                        + (valid ? "" : ", including " + (times.n() - kept) + " discarded")
                        + (Assessment.bimodal(times) ? "; range " + Answer.typical(times) : "")
                        + fewerFaults(product) + (yearly.measured() && yearly.note().isEmpty()
                                ? "; expected " + FigureText.value(Figures.EXPECTED_DOWNTIME, yearly) + " a year"
                                : ""));
    }

    /** The worst of fewer faults may look better than it is. */
    private String fewerFaults(Product product) {
        List<String> lacking = Failovers.FAULTS.stream()
                .filter(fault -> product.assessment().applies(fault) && product.figures().writeDowntime(fault).isEmpty()
                        && !product.assessment().rankedFaults().contains(fault)
                        && products.stream().anyMatch(other -> !other.figures().writeDowntime(fault).isEmpty()))
                .map(fault -> Words.kind(fault, facts.header(), product.cell())).toList();
        return lacking.isEmpty() ? "" : "; no figure for " + String.join(" or ", lacking);
    }

    /** Writes that stay down outweigh a missed RTO. */
    private static Answer withStall(Product product, Answer median) {
        return Targets.worst(product.figures().result().targets().lasting())
                .map(worst -> Words.longest(worst.writes()) + " after the " + ServiceText.fault(worst)
                        + share(Optional.of(worst)))
                .or(() -> Figures.WRITE_DOWNTIME.stream()
                        .flatMap(figure -> FigureText.stall(figure, product.figures()).stream()).findFirst())
                .map(text -> median.mark(Status.FAIL, text)).orElse(median);
    }

    private static String share(Optional<FaultRow> trial) {
        return trial.flatMap(FaultRow::partial).map(failed -> ", " + ProbeText.partial(failed)).orElse("");
    }

    private static Answer withMissedRto(Product product, Answer median) {
        return product.assessment().evaluation().result(Criterion.RTO).flatMap(CriterionResult::worstMiss)
                .map(worst -> median.mark(Status.MISSES_OBJECTIVE, longestOutage(product, worst))).orElse(median);
    }

    private static String longestOutage(Product product, Claim rto) {
        // The RTO also limits other requests, whose outage must not pass for one of writes.
        return rto.otherRequests()
                .map(failing -> ProbeText.requests(failing.kind()) + " down " + Words.longest(rto.observed())
                        + ProbeText.reason(failing.reason()))
                .orElse("longest " + Words.longest(rto.observed()))
                + share(ServiceText.partial(product.figures().result().targets(), rto.kinds().get(0), rto.observed()))
                + "; RTO " + Numbers.duration(product.assessment().goals().service());
    }

    /** A forecast says the most about elections, and a count in a few quiet minutes the least. */
    private Shown elections() {
        Figure figure = Stream.of(Figures.EXPECTED_ELECTIONS, Figures.TOLERANCE)
                .filter(one -> products.stream().anyMatch(product -> product.figures().get(one).measured()))
                .findFirst().orElse(Figures.SPURIOUS_ELECTIONS);
        return new Shown(Value.of(figure.label()).note(figure == Figures.TOLERANCE
                ? "silence until an election"
                : figure == Figures.SPURIOUS_ELECTIONS ? "in steady state only" : figure.scope().text()),
                figure == Figures.SPURIOUS_ELECTIONS ? "verdicts" : ToleranceSection.ID,
                one -> withMissed(one, Criterion.SPURIOUS_ELECTIONS, one.plain(figure)));
    }

    private static Answer withMissed(Product product, Criterion objective, Answer figure) {
        DoubleFunction<String> text = objective == Criterion.WRITE_FACTOR
                ? factor -> Numbers.times(factor) + " minimum"
                : rate -> Numbers.significant(rate) + " elections a day";
        return product.assessment().evaluation().result(objective).filter(CriterionResult::missed)
                .map(result -> figure.mark(Status.MISSES_OBJECTIVE,
                        text.apply(result.value()) + "; limit " + Numbers.significant(result.limit().value())))
                .orElse(figure);
    }
}
