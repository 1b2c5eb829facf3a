package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.Calm;
import dev.longhaul.results.figure.ProtocolComparison;
import dev.longhaul.results.figure.ProtocolComparison.Keys;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.chart.DotChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.CommandText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ImitatedTimers;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemTrait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code protocols.html}: when a leader-based system writes faster, and when a leaderless one does. */
public final class ProtocolsPage {
    private static final List<String> KEYS = List.of("Shared keys", "Per-region keys");
    private static final double SECOND = 1e9;

    private interface Marks {
        /** Returns one sample for each mark. */
        List<Sample> of(Cell cell, Keys keys, String client);
    }

    private final ProtocolComparison runs;
    private final RunHeader first;
    private final List<WorldRecord> topologies;

    /** @throws IllegalArgumentException if the runs have nothing in common, or use the wrong keys */
    public ProtocolsPage(Analysis shared, Analysis own) {
        runs = new ProtocolComparison(shared.figures(), own.figures());
        first = runs.run(Keys.SHARED);
        topologies = first.worlds().stream().filter(world -> !runs.cells(world.name()).isEmpty()).toList();
    }

    public Document document() {
        Document page = new Document("Longhaul protocol comparison · measured " + first.backendDescription().phrase()
                + " · " + RunNotes.date(first), title());
        ImitatedTimers.addTo(page.top(), first);
        page.top().text("With shared keys, all regions write the same keys. With per-region keys, no two regions "
                + "write the same key.");
        Section writes = topologies.size() == 1 ? page.top() : page.section("writes", "Writes");
        Section reads = page.section("reads", "Reads");
        Section downtime = page.section("downtime", "Downtime");
        for (WorldRecord topology : topologies) {
            summary(page.top(), topology);
            writes.chart(chart("writes", "Median write latency", topology, latency(Calm.OfRegion::writes)));
            reads.chart(chart("reads", "Median read latency", topology, latency(Calm.OfRegion::reads)));
            downtime.chart(chart("losses", "Write downtime in each kill trial", topology, runs::downtime));
        }
        downtime.note("Each trial kills one node: the leader, if the system has one.");
        page.section("method", "Method").details("", "How the figures were measured")
                .text("A system counts as faster if its median write latency in the slowest region is more than 10% "
                        + "lower. If neither system wins by that rule, Longhaul compares them region by region. The "
                        + "winner must then be faster in at least one region and slower in none.")
                .text("Latency is measured from each request’s scheduled start, and only while no fault is active. "
                        + "Latency depends on where the leader is. Longhaul therefore finds the region that held the "
                        + "leader most often, and counts only requests made while the leader was there. These commands "
                        + "repeat the two runs:")
                .code(CommandText.shown(first.command() + "\n" + runs.run(Keys.OWN).command()));
        return page;
    }

    /** Returns the answer in one line. */
    public String title() {
        List<String> answers = topologies.stream().map(topology -> title(topology.name())).distinct().toList();
        return answers.size() == 1 ? answers.get(0) : "The faster protocol depends on the topology";
    }

    private String title(String topology) {
        Optional<Cell> led = runs.fastest(topology, false);
        if (led.isEmpty() || runs.fastest(topology, true).isEmpty()) {
            return "No " + (led.isEmpty() ? "leader-based" : "leaderless") + " system was measured: add one to "
                    + "-Dsystems";
        }
        if (runs.leaderMoved(led.get())) {
            return "The runs cannot be compared, because the leader was in different regions";
        }
        Optional<String> own = runs.winner(topology, Keys.OWN).map(this::name);
        Optional<String> shared = runs.winner(topology, Keys.SHARED).map(this::name);
        if (own.equals(shared)) {
            return own.map(name -> name + " writes faster with both shared and per-region keys")
                    .orElse("Write latency is about the same with and without a leader");
        }
        return own.orElse("Neither system") + " writes faster with per-region keys; " + shared.orElse("neither system")
                + " writes faster with shared keys";
    }

    private void summary(Section top, WorldRecord topology) {
        Grid grid = new Grid(List.of(Value.of("System"), Value.of("Write latency, shared keys").note("slowest region"),
                Value.of("Write latency, per-region keys").note("slowest region"),
                Value.of("Write downtime after a kill").note("slowest region, all kills"))).bars();
        String rtt = RunNotes.roundTrips(topology);
        top.heading("Medians in " + topology.name() + (rtt.isEmpty() ? "" : " (" + rtt + ")"));
        for (Cell cell : runs.cells(topology.name())) {
            grid.row(List.of(Value.of(name(cell)).note(leader(cell, Keys.SHARED)), writes(cell, Keys.SHARED),
                    writes(cell, Keys.OWN), Value.median(runs.downtime(cell)).link("downtime")));
            if (runs.leaderMoved(cell)) {
                top.warning(Prose.of(name(cell) + " had its " + leader(cell, Keys.SHARED) + " in the first run and its "
                        + leader(cell, Keys.OWN) + " in the second. Pin the leader to one region and repeat both runs. "
                        + "For the built-in node, use ").code("-Dnode.preferred-leaders=0").text("."));
            }
        }
        top.grid(grid);
    }

    private String leader(Cell cell, Keys keys) {
        return first.leaderless(cell) && !first.has(cell, SystemTrait.HIDDEN_ELECTIONS)
                ? Words.NO_LEADER
                : "leader in " + runs.steady(cell, keys).leader().orElse("an unknown region");
    }

    private Value writes(Cell cell, Keys keys) {
        List<Sample> regions = runs.writes(cell, keys);
        return regions.isEmpty()
                ? Value.median(Sample.EMPTY)
                : Value.median(regions.get(regions.size() - 1)).note("fastest region " + Words.middle(regions.get(0)))
                        .highlight(runs.winner(cell.world(), keys).filter(cell::equals).isPresent())
                        .link("writes-" + Facts.slug(cell.world()));
    }

    private String name(Cell cell) {
        if (!cell.yardstick() || cell.timersOnly()) {
            return new ChoiceNames(first).of(cell);
        }
        boolean several = runs.cells(cell.world()).stream().anyMatch(other -> other.own() && !other.equals(cell));
        return cell.own() ? "Raft" + (several ? " at " + cell.timeouts().text() : "") : "Paxos";
    }

    private Marks latency(Function<Calm.OfRegion, Sample> requests) {
        return (cell, keys, client) -> runs.steady(cell, keys).regions().stream()
                .filter(region -> region.client().equals(client)).map(requests).toList();
    }

    private Picture chart(String kind, String figure, WorldRecord topology, Marks marks) {
        List<DotChart.Row> rows = new ArrayList<>();
        Table data = new Table("Client region", "System", "Keys", "Median", "Longest", "n");
        for (String client : topology.clients()) {
            for (Cell cell : runs.cells(topology.name())) {
                List<DotChart.Dot> dots = new ArrayList<>();
                Stream.of(Keys.values()).forEach(keys -> marks.of(cell, keys, client).stream()
                        .filter(sample -> !sample.isEmpty()).forEach(sample -> {
                            Quantile median = sample.median().orElseThrow();
                            dots.add(new DotChart.Dot(keys.ordinal(), median.value() / SECOND, median.beyond()));
                            data.row(client, name(cell), KEYS.get(keys.ordinal()),
                                    Table.Cell.of(Words.middle(sample), median.value()),
                                    Table.Cell.of(Words.longest(sample), sample.longest()), Words.n(sample));
                        }));
                rows.add(new DotChart.Row(client + ": " + name(cell), dots));
            }
        }
        String id = kind + "-" + Facts.slug(topology.name());
        String title = figure + ", by client region" + (topologies.size() == 1 ? "" : " in " + topology.name());
        String description = "Each row is one system as seen from one client region. Circles show the run in which all "
                + "regions share keys, and squares show the run in which each region has its own keys.";
        return new Picture(id, title, description, DotChart.draw(id, title, description, "seconds", KEYS, rows), true,
                data);
    }
}
