package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.RunTotals;
import dev.longhaul.results.figure.SimulationInputs;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Difference;
import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.BarChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether the simulation agrees with the real trials, and the figures that only the simulation has. */
record SimulationSection(Configurations run) {
    void write(Section section) {
        List<CellResult> simulated = run.all().stream().filter(one -> one.twin().isPresent()).toList();
        if (simulated.isEmpty()) {
            return;
        }
        chart().ifPresent(section::chart);
        section.text("The simulation runs the built-in node’s code over modeled links and disks, so it can run enough "
                + "trials to find rare events that a few real trials would miss. " + Words.SIMULATED_RATES + " "
                + comparisons());
        List<String> distrusted = simulated.stream().filter(one -> simulation(one).disagrees())
                .map(one -> run.name(one.cell())).toList();
        if (!distrusted.isEmpty()) {
            section.warning(Prose.of("In some configurations, the simulated and real results differ by more than "
                    + "chance can explain. Their verdicts therefore use only the real trials. The affected "
                    + "configurations are: " + String.join("; ", distrusted) + "."));
        }
        Tables.collapsed(section, "simulation-agreement", "Real and simulated figures compared", "Longhaul divides "
                + "each simulated figure by the real one and computes the 95% CI of this ratio. The figures match if "
                + "the whole CI is between 0.9 and 1.1. The figures also match if the CI includes 1 and is between "
                + "0.8 and 1.2. Otherwise, the figures differ if the CI excludes 1. Even with "
                + "an accurate simulation, about one comparison in 20 shows a difference by chance. Longhaul "
                + "therefore checks each difference again with a wider CI (Bonferroni correction). If the difference "
                + "remains, Longhaul ignores the simulation when it decides whether that configuration "
                + "passes.", agreement(simulated));
        section.details("simulated-failover", "Simulated failover").table("Simulated failover", failovers(simulated))
                .table("Simulated node failures", nodeFailures(simulated));
        section.details("simulated-steady-state", "Simulated steady state").table("Simulated steady state",
                steadyState(simulated));
        List<String> missing = run.all().stream().filter(one -> one.twin().isEmpty()).map(one -> run.name(one.cell()))
                .toList();
        Tables.collapsed(section, "simulation-inputs", "Inputs and size of each simulation",
                missing.isEmpty() ? "" : "Not simulated: " + String.join("; ", missing) + ".", inputs(simulated));
    }

    private static Twin simulation(CellResult configuration) {
        return configuration.twin().orElseThrow();
    }

    private String comparisons() {
        RunTotals totals = new RunTotals(run.facts().analysis.figures());
        List<String> parts = Stream.of(Words.count(totals.comparisons(Difference.Answer.SAME), "matches", "match"),
                Words.count(totals.comparisons(Difference.Answer.DIFFERENT), "differs", "differ"),
                Words.count(totals.comparisons(Difference.Answer.NOT_ENOUGH), "has", "have")
                        + " too few real trials for a comparison")
                .filter(part -> !part.startsWith("0 ")).toList();
        return parts.isEmpty()
                ? "No real trial measured a figure that the simulation could be compared with."
                : "Longhaul checks the simulated figures against the real trials. Of all "
                        + "comparisons, " + Words.list(parts) + ".";
    }

    private static Optional<Difference> afterKill(CellResult one) {
        return one.twin().flatMap(simulation -> simulation.agreement(Difference.Figure.TIME_TO_LEADER, "kill"))
                .filter(difference -> Double.isFinite(difference.quotient()));
    }

    private Optional<Picture> chart() {
        List<CellResult> compared = run.shown(one -> afterKill(one).isPresent());
        List<BarChart.Bar> bars = new ArrayList<>();
        for (CellResult one : compared) {
            Difference difference = afterKill(one).orElseThrow();
            bars.add(new BarChart.Bar(run.name(one.cell()), run.color(one), difference.quotient(),
                    difference.ratio().low(), difference.ratio().high(), 1, Numbers.times(difference.quotient())));
        }
        String title = "Simulated ÷ real median time to leader after a leader kill";
        String description = "A bar that ends at the dashed line means that the simulation and the real trials have "
                + "the same median. Each bar is a ratio: the simulated median divided by the real median. A whisker "
                + "shows the 95% CI of that ratio.";
        return bars.isEmpty()
                ? Optional.empty()
                : Optional.of(new Picture("simulated-ratio", title, description, BarChart.draw("simulated-ratio", title,
                        description, "ratio (dashed: equal; whisker: 95% CI)", bars), false, ratios(compared))
                        .orSentence(bars));
    }

    private Table ratios(List<CellResult> compared) {
        Table table = new Table("Configuration", "Simulated ÷ real (95% CI)");
        compared.forEach(one -> table.row(run.name(one.cell()), ratio(afterKill(one).orElseThrow())));
        return table;
    }

    private Table agreement(List<CellResult> simulated) {
        Table table = new Table("Configuration", "Figure", "Real", "n", "Simulated", "Simulated ÷ real (95% CI)",
                "Result");
        for (CellResult one : simulated) {
            for (Difference difference : simulation(one).agreement()) {
                boolean rate = difference.figure() == Difference.Figure.ELECTIONS;
                table.row(run.name(one.cell()), rate ? "elections" : figure(difference),
                        rate ? seen(one.quiet().elections()) : Tables.time(difference.before()),
                        Tables.count(difference.nBefore()),
                        rate ? seen(simulation(one).elections()) : Tables.time(difference.after()), ratio(difference),
                        switch (difference.answer()) {
                            case SAME -> "matches";
                            case DIFFERENT -> "differs";
                            case NOT_ENOUGH -> "too few trials";
                        });
            }
        }
        return table;
    }

    private static String figure(Difference difference) {
        return (difference.figure() == Difference.Figure.MEAN_TIME_TO_LEADER ? "mean" : "median") + " time to leader, "
                + Words.kind(TrialKind.valueOf(difference.about().toUpperCase(Locale.ROOT)));
    }

    private static Table.Cell seen(Rate rate) {
        return Table.Cell.of(Numbers.count(rate.events()) + " in " + Numbers.duration(rate.nanos()), rate.perDay());
    }

    private static Table.Cell ratio(Difference difference) {
        Interval interval = difference.ratio();
        return !Double.isFinite(difference.quotient())
                ? Tables.NONE
                : Table.Cell.of(Numbers.significant(difference.quotient()) + (interval.bounded()
                        ? " (" + Numbers.significant(interval.low()) + "–" + Numbers.significant(interval.high()) + ")"
                        : ""), difference.quotient());
    }

    private Table failovers(List<CellResult> simulated) {
        Table table = new Table("Configuration", "Fault", "n", "Median time to leader (95% CI)", "p90", "p99",
                "Stale leaders", "Longest stale leader");
        for (CellResult one : simulated.stream().filter(one -> !one.leaderless()).toList()) {
            for (Twin.Loss loss : simulation(one).losses()) {
                Sample sample = loss.timeToLeader();
                table.row(run.name(one.cell()), Words.kind(loss.kind()), Tables.size(sample),
                        Tables.quantile(sample.median()), Tables.quantile(sample.p90()), Tables.quantile(sample.p99()),
                        Tables.count(loss.dualLeaders()), Tables.timeIfAny(loss.dualLongest()));
            }
        }
        return table;
    }

    private Table nodeFailures(List<CellResult> simulated) {
        Table table = new Table("Configuration", "Fault", "p99 time to first write, slowest region",
                "Failures after which writes did not resume, by region (all faults)");
        for (CellResult one : simulated.stream().filter(CellResult::leaderless).toList()) {
            String unserved = simulation(one).lostRegions().stream().map(lost -> lost.region() + ": "
                    + Numbers.count(lost.unserved()) + " of " + Numbers.count(lost.losses()))
                    .collect(Collectors.joining("; "));
            simulation(one).losses().forEach(loss -> table.row(run.name(one.cell()), Words.kind(loss.kind(), true),
                    Tables.timeIfAny(loss.firstWriteP99()), unserved));
        }
        return table;
    }

    private Table steadyState(List<CellResult> simulated) {
        Table table = new Table("Configuration", "Simulated time", "Elections per day (95% CI)", "Spurious per day",
                "Campaigns per day", "Failed campaigns", "Unfinished elections", "Time without a leader per year",
                "Latency spikes");
        for (CellResult one : simulated) {
            Twin state = simulation(one);
            if (state.quiet() > 0 && !one.leaderless()) {
                table.row(run.name(one.cell()), Tables.time(state.quiet()), Tables.perDay(state.elections()),
                        Tables.perDay(state.spurious()), Tables.perDay(state.campaigns()),
                        Tables.count(state.failedRounds()), Tables.count(state.open()),
                        Tables.time(state.leaderlessPerYear()), Tables.count(state.episodes()));
            }
        }
        return table;
    }

    private Table inputs(List<CellResult> simulated) {
        Table table = new Table("Configuration", "Events", "Run time", "Median disk sync", "Seed", "RTTs");
        for (CellResult one : simulated) {
            SimulationInputs inputs = SimulationInputs.of(run.facts().analysis.run(), one.cell());
            table.row(run.name(one.cell()), Tables.count(simulation(one).events()), Tables.time(simulation(one).wall()),
                    Tables.median(inputs.diskSyncs()), Long.toString(simulation(one).seed()),
                    inputs.measuredRtts().isEmpty()
                            ? "as configured"
                            : inputs.measuredRtts().entrySet().stream()
                                    .map(pair -> pair.getKey() + " " + Numbers.duration(pair.getValue()))
                                    .collect(Collectors.joining(", ", "as measured: ", "")));
        }
        return table;
    }
}
