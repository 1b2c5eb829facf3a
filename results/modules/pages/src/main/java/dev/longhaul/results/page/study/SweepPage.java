package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.SweepFigures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.TrialCount;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.SplitBrainText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The files of a sweep: the page in HTML and Markdown, its heat maps, and the CSV table. */
public final class SweepPage {
    /** A wider table does not fit on paper. */
    private static final int COLUMNS_PER_TABLE = 5;

    private final Sweep sweep;
    private final Document page;

    private SweepPage(Sweep sweep) {
        this.sweep = sweep;
        SweepSummary summary = new SweepSummary(sweep);
        page = new Document("Longhaul sweep · " + sweep.header().title() + " · "
                + Words.count(sweep.header().cells().size(), "configuration", "configurations"), summary.title());
        summary.addTo(page.top());
        if (sweep.judged()) {
            verdicts(page.section("verdicts", "Verdicts"));
        }
        maps("failover", "Failover", "Time to leader runs from the fault until a quorum follows a new leader.",
                Metric.MEDIAN_TIME_TO_LEADER, Metric.P99_TIME_TO_LEADER, Metric.FAILED_TERMS, Metric.WRITES_STOPPED);
        maps("faults", "Other faults",
                "The faults in this section do not always depose the leader, so the heat maps show how often each "
                        + "fault triggered an election.",
                Metric.ELECTION_TRIGGERED, Metric.MEDIAN_LEADERLESS, Metric.P99_LEADERLESS);
        maps("elections", "Elections", Words.SIMULATED_RATES,

                Metric.ELECTIONS_PER_DAY, Metric.LEADERLESS_PER_YEAR);
        maps("latency", "Write latency", "Write latency depends on the regions of the client and the leader. Each "
                + "combination of client region and leader region has its own median latency. The heat map shows the "
                + "highest of these medians.",
                Metric.WRITE_LATENCY);
        safety(page.section("safety", "Safety"));
        Section method = page.section("method", "Method");
        method(method.details("", "How the sweep measures"));
        method.details("Evidence for each verdict", configurations());
        figures(method.details("", "All figures, with their 95% CIs"));
        settings(method.details("", "Settings and sources"));
    }

    /** Returns the content of each file, by its path in the sweep's directory. */
    public static Map<String, String> files(SweepRecord stored, String htmlName) {
        Sweep sweep = new Sweep(stored);
        Document page = new SweepPage(sweep).page;
        Map<String, String> files = new LinkedHashMap<>();
        files.put(htmlName, page.html());
        page.pictures().forEach(picture -> files.put(Document.file(picture), picture.file()));
        files.put("sweep.md", page.markdown());
        files.put("sweep.csv", SweepCsv.of(sweep));
        return files;
    }

    private void verdicts(Section section) {
        List<String> protections = sweep.protections();
        section.grid(tiles(protections.get(0)));
        section.note("Columns are election timeouts in ms, as MIN-MAX or MIN-MAX/HEARTBEAT. The default heartbeat "
                + "interval is half the minimum election timeout."
                + (sweep.timeouts().size() > 1 ? " An outline marks the best setting of a topology." : ""));
        protections.stream().skip(1).forEach(name -> section.details("", "Protection " + name).grid(tiles(name)));
        Map<String, String> legend = new LinkedHashMap<>();
        sweep.finished().stream().map(figures -> Evaluation.ofTotals(figures.result()).status()).sorted()
                .forEach(status -> legend.put(status.text(), status.meaning()));
        section.details("", "What the verdicts mean").facts(legend);
    }

    private Grid tiles(String protection) {
        Grid grid = new Grid(Stream.concat(Stream.of(""), sweep.timeouts().stream().map(Timeouts::label))
                .map(Value::of).toList()).tiles();
        for (String topology : sweep.topologies()) {
            Optional<SweepFigures> best = sweep.recommended(topology).filter(any -> sweep.timeouts().size() > 1);
            grid.row(Stream.concat(Stream.of(Value.of(topology)), sweep.timeouts().stream()
                    .map(timeouts -> sweep.at(topology, timeouts, protection).map(figures -> {
                        Status status = Evaluation.ofTotals(figures.result()).status();
                        return Value.of(status.label()).status(status).highlight(best.equals(Optional.of(figures)));
                    }).orElseGet(() -> Value.missing("Not finished")))).toList());
        }
        return grid;
    }

    /** Adds a section that shows the maps of its first metric, and collapses the other maps. */
    private void maps(String id, String heading, String explanation, Metric... metrics) {
        List<List<Picture>> groups = sweep.protections().stream()
                .flatMap(protection -> Stream.of(metrics).map(new HeatMaps(sweep, protection)::of))
                .filter(maps -> !maps.isEmpty()).toList();
        if (!groups.isEmpty()) {
            Section section = page.section(id, heading).charts(groups.get(0)).text(explanation);
            List<Picture> others = groups.stream().skip(1).flatMap(List::stream).toList();
            section.details("", Words.count(others.size(), "more heat map", "more heat maps")).charts(others);
        }
    }

    private Table configurations() {
        return table(List.of("Verdict", "Evidence", "Trials", "Timed out", "Longest role overlap", "Steady state"),
                figures -> {
                    CellResult result = figures.result();
                    List<Object> cells = new ArrayList<>(
                            List.of(Evaluation.ofTotals(result).status().text(),
                                    VerdictWords.decided(Evaluation.ofTotals(result))));
                    Stream.of(figures.trials(TrialCount::run), figures.trials(TrialCount::censored))
                            .forEach(count -> cells.add(Table.Cell.of(Numbers.count(count), count)));
                    cells.add(Table.Cell.of(SplitBrainText.longest(figures.staleLeaders()),
                            figures.staleLeaders().longest()));
                    long steady = result.quiet().nanos();
                    cells.add(Table.Cell.of(steady == 0 ? "none" : Numbers.duration(steady), steady));
                    return cells;
                });
    }

    private void figures(Section section) {
        List<Column> all = sweep.columns();
        for (int first = 0; first < all.size(); first += COLUMNS_PER_TABLE) {
            List<Column> some = all.subList(first, Math.min(all.size(), first + COLUMNS_PER_TABLE));
            section.table("Figures", table(some.stream().map(Column::title).toList(), figures -> some.stream()
                    .map(column -> column.metric().cell(column.estimate().apply(figures))).toList()));
        }
    }

    /** Returns a table with one row for each finished configuration. */
    private Table table(List<String> head, Function<SweepFigures, List<?>> cells) {
        Table table = new Table(
                Stream.concat(Stream.of("Topology", "Election timeout (ms)", "Protection"), head.stream())
                        .toArray(String[]::new));
        for (SweepFigures figures : sweep.finished()) {
            Cell cell = figures.result().cell();
            table.row(Stream.concat(Stream.of(cell.world(), cell.timeouts().label(), cell.protection()),
                    cells.apply(figures).stream()).toArray());
        }
        return table;
    }

    private static void method(Section section) {
        section.list(Stream.of(
                "Each configuration runs the built-in node’s Raft code on simulated clocks, disks and links. The "
                        + "simulation injects the same faults and takes the same measurements as a run on real nodes. "
                        + "The simulation omits the overhead of a real host.",
                "Heat maps show the 95% CI below each value. The exception is a p99, which has a 90% CI.",
                "A dash marks a value that was not measured or had too few trials. Estimating a p99 takes at least "
                        + Sample.MIN_FOR_P99 + " trials.",
                "In a heat map, " + Status.FAIL.symbol() + " marks a configuration that fails and "
                        + Status.UNSAFE.symbol() + " marks one that violated safety. A configuration can fail on "
                        + "a figure that the heat map does not show, so a good value can still have a mark.",
                "Write downtime is shown for the slowest client region, as the median over all trials.",
                "Some faults, such as a short pause, do not always cause a failover. For such a fault, Longhaul "
                        + "reports the total time without a leader, from the start of the fault to the end of the "
                        + "trial. Each trial continues for a while after its fault is healed.",
                "Longhaul estimates how much time per year the cluster has no leader. The CI of this estimate assumes "
                        + "that outages occur at random times. Even if no outage occurred, the upper limit of the CI "
                        + "is above zero, because a longer simulation might have had one. Longhaul assumes that such "
                        + "an outage would last as long as the slowest failover. If no failover time is known, the "
                        + "estimate has no CI. The estimate also has no CI if any one outage took more than 5% of the "
                        + "simulated time.")
                .map(Prose::of).toList());
    }

    private void settings(Section section) {
        SweepHeader header = sweep.header();
        Map<String, String> facts = new LinkedHashMap<>();
        header.settings().forEach((name, value) -> facts.put(Words.sentence(name), value));
        facts.put("Sweep file", header.file());
        facts.put("SHA-256", header.digest());
        facts.put("Version", header.version());
        facts.put("Seed", Long.toString(header.seed()));
        section.facts(facts).text("To repeat the sweep:").code(header.command());
        Table sources = new Table("Topology", "Nodes", "Parameter", "Source");
        header.worlds().forEach(topology -> topology.sources().forEach((parameter, source) -> sources
                .row(topology.name(), String.join(", ", topology.nodesWithRoles()), parameter, source)));
        section.table("Sources of the network parameters", sources);
    }

    private void safety(Section section) {
        Table violations = new Table("Configuration", "Safety violation");
        sweep.unsafe().forEach(
                cell -> cell.violations().forEach(violation -> violations.row(Words.cell(cell.cell()), violation)));
        section.table("Safety violations", violations);
    }
}
