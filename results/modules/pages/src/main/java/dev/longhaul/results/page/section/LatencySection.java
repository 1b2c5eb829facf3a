package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.WorldWrites;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.page.chart.BarChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import java.util.ArrayList;
import java.util.List;

/** Write latency for each pair of client region and leader region, beside the minimum that the RTTs allow. */
record LatencySection(Configurations run) {
    void write(Section section) {
        List<CellResult> featured = run.widestFirst().stream()
                .flatMap(topology -> run.featured(topology, one -> !run.figures(one).writeLatency().isEmpty()).stream())
                .toList();
        List<Picture> charts = featured.stream().map(this::chart).toList();
        section.charts(charts.stream().limit(2).toList());
        if (!charts.isEmpty()) {
            section.text("A write travels to " + (run.facts().nobodyLeads() ? "a node" : "the leader")
                    + " and then to the nearest quorum, so the RTTs set a minimum latency. Latency is measured from "
                    + "the moment a write was due to be sent, so it includes any time spent in a queue."
                    + (featured.size() > 1 && featured.stream().anyMatch(this::incomplete)
                            ? " Some configurations were not measured with the leader in every region, so compare "
                                    + "latencies only for the same client region and leader region."
                            : ""))
                    .grid(grid(featured)).note(overheads(run.facts()));
        }
        Section more = section.details("latency-charts", "More charts of write latency");
        for (int i = 2; i < charts.size(); i += 2) {
            more.charts(charts.subList(i, Math.min(i + 2, charts.size())));
        }
        Tables.collapsed(section, "latency-table", "Write latency of every configuration",
                "Latency covers acknowledged writes only. A write is excluded if the leader changed while the write "
                        + "was in flight.",
                table(run.all()));
    }

    private boolean incomplete(CellResult one) {
        return run.facts().world(one.cell().world())
                .filter(topology -> !WorldWrites.leadersMissing(topology, one.writes()).isEmpty()).isPresent();
    }

    /** States what Longhaul itself adds to a latency, if the run has measured that. */
    static String overheads(Facts facts) {
        return (links(facts) + " " + clientPrograms(facts)).strip();
    }

    private static String links(Facts facts) {
        String overhead = facts.header().backendFacts().getOrDefault("overhead_of_links", "");
        return overhead.isEmpty()
                ? ""
                : "Link overhead: " + overhead + ". Longhaul subtracts it from the delays that it adds, but cannot "
                        + "emulate an RTT that is shorter than the overhead.";
    }

    private static String clientPrograms(Facts facts) {
        String added = facts.header().backendFacts().getOrDefault("added_by_client_programs", "");
        return added.isEmpty() ? "" : "Latency also includes the overhead of your client program: " + added + ".";
    }

    private Grid grid(List<CellResult> featured) {
        Grid grid = new Grid(List.of(Value.of("Configuration"), Value.of("Fastest route").note("median"),
                Value.of("Slowest route").note("median"))).compact();
        for (CellResult one : featured) {
            List<WriteLatency> routes = run.figures(one).writeLatencies();
            List<String> leaders = routes.stream().map(WriteLatency::leader).distinct().sorted().toList();
            grid.row(List.of(run.label(one).note(incomplete(one) ? "leader only in " + Words.list(leaders) : ""),
                    Value.median(routes.get(0).latency()),
                    Value.median(run.figures(one).writeLatency()).figure("write-latency", one.cell())));
        }
        return grid;
    }

    private Picture chart(CellResult one) {
        List<WriteLatency> routes = run.figures(one).writeLatencies();
        List<BarChart.Bar> bars = routes.stream()
                .map(route -> new BarChart.Bar(route.client() + (route.led() ? " → " + route.leader() : ""),
                        run.color(one), milliseconds(route, 0.5), milliseconds(route, 0.25), milliseconds(route, 0.75),
                        minimum(route) / Tables.MILLISECOND, Words.middle(route.latency())))
                .toList();
        Cell cell = one.cell();
        String id = "writes-" + Facts.slug(
                cell.world() + (run.facts().products() || !cell.system().equals(Cell.OWN) ? " " + cell.system() : ""));
        String title = "Write latency from client" + (one.leaderless() ? " region" : " → leader") + " ("
                + run.name(cell) + ")";
        String description = "Each bar is a median, and its whisker spans p25 to p75. The dashed line marks the lowest "
                + "possible write latency, given the network round-trip times.";
        return new Picture(id, title, description,
                BarChart.draw(id, title, description, "median, ms (dashed: RTT minimum)", bars), false,
                table(List.of(one))).orSentence(bars);
    }

    private Table table(List<CellResult> configurations) {
        Table table = new Table("Configuration", "Client region", "Leader region", "n", "Median (95% CI)", "p99",
                "RTT minimum", "Refused", "Outcome unknown", "Leader changed");
        for (CellResult one : configurations) {
            List<WriteLatency> routes = new ArrayList<>(run.figures(one).writeLatencies());
            one.writes().stream().filter(route -> route.latency().isEmpty()).forEach(routes::add);
            for (WriteLatency route : routes) {
                table.row(run.name(one.cell()), route.client(), route.led() ? route.leader() : Words.NO_LEADER,
                        Tables.size(route.latency()), Tables.quantile(route.latency().median()),
                        Tables.quantile(route.latency().p99()), Tables.time(minimum(route)),
                        Tables.count(route.refused()), Tables.count(route.unknown()), Tables.count(route.moved()));
            }
        }
        return table;
    }

    private static double milliseconds(WriteLatency route, double quantile) {
        return route.latency().quantile(quantile).orElseThrow().value() / Tables.MILLISECOND;
    }

    private static double minimum(WriteLatency route) {
        return route.bound().isPresent() ? route.bound().getAsLong() : Double.NaN;
    }
}
