package dev.longhaul.results.report;

import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.Disturbance;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.report.page.AtomicFile;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Figures;
import dev.longhaul.results.report.page.Html;
import dev.longhaul.results.report.page.Page;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.sweep.SweepMaps;
import dev.longhaul.results.report.sweep.SweepTables;
import dev.longhaul.results.report.sweep.Swept;
import dev.longhaul.results.report.sweep.SweptCell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The page of a sweep, made from its directory alone; one that is not finished gets one, too. */
public final class SweepReport {
    /** The page. */
    public static final String PAGE = "sweep.html";

    private final SweepRecord sweep;
    private final Map<Cell, SweptCell> cells = new LinkedHashMap<>();
    private final SweepMaps maps;
    private final List<Swept> measures;

    private SweepReport(SweepRecord sweep) {
        this.sweep = sweep;
        sweep.cells().forEach(cell -> cells.put(cell.cell(), SweptCell.of(cell)));
        maps = new SweepMaps(sweep.header().cells(), cells);
        List<String> disturbances = cells.values().stream().flatMap(cell -> cell.disturbances().stream())
                .map(Disturbance::fault).distinct().toList();
        measures = Swept.all(disturbances).stream()
                .filter(measure -> cells.values().stream().anyMatch(cell -> measure.of().apply(cell).measured()))
                .toList();
    }

    /**
     * Writes {@code sweep.html}, {@code sweep.md}, {@code sweep.csv} and each heat map as a file of {@code pictures/} into the sweep's directory.
     *
     * @return the path of the page
     * @throws IOException if the directory cannot be written to
     */
    public static Path write(SweepRecord sweep) throws IOException {
        for (Map.Entry<String, String> file : new SweepReport(sweep).files().entrySet()) {
            AtomicFile.write(sweep.directory().resolve(file.getKey()), file.getValue());
        }
        return sweep.directory().resolve(PAGE);
    }

    private Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        List<Picture> pictures = new ArrayList<>();
        SweepTables tables = new SweepTables(List.copyOf(cells.values()), measures);
        Table table = tables.table();
        files.put(PAGE, page(table, pictures));
        pictures.forEach(picture -> files.put("pictures/" + picture.id() + ".svg", picture.file()));
        files.put("sweep.md", markdown(table));
        files.put("sweep.csv", tables.csv());
        return files;
    }

    private String page(Table table, List<Picture> pictures) {
        SweepHeader header = sweep.header();
        List<String[]> contents = new ArrayList<>();
        Html html = new Html(pictures);
        html.open("header").add("p", "Longhaul, sweep in virtual time", "class", "meta").add("h1", header.title());
        html.add("p", status(), "class", unsafe().isEmpty() && finished() ? "meta" : "alert");
        html.raw("<!--contents-->").close("header");
        for (String protection : maps.protections()) {
            maps(html, protection, contents);
        }
        contents.add(new String[]{"cells", "All cells"});
        html.open("section", "id", "cells");
        Page.heading(html, "h2", "cells", "All cells");
        Figures.table(html, "All cells", table);
        html.close("section");
        contents.add(new String[]{"method", "Method"});
        method(html);
        return Page.of(header.title(), status(), contents, html.toString());
    }

    private void maps(Html html, String protection, List<String[]> contents) {
        String id = "maps-" + Facts.slug(protection);
        String heading = maps.protections().size() == 1 ? "Heat maps" : "Heat maps, protection " + protection;
        contents.add(new String[]{id, heading});
        html.open("section", "id", id);
        Page.heading(html, "h2", id, heading);
        html.add("p",
                "Across: election timeouts in ms, MIN-MAX, with /HEARTBEAT where it is not half of MIN. Under each value: its "
                        + "95 % interval, of a p99 with 95 % for each end. –: not measured, or too few trials; p99 needs 299.",
                "class", "meta");
        maps.pictures(measures, protection).forEach(map -> Figures.picture(html, map));
        html.close("section");
    }

    private void method(Html html) {
        SweepHeader header = sweep.header();
        html.open("section", "id", "method");
        Page.heading(html, "h2", "method", "Method");
        html.add("p",
                "Each cell is a cluster in virtual time: the core of the real node on simulated clocks, disks and links, "
                        + "with the trials and the measures of a real run. What a machine adds to a real run is not in it. "
                        + "Intervals are at 95 %, those of a p99 at 95 % for each end. That of the minutes without a leader is Fay and Feuer’s, for outages that come at "
                        + "random and each cost their length; where none came it is 3.69 outages as long as the longest time to "
                        + "the next leader after a fault of the cell, and there is none where that is not known, or where one outage took more than 5 % of the time watched.");
        if (cells.values().stream().anyMatch(cell -> !cell.disturbances().isEmpty())) {
            html.add("p",
                    "A fault that need not take the leader away has no time to the next leader. What is shown is in which "
                            + "share of the trials an election began, and how long nobody led, from the moment it was in effect to the end "
                            + "of the trial, some time after it was healed.");
        }
        Table facts = new Table("what", "value");
        header.settings().forEach((name, value) -> facts.row(name, value));
        facts.row("file", header.file()).row("digest", header.digest()).row("version", header.version());
        facts.row("seed", header.seed()).row("again", header.command());
        Figures.table(html, "Settings", facts);
        Table sources = new Table("world", "nodes", "figure", "source");
        for (WorldRecord world : header.worlds()) {
            world.sources().forEach((figure, source) -> sources.row(world.name(), String.join(", ", world.nodes()),
                    figure, source));
        }
        Figures.evidence(html, "Where the worlds’ figures come from", sources);
        html.close("section");
    }

    private String markdown(Table table) {
        StringBuilder out = new StringBuilder("# ").append(Markdown.escape(sweep.header().title())).append("\n\n");
        out.append(Markdown.escape(status())).append("\n\n").append(Markdown.table(table));
        return out.append("\nHeat maps are in `").append(PAGE).append("` and `pictures/`. Again:\n\n    ")
                .append(sweep.header().command().replace('\n', ' ')).append('\n').toString();
    }

    private boolean finished() {
        return cells.size() == sweep.header().cells().size();
    }

    private String status() {
        int planned = sweep.header().cells().size();
        String how = finished()
                ? Words.count(planned, "cell", "cells")
                : cells.size() + " of " + Words.count(planned, "cell", "cells") + ", the others are not measured yet";
        return how + ", seed " + sweep.header().seed() + unsafe().map(what -> ". Unsafe: " + what).orElse(".");
    }

    private Optional<String> unsafe() {
        return sweep.cells().stream().filter(cell -> !cell.violations().isEmpty())
                .map(cell -> cell.cell().label() + ": " + String.join("; ", cell.violations()))
                .reduce((a, b) -> a + "; " + b);
    }
}
