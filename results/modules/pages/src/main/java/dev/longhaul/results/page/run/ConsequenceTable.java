package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.DataSites;
import dev.longhaul.results.figure.YearlyForecast;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;

/** What it means to run each candidate: where its secrets are stored, and its elections and downtime a year. */
record ConsequenceTable(Facts facts, List<Product> products) {
    private static final String NO_FORECAST = "No forecast";
    private static final double FEWEST_ELECTIONS = 0.1;

    void write(Section section) {
        boolean hasRates = products.stream().map(this::topology)
                .anyMatch(one -> !one.failures().isEmpty() || !one.disturbances().isEmpty());
        if (hasRates) {
            withForecasts(section);
        } else if (!products.isEmpty()) {
            sitesAlone(section);
            section.note("No forecast of downtime a year without your sites’ failure rates.");
        }
    }

    private void sitesAlone(Section section) {
        List<DataSites> distinct = products.stream().map(this::dataSites).distinct().toList();
        DataSites first = distinct.getFirst();
        if (distinct.size() == 1 && first.storing().equals(first.running())) {
            section.statements(Map.of(stored(), Prose.of("Stored in " + Words.list(first.storing())
                    + (products.size() == 1 ? "." : " by all candidates."))));
            return;
        }
        Grid grid = grid();
        products.forEach(product -> grid.row(List.of(Value.of(product.name()), sites(product))));
        section.grid(grid);
    }

    private void withForecasts(Section section) {
        Grid grid = grid("Spurious elections a year", "Write downtime a year");
        Set<String> notes = new LinkedHashSet<>();
        List<String> blindSpots = new ArrayList<>();
        for (Product product : products) {
            YearlyForecast year = YearlyForecast.of(facts.analysis.run(), product.figures());
            grid.row(List.of(Value.of(product.name()), sites(product), elections(product, year),
                    downtime(product, year)));
            notes.add(rates(topology(product)));
            blindSpots.addAll(year.blindSpots());
        }
        if (!blindSpots.isEmpty()) {
            String example = Set.copyOf(blindSpots).size() > 1 ? "for example, " : "";
            notes.add("“Over” is a lower bound, for lack of data: " + example + blindSpots.getFirst() + ".");
        }
        section.grid(grid).note(String.join(" ", notes).strip());
    }

    private Grid grid(String... forecasts) {
        Stream<String> head = Stream.concat(Stream.of("Candidate", stored() + " stored in"), Stream.of(forecasts));
        return new Grid(head.map(Value::of).toList()).compact().styled("consequences");
    }

    private DataSites dataSites(Product product) {
        return DataSites.of(facts.header(), topology(product), product.cell());
    }

    private WorldRecord topology(Product product) {
        return facts.world(product.cell().world()).orElseThrow();
    }

    private String stored() {
        boolean secrets = facts.header().systems().stream().map(SystemRecord::category)
                .anyMatch("secrets manager"::equalsIgnoreCase);
        return secrets ? "Secrets" : "Data";
    }

    private Value sites(Product product) {
        DataSites sites = dataSites(product);
        if (sites.storing().isEmpty()) {
            return Value.missing("Not recorded").note("runs in " + String.join(", ", sites.running()));
        }
        List<String> others = sites.serving().stream().filter(site -> !sites.storing().contains(site)).toList();
        return Value.of(String.join(", ", sites.storing()))
                .note(others.isEmpty() ? "" : "also handled in " + String.join(", ", others));
    }

    private Value elections(Product product, YearlyForecast year) {
        Estimate elections = year.elections();
        if (!elections.measured()) {
            return Value.missing(NO_FORECAST).note(topology(product).disturbances().isEmpty()
                    ? "for lack of rates of disturbances"
                    : "for lack of a test of disturbances");
        }
        if (elections.beyond() && elections.low() < FEWEST_ELECTIONS) {
            return Value.missing(NO_FORECAST).note("for lack of data");
        }
        boolean rare = elections.value() > 0 && elections.value() < FEWEST_ELECTIONS;
        return Value.of(rare ? "under " + FEWEST_ELECTIONS : amount(elections, Numbers::rough))
                .note(year.simulated() ? "simulated" : "");
    }

    private Value downtime(Product product, YearlyForecast year) {
        List<String> lacking = new ArrayList<>();
        if (topology(product).failures().isEmpty()) {
            lacking.add("failures");
        }
        year.missingFailures().forEach(kind -> lacking.add(name(kind, true)));
        if (!year.downtime().measured()) {
            return Value.missing(NO_FORECAST).note(topology(product).failures().isEmpty()
                    ? "for lack of rates of failures"
                    : "for lack of tests of " + Words.list(lacking));
        }
        if (!year.coversDisturbances()) {
            lacking.add("disturbances");
        }
        String operator = product.assessment().needsOperator() ? FigureText.OPERATOR : "";
        return Value.of(operator + amount(year.downtime(), Numbers::about))
                .note(lacking.isEmpty() ? "" : "without " + Words.list(lacking));
    }

    /** The best estimate of a lower bound may be too high, so only its lower confidence limit is a minimum. */
    private static String amount(Estimate estimate, DoubleFunction<String> format) {
        return estimate.beyond() ? "over " + format.apply(estimate.low()) : format.apply(estimate.value());
    }

    /** Says what the forecast rests on, and which of that nobody measured. */
    private static String rates(WorldRecord topology) {
        List<String> inputs = new ArrayList<>();
        List<FailureRate> failures = topology.failures().stream().filter(rate -> rate.perYear() > 0).toList();
        if (!failures.isEmpty()) {
            inputs.add(Words.list(failures.stream()
                    .map(rate -> Numbers.significant(rate.perYear()) + " " + name(rate.kind(), rate.perYear() != 1))
                    .toList()) + " a year (" + origin(failures.stream().map(FailureRate::measured).toList()) + ")");
        }
        if (!topology.disturbances().isEmpty()) {
            inputs.add("brief disturbances, such as network silences, at "
                    + origin(topology.disturbances().stream().map(Series::measured).toList()) + " rates");
        }
        return inputs.isEmpty() ? "" : "The forecast covers only " + String.join(", and ", inputs) + ".";
    }

    private static String origin(List<Boolean> measured) {
        if (!measured.contains(false)) {
            return "measured";
        }
        return measured.contains(true) ? "partly assumed" : "assumed";
    }

    private static String name(TrialKind failure, boolean plural) {
        if (failure == TrialKind.REGION_LOSS) {
            return plural ? "site losses" : "site loss";
        }
        return Words.kind(failure) + (plural ? "s" : "");
    }
}
