package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.FailoverPhases;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.chart.CdfChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.StackChart;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The distribution and the phases of time to leader in one topology. */
record FailoverCharts(Configurations run, String topology) {
    /** More curves than this cannot be told apart, so further configurations get charts of their own. */
    private static final int PER_CHART = 4;
    /** With fewer trials a distribution says little, and the phases come first. */
    private static final int LEAST_FOR_CURVE = 6;
    private static final int TRIALS_PER_GROUP = 8;
    private static final Set<Integer> PERCENTILES_IN_TABLE = Set.of(1, 5, 10, 25, 50, 75, 90, 95, 99);
    private static final String AXIS = "seconds since the fault";

    List<Picture> all() {
        List<CellResult> measured = run.facts().usual(topology).stream()
                .filter(one -> !run.figures(one).timeToLeader().isEmpty()).toList();
        List<Picture> charts = new ArrayList<>();
        for (int i = 0; i < measured.size(); i += PER_CHART) {
            List<CellResult> part = measured.subList(i, Math.min(i + PER_CHART, measured.size()));
            int number = measured.size() <= PER_CHART ? 0 : i / PER_CHART + 1;
            boolean few = part.stream()
                    .allMatch(one -> run.figures(one).timeToLeader(TrialKind.KILL).n() < LEAST_FOR_CURVE);
            int first = charts.size();
            FigureSet.LEADER_FAILURES.forEach(fault -> distribution(part, fault, number).ifPresent(charts::add));
            charts.add(few ? first : charts.size(), phases(part, number));
        }
        return charts;
    }

    private Optional<Picture> distribution(List<CellResult> configurations, TrialKind fault, int number) {
        List<CdfChart.Curve> curves = new ArrayList<>();
        Table data = new Table("Configuration", "Time to leader", "Share of trials");
        for (CellResult one : configurations) {
            Sample sample = run.figures(one).timeToLeader(fault);
            if (sample.isEmpty()) {
                continue;
            }
            String name = run.setting(one.cell());
            sample.observed()
                    .forEach(time -> data.row(name, Tables.time(time), Tables.percent(sample.shareUpTo(time))));
            if (sample.censoredCount() > 0) {
                data.row(name, "timed out", sample.censoredCount() + " of " + sample.n());
            }
            long[] simulated = one.twin().flatMap(simulation -> simulation.loss(fault))
                    .map(loss -> loss.timeToLeader().percentiles()).orElse(new long[0]);
            IntStream.rangeClosed(1, simulated.length).filter(PERCENTILES_IN_TABLE::contains).forEach(
                    p -> data.row(name + ", simulated", Tables.time(simulated[p - 1]), Tables.percent(p / 100.0)));
            int style = run.facts().marker(one.cell());
            curves.add(new CdfChart.Curve(name, run.color(one), style, seconds(sample.observed()),
                    sample.censoredCount(), seconds(Arrays.stream(simulated))));
        }
        String id = "cdf-" + Facts.slug(topology) + "-" + Facts.slug(fault.name()) + suffix(number);
        String title = "Time to leader after a " + Words.kind(fault) + " in " + topology + numbered(number);
        String description = "Each curve shows the share of trials that had a new leader by a given time. A curve "
                + "ends below 100% if some trials timed out without a leader.";
        return curves.isEmpty()
                ? Optional.empty()
                : Optional.of(new Picture(id, title, description, CdfChart.draw(id, title, description, AXIS, curves),
                        false, data).orSentence(data.rows().stream().mapToDouble(row -> row.get(1).key())));
    }

    private Picture phases(List<CellResult> configurations, int number) {
        List<StackChart.Group> groups = new ArrayList<>();
        Table data = new Table("Configuration", "Fault", "Trial", "Detection", "Election", "Recognition",
                "First write", "Measurement error", "Outcome");
        for (CellResult one : configurations) {
            for (TrialKind fault : FigureSet.LEADER_FAILURES) {
                List<StackChart.Row> rows = new ArrayList<>();
                for (FailoverPhases phases : FailoverPhases.of(run.facts().trials(one.cell(), fault),
                        TRIALS_PER_GROUP)) {
                    rows.add(new StackChart.Row(seconds(LongStream.of(phases.detection(), phases.election(),
                            phases.recognition(), phases.firstWrite().orElse(0))), phases.unfinished()));
                    TrialResult trial = phases.trial();
                    data.row(run.setting(one.cell()), Words.kind(fault), trial.trial().trial(),
                            Tables.time(phases.detection()), Tables.time(phases.election()),
                            Tables.time(phases.recognition()), firstWrite(phases),
                            Tables.timeIfAny(trial.error().ofElection()), Words.outcome(trial.trial().outcome()));
                }
                if (!rows.isEmpty()) {
                    groups.add(new StackChart.Group(
                            run.setting(one.cell()) + (fault == TrialKind.KILL ? ", kill" : ", partition"), rows));
                }
            }
        }
        String id = "parts-" + Facts.slug(topology) + suffix(number);
        String title = "Phases of failover in " + topology + ", one bar per trial" + numbered(number);
        String description = "The detection phase runs from the fault until a node starts an election. The election "
                + "phase then lasts until a candidate wins. The recognition phase runs from that win until a quorum "
                + "follows the new leader. A fourth phase then lasts until the first write is acknowledged. An "
                + "arrow marks a trial that ended without a leader or without a write.";
        return new Picture(id, title, description, StackChart.draw(id, title, description, AXIS,
                List.of("detection", "election", "recognition", "first write"), groups), false, data)
                .orSentence(data.rows().stream().mapToDouble(row -> row.get(3).key() + row.get(4).key()));
    }

    /** The first chart keeps the id that it has in a run with few settings. */
    private static String suffix(int number) {
        return number <= 1 ? "" : "-" + number;
    }

    private static String numbered(int number) {
        return number == 0 ? "" : " (part " + number + ")";
    }

    private static Table.Cell firstWrite(FailoverPhases phases) {
        return phases.firstWrite().stream()
                .mapToObj(time -> Table.Cell.of((phases.unfinished() ? "none in " : "") + Numbers.duration(time), time))
                .findFirst().orElse(Tables.NONE);
    }

    private static double[] seconds(LongStream nanos) {
        return nanos.mapToDouble(time -> time / Tables.SECOND).toArray();
    }
}
