package dev.longhaul.results.report;

import dev.longhaul.results.chart.DotChart;
import dev.longhaul.results.chart.DotChart.Dot;
import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.decision.Calm;
import dev.longhaul.results.decision.Gap;
import dev.longhaul.results.decision.Interruptions;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.AtomicFile;
import dev.longhaul.results.report.page.Backends;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Figures;
import dev.longhaul.results.report.page.Html;
import dev.longhaul.results.report.page.Page;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What it costs to have a leader, and to have none: two runs of the same systems on one page, the first with keys that all regions use, the second with
 * each region's own. Either alone would flatter one of them.
 */
public final class ProtocolsReport {
    private static final List<String> KEYS = List.of("keys that all regions use", "keys of the region’s own");
    private static final double SECOND = 1e9;
    /** Less is no reason to take the one or the other. */
    private static final double CLEARLY = 0.9;

    private final List<Measured> runs;
    private final ChoiceNames names;

    /** What one run says of its cells. */
    private record Measured(RunHeader run, Map<Cell, Calm> calm, Map<Cell, Interruptions> losses,
            Map<Cell, Boolean> leaderless) {
        static Measured of(Analysis analysis) {
            return new Measured(analysis.run().header(),
                    analysis.cells().stream().map(CellResult::cell)
                            .flatMap(cell -> Calm.of(analysis, cell).map(calm -> Map.entry(cell, calm)).stream())
                            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                    Interruptions.of(analysis), analysis.cells().stream()
                            .collect(Collectors.toMap(CellResult::cell, CellResult::leaderless)));
        }
    }

    private ProtocolsReport(List<Measured> runs) {
        this.runs = runs;
        names = new ChoiceNames(runs.get(0).run());
    }

    /**
     * Writes the page, and its pictures into the folder {@code pictures} beside it.
     *
     * @param shared a run whose clients use the same keys in all regions
     * @param own the same with keys of each region's own
     * @param out the page to write, or a directory in which to write {@code protocols.html}
     * @return the path of the page
     * @throws IllegalArgumentException if the runs are not of this kind, with the cure
     * @throws IOException if it cannot be written
     */
    public static Path write(Analysis shared, Analysis own, Path out) throws IOException {
        Path page = Files.isDirectory(out) ? out.resolve("protocols.html") : out;
        ProtocolsReport report = new ProtocolsReport(List.of(Measured.of(shared), Measured.of(own)));
        List<Picture> pictures = new ArrayList<>();
        AtomicFile.write(page, report.page(pictures));
        for (Picture picture : pictures) {
            AtomicFile.write(page.resolveSibling("pictures").resolve("protocols-" + picture.id() + ".svg"),
                    picture.file());
        }
        return page;
    }

    /** The page. */
    static String of(Analysis shared, Analysis own) {
        return new ProtocolsReport(List.of(Measured.of(shared), Measured.of(own))).page(new ArrayList<>());
    }

    private String page(List<Picture> drawn) {
        List<Cell> cells = cells();
        if (cells.isEmpty()) {
            throw new IllegalArgumentException(
                    "the two runs have no cell in common whose clients worked for 10 s before a"
                            + " fault; give both the same -Dsystems, and under -Dfaults a schedule that begins late");
        }
        check(cells);
        return page(cells, drawn);
    }

    private List<Cell> cells() {
        return runs.get(0).run().cells().stream().map(RunHeader.PlannedCell::cell)
                .filter(cell -> runs.stream().allMatch(run -> run.calm().containsKey(cell))).toList();
    }

    private void check(List<Cell> cells) {
        if (cells.stream().anyMatch(cell -> runs.get(0).calm().get(cell).ownKeys())) {
            throw new IllegalArgumentException(runs.get(0).run().id() + ": each region has keys of its own there;"
                    + " first comes a run without -Dclient.keys=own");
        }
        if (cells.stream().anyMatch(cell -> !runs.get(1).calm().get(cell).ownKeys())) {
            throw new IllegalArgumentException(runs.get(1).run().id() + ": regions use the same keys there;"
                    + " the second run needs -Dclient.keys=own");
        }
    }

    private String page(List<Cell> cells, List<Picture> drawn) {
        List<WorldRecord> worlds = runs.get(0).run().worlds().stream()
                .filter(world -> cells.stream().anyMatch(cell -> cell.world().equals(world.name()))).toList();
        Html html = new Html();
        String title = "With a leader, and without one: what distance costs";
        html.open("header").add("p", "Longhaul, " + runs.get(0).run().id() + " and " + runs.get(1).run().id(), "class",
                "meta").add("h1", title).close("header");
        for (WorldRecord world : worlds) {
            List<Cell> here = cells.stream().filter(cell -> cell.world().equals(world.name())).toList();
            html.open("section", "id", "world-" + Facts.slug(world.name()));
            Page.heading(html, "h2", "world-" + Facts.slug(world.name()), world.name() + ": " + world.title());
            html.open("ul");
            advice(here).forEach(sentence -> html.prose("li", sentence));
            html.close("ul");
            List<Picture> pictures = pictures(world, here);
            pictures.forEach(picture -> Figures.picture(html, picture));
            drawn.addAll(pictures);
            html.close("section");
        }
        method(html);
        return Page.of("Longhaul: " + title, title, List.of(), html.toString());
    }

    /** When to take which: one that has a leader against one that has none, for each use of keys and for the loss of a node. */
    private List<Prose> advice(List<Cell> cells) {
        Optional<Cell> led = best(cells, false);
        Optional<Cell> free = best(cells, true);
        if (led.isEmpty() || free.isEmpty()) {
            return List.of(Prose.of("Only systems of one kind were measured here: add one that has "
                    + (led.isEmpty() ? "a leader" : "none") + " to -Dsystems."));
        }
        List<Prose> advice = new ArrayList<>();
        if (moved(led.get())) {
            advice.add(Prose.of("The leader of " + name(led.get()) + " stood in "
                    + runs.get(0).calm().get(led.get()).leader().orElse("no region") + " in the first run and in "
                    + runs.get(1).calm().get(led.get()).leader().orElse("no region")
                    + " in the second, and a write takes"
                    + " as long as it is to there. Keep it in one place: Longhaul’s node has -Dnode.preferred-leaders=0."));
        }
        advice.add(writes(led.get(), free.get(), 1, "Where each region writes keys of its own"));
        advice.add(writes(led.get(), free.get(), 0, "Where all regions write the same keys"));
        Optional<Sample> after = lost(led.get());
        Optional<Sample> afterFree = lost(free.get());
        if (after.isPresent() && afterFree.isPresent()) {
            advice.add(new Prose().text("When a node dies, the region that waits longest cannot write for ")
                    .strong(Words.middle(afterFree.get()))
                    .text(" with " + name(free.get()) + ", whichever node it is, and for ")
                    .strong(Words.middle(after.get()))
                    .text(" with " + name(led.get()) + " if it was the leader (medians of "
                            + afterFree.get().n() + " and " + after.get().n() + " trials)."));
        }
        return advice;
    }

    private Prose writes(Cell led, Cell free, int keys, String where) {
        double withLeader = slowest(led, keys);
        double without = slowest(free, keys);
        String better = moved(led)
                ? "nothing can be said"
                : without < CLEARLY * withLeader
                        ? name(free) + " is the better choice"
                        : withLeader < CLEARLY * without
                                ? name(led) + " is the better choice"
                                : "there is little between them";
        return new Prose().text(where + ", ").strong(better).text(": a write takes " + range(free, keys) + " with "
                + name(free) + " and " + range(led, keys) + " with " + name(led) + ", by region.");
    }

    /** Whether its leader stood elsewhere in the second run: then that is what differs. */
    private boolean moved(Cell led) {
        return !runs.get(0).calm().get(led).leader().equals(runs.get(1).calm().get(led).leader());
    }

    /** Of these with a leader, or without one, that whose slowest region writes soonest. */
    private Optional<Cell> best(List<Cell> cells, boolean leaderless) {
        return cells.stream().filter(cell -> runs.get(0).leaderless().get(cell) == leaderless)
                .filter(cell -> !runs.get(0).calm().get(cell).regions().isEmpty()
                        && !runs.get(1).calm().get(cell).regions().isEmpty())
                .min(Comparator.comparingDouble(cell -> slowest(cell, 0) + slowest(cell, 1)));
    }

    private List<Sample> writes(Cell cell, int keys) {
        return runs.get(keys).calm().get(cell).regions().stream().map(Calm.OfRegion::writes)
                .filter(sample -> !sample.isEmpty())
                .sorted(Comparator.comparingLong(sample -> sample.median().orElseThrow().value())).toList();
    }

    private double slowest(Cell cell, int keys) {
        return writes(cell, keys).stream().mapToDouble(sample -> sample.median().orElseThrow().value()).max().orElse(0);
    }

    private String range(Cell cell, int keys) {
        List<Sample> writes = writes(cell, keys);
        return writes.isEmpty()
                ? "a time that was not measured"
                : Words.middle(writes.get(0)) + " to " + Words.middle(writes.get(writes.size() - 1));
    }

    /** Of both runs: the longest that a region which could be served had to wait, once for each trial. */
    private Optional<Sample> lost(Cell cell) {
        return runs.stream().flatMap(run -> Optional.ofNullable(run.losses().get(cell)).stream())
                .map(losses -> losses.times(TrialKind.KILL, true)).filter(times -> !times.isEmpty())
                .reduce(Sample::plus);
    }

    private String name(Cell cell) {
        if (!cell.yardstick()) {
            return names.of(cell);
        }
        return cell.own() ? "Raft (" + cell.timeouts().label().replaceFirst("/.*", "") + " ms)" : "Paxos";
    }

    private List<Picture> pictures(WorldRecord world, List<Cell> cells) {
        return List.of(
                times(world, cells, "writes", "What a write takes", region -> region.writes()),
                times(world, cells, "reads", "What a read takes", region -> region.reads()),
                losses(world, cells));
    }

    private interface Times {
        /** Each of them is a mark. */
        List<Sample> of(Cell cell, int keys, String client);
    }

    private Picture times(WorldRecord world, List<Cell> cells, String id, String title,
            Function<Calm.OfRegion, Sample> what) {
        return picture(id + "-" + Facts.slug(world.name()), title + ", by the region of the client",
                "seconds, medians without a fault", world, cells,
                (cell, keys, client) -> runs.get(keys).calm().get(cell).regions().stream()
                        .filter(region -> region.client().equals(client)).map(what).filter(sample -> !sample.isEmpty())
                        .toList());
    }

    private Picture losses(WorldRecord world, List<Cell> cells) {
        return picture("losses-" + Facts.slug(world.name()),
                "How long nobody in a region could write when a node died, the leader where there is one",
                "seconds without writes, every trial a mark", world, cells,
                (cell, keys, client) -> Optional.ofNullable(runs.get(keys).losses().get(cell)).stream()
                        .flatMap(losses -> losses.trials().stream()).filter(trial -> trial.fault() == TrialKind.KILL)
                        .flatMap(trial -> trial.gaps().stream())
                        .filter(gap -> gap.client().equals(client) && !gap.apart()).map(Gap::writes)
                        .filter(sample -> !sample.isEmpty()).toList());
    }

    private Picture picture(String id, String title, String axis, WorldRecord world, List<Cell> cells, Times times) {
        List<DotChart.Row> rows = new ArrayList<>();
        Table data = new Table("clients in", "system", "keys", "median", "longest", "n");
        for (String client : world.clients()) {
            for (Cell cell : cells) {
                List<Dot> dots = new ArrayList<>();
                for (int keys = 0; keys < KEYS.size(); keys++) {
                    List<Sample> found = times.of(cell, keys, client);
                    for (Sample sample : found) {
                        var median = sample.median().orElseThrow();
                        dots.add(new Dot(keys, median.value() / SECOND, median.beyond()));
                    }
                    Sample all = found.stream().reduce(Sample.EMPTY, Sample::plus);
                    data.row(client, name(cell), KEYS.get(keys), Words.milliseconds(all),
                            Table.Cell.of(Numbers.duration(all.longest()), all.longest()), Numbers.count(all.n()));
                }
                rows.add(new DotChart.Row(client + ": " + name(cell), dots));
            }
        }
        String alternative = "For each region of clients and each system a row, with a mark for each use of keys. "
                + axis;
        return new Picture(id, title, alternative, DotChart.draw(id, title, alternative, axis, KEYS, rows), true, data);
    }

    private void method(Html html) {
        html.open("section", "id", "method").add("h2", "How it was measured").open("ul");
        html.add("li", "Both runs had the same links, disks and clients, and the systems ran one after the other. "
                + Words.sentence(Backends.phrase(runs.get(0).run())) + ".");
        String leaders = runs.get(0).calm().entrySet().stream().flatMap(one -> one.getValue().leader()
                .map(region -> name(one.getKey()) + " in " + region).stream()).sorted()
                .collect(Collectors.joining(", "));
        if (!leaders.isEmpty()) {
            html.add("li", "A leader makes its own region quick. Here it stood where it stood most of the time: "
                    + leaders + ". Requests under another leader are left out.");
        }
        html.add("li", "Writes and reads count from their intended start, and only where no fault was near.");
        runs.forEach(run -> html.open("li").text("Repeat it with ").add("code", run.run().command()).close("li"));
        html.close("ul").close("section");
    }
}
