package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.ApplicationFigures;
import dev.longhaul.results.figure.Capacity;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.Impacts;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.Measurement.Latency;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.verdict.Applicability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The application's results in sentences, for the console and the pages. */
public record ApplicationText(Facts facts) {

    /** Returns whether the run measured nothing else, so that these results are its answer. */
    public boolean isWholeRun() {
        return new Applicability(facts.header()).onlyMeasuresApplication();
    }

    List<Cell> cells() {
        return facts.analysis.cells().stream().map(CellResult::cell).filter(cell -> !figures(cell).isEmpty()).toList();
    }

    ApplicationFigures figures(Cell cell) {
        return facts.figures(cell).application();
    }

    String system(Cell cell) {
        return new ChoiceNames(facts.header()).of(cell);
    }

    String name(Cell cell) {
        return system(cell) + (facts.header().existingCluster(cell) ? "" : " in " + ChoiceNames.topology(cell));
    }

    /** Returns the title of a run that measured nothing else: its most costly operation. */
    public Optional<String> title() {
        if (!isWholeRun()) {
            return Optional.empty();
        }
        return cells().stream().flatMap(cell -> figures(cell).nearest().stream().map(one -> Map.entry(cell, one)))
                .max(Comparator.comparingLong(entry -> entry.getValue().requests().p50()))
                .map(slowest -> title(slowest.getKey(), slowest.getValue()))
                .or(() -> Optional.of("The latency of the operations was not measured"));
    }

    private String title(Cell cell, Latency slowest) {
        ApplicationFigures figures = figures(cell);
        return name(cell) + ": " + slowest.operation() + " takes " + Numbers.duration(slowest.requests().p50())
                + figures.roundTrips(slowest).map(trips -> " (" + roundTrips(trips) + ")").orElse("")
                + figures.capacity(slowest.operation()).map(own -> ", and reaches " + rate(own))
                        .or(() -> figures.capacity(Measurement.MIX).map(mix -> ", and the mix reaches " + rate(mix)))
                        .orElse("");
    }

    static String roundTrips(ApplicationFigures.RoundTrips trips) {
        return (trips.upperBound() ? "up to " : "") + trips.count()
                + (trips.count() == 1 ? " round trip" : " round trips");
    }

    static String rate(Capacity capacity) {
        return (capacity.lowerBound() ? "over " : "") + Numbers.count(capacity.rate()) + "/s";
    }

    static String limit(Capacity capacity) {
        return "limit: " + switch (capacity.limit()) {
            case NETWORK -> "network";
            case CLUSTER -> "network or product";
            case REJECTIONS -> "rejections";
            case HOST -> "host CPUs";
            case CLIENT -> "Longhaul's client";
            case RATE_CAP -> "rate cap";
            case UNKNOWN -> "unknown";
        };
    }

    /** Explains the terms of the tables that the run has. */
    public String legend() {
        boolean latencies = cells().stream().anyMatch(cell -> !figures(cell).nearest().isEmpty());
        return ((latencies
                ? "Medians are of single requests from the fastest region. Round trips are between regions. "
                : "")
                + cells().stream().flatMap(cell -> figures(cell).lines(LoadStep.class))
                        .map(step -> "Throughput is the highest rate from all regions with a p99 within "
                                + Numbers.duration(step.p99Limit()) + " and at most "
                                + Numbers.percent(step.errorLimit())
                                + " errors. A rate with 'over' is a lower bound, and cannot rank products.")
                        .distinct().collect(Collectors.joining(" ")))
                .strip();
    }

    /** Returns what would have survived the faults, for each configuration. */
    public List<String> advice() {
        return cells().stream().filter(cell -> figures(cell).impacts().trials() > 0).map(this::advice).toList();
    }

    private String advice(Cell cell) {
        Impacts impacts = figures(cell).impacts();
        long retries = impacts.of(Impact::retriesNeeded).getMax();
        long hung = impacts.of(Impact::hung).getSum();
        boolean open = impacts.retryBudget().times().censoredCount() > 0;
        List<String> enough = new ArrayList<>(
                List.of("a retry budget of " + Words.longest(impacts.retryBudget().times())
                        + (retries == 0 || open ? "" : " (" + Words.count(retries, "retry", "retries") + ")")));
        if (hung > 0) {
            enough.add("a timeout per attempt (" + Words.count(hung, "request", "requests") + " hung)");
        }
        if (impacts.minimumTtl().measured()) {
            enough.add("a TTL of " + FigureText.value(Figures.MINIMUM_TTL, impacts.minimumTtl()));
        }
        String cure = open
                ? "Not every outage ended, so clients need " + Words.list(enough)
                : Words.sentence(Words.list(enough)) + " would cover every measured fault";
        Map<String, Long> rejected = impacts.rejected();
        long hopeless = rejected.values().stream().mapToLong(Long::longValue).sum();
        if (hopeless > 0) {
            cure = "The client never retries the rejections (" + statuses(rejected) + ")"
                    + (hopeless == impacts.failed().count()
                            ? ", so more retries would not help"
                            : ". " + cure + " apart from those");
        }
        return name(cell) + ": " + share(impacts.failed()) + " requests failed"
                + (impacts.expired().measured() ? " and " + share(impacts.expired()) + " leases expired" : "")
                + " in the connected regions. " + cure + " (n = " + impacts.trials() + ").";
    }

    /** Returns "1,204 with status 429 and 3 without a status". */
    private static String statuses(Map<String, Long> counts) {
        return Words.list(
                counts.entrySet().stream().map(count -> Numbers.count(count.getValue()) + switch (count.getKey()) {
                    case Measurement.NO_STATUS -> " without a status";
                    case Measurement.REFUSED -> " refused";
                    default -> " with status " + count.getKey();
                }).toList());
    }

    private static String share(FigureValue value) {
        return Numbers.count(value.count()) + " of " + Numbers.count(value.total());
    }

    /** Returns retry storms, doubtful figures, and why trials did not count. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        for (Cell cell : cells()) {
            Impacts impacts = figures(cell).impacts();
            String of = " of " + Words.count(impacts.trials(), "trial", "trials");
            long storms = impacts.trials(one -> one.storm() > 0);
            if (storms > 0) {
                warnings.add(name(cell) + ": a retry storm outlasted its fault in " + storms + of + ", by "
                        + Numbers.duration(impacts.of(Impact::storm).getMax())
                        + " or more. Use fewer retries or a longer backoff.");
            }
            if (impacts.trials(Impact::limited) > 0) {
                warnings.add(name(cell) + ": the host, Longhaul's client or the rate cap limited the application in "
                        + impacts.trials(Impact::limited) + of
                        + ", so its times may be too long and its counts too low."
                        + " Lower -Dapp.rate.");
            }
            figures(cell).capacities().stream().filter(capacity -> !capacity.statuses().isEmpty())
                    .forEach(capacity -> warnings.add(name(cell) + ": in the throughput search for " + capacity.load()
                            + ", requests failed: " + statuses(capacity.statuses()) + "."));
            figures(cell).lines(Measurement.Expiry.class).filter(life -> life.expired() == 0).limit(1)
                    .forEach(life -> warnings.add(
                            expiry(cell, life) + " So only leases that the client gives up can show during faults."));
            figures(cell).slowest().filter(ApplicationFigures::failsOften)
                    .ifPresent(one -> warnings.add(name(cell) + ": "
                            + one.operation() + " from " + one.client() + " failed under a light load ("
                            + one.requests().succeeded() + " of " + one.requests().total() + " succeeded)."));
        }
        facts.analysis.run().trials().stream()
                .filter(trial -> trial.kind().measuresApplication() && !trial.reason().isEmpty()
                        && !facts.figures(trial.cell()).disruptions().unrecovered().contains(trial))
                .map(trial -> name(trial.cell()) + (trial.valid() ? ": " : ": a trial was discarded: ") + trial.reason()
                        + ".")
                .distinct()
                .forEach(warnings::add);
        return warnings;
    }

    String expiry(Cell cell, Measurement.Expiry life) {
        return name(cell) + ": without renewal, a lease that asked for a TTL of " + Numbers.duration(life.ttl())
                + " was valid after " + Numbers.duration(life.alive())
                + (life.expired() == 0 ? "." : ", and had expired after " + Numbers.duration(life.expired()) + ".");
    }
}
