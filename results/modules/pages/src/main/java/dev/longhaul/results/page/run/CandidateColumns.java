package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.FailedWrites;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.LoadText;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Goals;
import dev.longhaul.results.verdict.JudgedOutage;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.TestedLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The summary's columns for candidates that are judged by an RTO and an RPO. */
record CandidateColumns(Facts facts, List<Product> products) {
    /** Returns the columns that some row has a figure for. */
    List<SummaryTable.Column> all() {
        Goals goals = Goals.of(facts.header().objectives());
        Optional<Long> stated = Optional.ofNullable(facts.header().objectives().get(Criterion.LOAD.key()));
        List<SummaryTable.Column> columns = new ArrayList<>();
        add(columns, Value.of("Worst outage").note("tested faults; RTO " + Numbers.duration(goals.service())),
                FailureGrid.ID, this::worstOutage);
        add(columns, Value.of("Typical downtime").note("writes; median"), "downtime", this::typicalDowntime);
        add(columns, Value.of("Lost writes"), "safety", Product::lostWrites);
        if (stated.isPresent()) {
            add(columns, Value.of("Carries " + Numbers.count(stated.get()) + "/s").note("requests"), "candidates",
                    this::statedLoad);
        } else {
            add(columns, Value.of("Tested load").note("requests"), "candidates", this::testedLoad);
        }
        add(columns, Value.of("Read latency").note("median"), "cost", this::readLatency);
        add(columns, Column.LATENCY.heading(facts, products).note("median"), "cost", this::writeLatency);
        if (products.stream().anyMatch(product -> clients(product).loginShare() > 0)) {
            add(columns, Value.of("Login latency").note("median"), "downtime", this::logins);
        }
        add(columns, Value.of("Machines").note("one per process"), "cost", Product::machines);
        return columns;
    }

    private void add(List<SummaryTable.Column> columns, Value head, String section, Function<Product, Answer> answer) {
        if (products.stream().map(answer).anyMatch(Answer::isInformative)) {
            columns.add(new SummaryTable.Column(head, one -> answer.apply(one).brief(one.cell()).link(section)));
        }
    }

    private Answer worstOutage(Product product) {
        Failures failures = new Failures(facts, product.cell());
        List<JudgedOutage> all = failures.outages();
        Optional<JudgedOutage> found = failures.worst(all);
        if (found.isEmpty()) {
            return Answer.missing(Answer.NOT_MEASURED);
        }
        JudgedOutage worst = found.get();
        Optional<JudgedOutage> longer = failures.longerThanUndecided(worst, all);
        JudgedOutage shown = longer.orElse(worst);
        String doubt = longer.isPresent() ? failures.name(worst) + " may be longer" : "";
        String basis = "worst of " + all.size()
                + (CoverageText.mayBeWorse(facts, product.cell()) ? "; further faults could show worse" : "");
        String note = Stream.of(failures.name(shown), failures.qualifier(shown), doubt, basis)
                .filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
        Answer answer = Answer.names(failures.time(shown)).flag(true, failures.status(worst)).brief(note);
        return lowerLoad(facts, product).map(at -> answer.brief(at + "; " + note).terse(at)).orElse(answer);
    }

    /** An outage at a lower load may be shorter than at the stated one. */
    private static Optional<String> lowerLoad(Facts facts, Product product) {
        return TestedLoad.belowStated(facts.analysis.run(), product.cell()).map(load -> "at " + rate(load.rate()));
    }

    /** Returns a note on the load of the faults, or nothing if that was the stated one. */
    static String loadOfFaults(Facts facts, Product product) {
        return TestedLoad.belowStated(facts.analysis.run(), product.cell())
                .map(load -> "faults ran at a load of " + rate(load.rate())).orElse("");
    }

    private Answer typicalDowntime(Product product) {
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
        String operator = assessment.needsOperator() ? FigureText.OPERATOR : "";
        Answer answer = Answer.names(operator + Words.middle(times)).terse("n=" + times.n())
                .figure(valid && faults.size() == 1 ? Figures.writeDowntime(faults.getFirst()).key() : "")
                .brief(product.rankedFaults() + ", n = " + times.n()
                        + (valid ? "" : ", counting " + (times.n() - kept) + " discarded against it")
                        + (Assessment.bimodal(times) ? "; range " + Answer.typical(times) : "")
                        + fewerFaults(product) + (facts.isForCommittee() ? "" : yearly(product)));
        return Figures.WRITE_DOWNTIME.stream().flatMap(figure -> FigureText.stall(figure, product.figures()).stream())
                .findFirst().map(stall -> answer.mark(Status.FAIL, stall)).orElse(answer);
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

    private static String yearly(Product product) {
        FigureValue yearly = product.figures().get(Figures.EXPECTED_DOWNTIME);
        boolean complete = yearly.measured() && yearly.note().isEmpty()
                && !product.facts().evaluation().wasStopped(product.cell());
        return complete ? "; expected " + FigureText.value(Figures.EXPECTED_DOWNTIME, yearly) + " a year" : "";
    }

    private Answer statedLoad(Product product) {
        Optional<CriterionResult> load = product.assessment().evaluation().result(Criterion.LOAD);
        if (load.isEmpty()) {
            return Answer.missing(Answer.NOT_MEASURED);
        }
        String faults = loadOfFaults(facts, product);
        if (!load.get().missed()) {
            return load.get().met() ? Answer.of("Yes") : Answer.missing("Unknown").brief(faults);
        }
        String shown = load.get().finding().map(check -> "served " + rate(check.value())).orElse("not during a fault");
        return Answer.of("No").flag(true, Status.MISSES_OBJECTIVE)
                .brief(faults.isEmpty() ? shown : shown + "; " + faults);
    }

    private Answer testedLoad(Product product) {
        LoadText load = new LoadText(facts, product.cell());
        OptionalDouble rate = load.requestRate();
        if (rate.isEmpty()) {
            return Answer.missing(Answer.NOT_MEASURED);
        }
        Answer answer = Answer.of(rate(rate.getAsDouble()));
        if (load.finding().isPresent()) {
            return answer.brief("could not carry more");
        }
        return answer.brief(load.warning().isPresent() ? "limited by the host" : "");
    }

    private static String rate(double perSecond) {
        return Numbers.rough(perSecond) + "/s";
    }

    private Answer readLatency(Product product) {
        FigureValue reads = product.figures().get(Figures.READ_LATENCY);
        if (!reads.measured()) {
            return Answer.missing(Answer.NOT_MEASURED);
        }
        Answer latency = Answer.of(Words.middle(reads.times())).figure(Figures.READ_LATENCY.key());
        if (facts.ownState().contains(product.cell())) {
            return latency.brief("local reads");
        }
        List<String> missing = product.figures().coverage(Figures.READ_LATENCY).missing();
        return latency.brief(missing.isEmpty() ? "" : withoutLeaderIn(missing));
    }

    private static String withoutLeaderIn(List<String> sites) {
        return "not tested with the leader in " + String.join(" or ", sites);
    }

    private SystemRecord.Clients clients(Product product) {
        return facts.header().system(product.cell()).flatMap(SystemRecord::clients)
                .orElse(new SystemRecord.Clients(false, false, 0));
    }

    private Answer logins(Product product) {
        SystemRecord.Clients clients = clients(product);
        FigureValue downtime = product.figures().get(Figures.LOGIN_DOWNTIME);
        if (clients.loginShare() > 0 && !clients.logsIn()) {
            return Answer.missing(downtime.measured() ? "Only probed" : "No login").brief("a write replaced each");
        }
        FigureValue latency = product.figures().get(Figures.LOGIN_LATENCY);
        if (!latency.measured()) {
            return Answer.missing(Answer.NOT_MEASURED);
        }
        return Answer.of(Words.middle(latency.times())).figure(Figures.LOGIN_LATENCY.key())
                .brief(downtime.measured() ? loginOutage(downtime.times()) : "");
    }

    private static String loginOutage(Sample outages) {
        // Login probes are rare, so the proven time can be seconds short of the real one.
        return outages.longest() == 0 ? "no outage" : "down for at least " + Numbers.duration(outages.longest());
    }

    private Answer writeLatency(Product product) {
        Answer latency = product.writeLatency();
        List<String> missing = product.figures().coverage(Figures.WRITE_LATENCY).missing();
        if (!missing.isEmpty() && FailedWrites.of(product.figures().result()).isEmpty()) {
            // The route that is missing may be the slowest.
            latency.brief(withoutLeaderIn(missing));
        }
        return product.assessment().evaluation().result(Criterion.WRITE_FACTOR).filter(CriterionResult::missed)
                .map(result -> latency.mark(Status.MISSES_OBJECTIVE, Numbers.times(result.value()) + " minimum; limit "
                        + Numbers.significant(result.limit().value())))
                .orElse(latency);
    }
}
