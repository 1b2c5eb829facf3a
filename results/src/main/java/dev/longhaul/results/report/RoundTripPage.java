package dev.longhaul.results.report;

import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunDirectories;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SweepDirectory;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.report.distance.BadLinks;
import dev.longhaul.results.report.distance.BadLinksPicture;
import dev.longhaul.results.report.distance.MakersLimit;
import dev.longhaul.results.report.distance.RoundTripPicture;
import dev.longhaul.results.report.distance.RoundTripRow;
import dev.longhaul.results.report.distance.RoundTripWords;
import dev.longhaul.results.report.distance.SystemsPicture;
import dev.longhaul.results.report.page.AtomicFile;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Figures;
import dev.longhaul.results.report.page.HarnessNotes;
import dev.longhaul.results.report.page.Html;
import dev.longhaul.results.report.page.Page;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What distance does to each system, a picture each: made from a directory of simulated cells and of real runs in {@link #RUNS}. */
public final class RoundTripPage {
    /** The page. */
    public static final String PAGE = "distance.html";
    /** Where the real runs are, in the same directory. */
    public static final String RUNS = "runs";

    /** Stands in the header for the file of a sweep. */
    public static final String FILE = "distance";
    /** Round trips of which a sentence tells, ms. */
    private static final List<Double> USUAL = List.of(18.0, 50.0, 150.0);

    private final SweepRecord simulated;
    private final Map<Path, Analysis> real;
    private final Map<Choice, List<RoundTripRow>> rows = new LinkedHashMap<>();
    private final Map<Choice, List<BadLinks>> badLinks = new LinkedHashMap<>();

    /** A system with its setting. */
    private record Choice(String system, Timeouts timeouts) {
        static Choice of(Cell cell) {
            return new Choice(cell.system(), cell.timeouts());
        }

        String name() {
            return system + " " + timeouts.label();
        }

        Cell cell() {
            return new Cell("", system, timeouts, "all");
        }
    }

    private RoundTripPage(SweepRecord simulated, Map<Path, Analysis> real) {
        this.simulated = simulated;
        this.real = real;
        simulated.header().cells().forEach(cell -> rows.putIfAbsent(Choice.of(cell), new ArrayList<>()));
        for (SimulatedCell cell : simulated.cells()) {
            RoundTripRow row = RoundTripRow.simulated(cell, world(simulated.header().worlds(), cell.cell()));
            rows.get(Choice.of(cell.cell())).add(row);
            badLinks.computeIfAbsent(Choice.of(cell.cell()), choice -> new ArrayList<>())
                    .add(BadLinks.of(cell, row.roundTrip()));
        }
        for (Analysis run : real.values()) {
            for (CellResult cell : run.cells()) {
                RoundTripRow row = RoundTripRow.real(cell, world(run.run().header().worlds(), cell.cell()));
                if (row.tells()) {
                    rows.computeIfAbsent(Choice.of(cell.cell()), choice -> new ArrayList<>()).add(row);
                }
            }
        }
        rows.values().removeIf(List::isEmpty);
        rows.values().forEach(each -> each.sort(Comparator.comparingDouble(RoundTripRow::roundTrip)));
    }

    private static WorldRecord world(List<WorldRecord> worlds, Cell cell) {
        return worlds.stream().filter(world -> world.name().equals(cell.world())).findFirst().orElseThrow();
    }

    /**
     * Writes {@link #PAGE} and its pictures into the directory; what is not measured yet is left out.
     *
     * @return the path of the page
     * @throws dev.longhaul.results.record.RunFormatException if the directory holds nothing of the kind
     * @throws IOException if it cannot be read or written to
     */
    public static Path write(Path directory) throws IOException {
        Optional<SweepRecord> read = SweepDirectory.isOne(directory)
                ? Optional.of(SweepDirectory.read(directory))
                : Optional.empty();
        SweepRecord simulated = read.filter(sweep -> sweep.header().file().equals(FILE)).orElseThrow(
                () -> new RunFormatException(directory + " is no directory that 'longhaul distance' made"));
        Map<Path, Analysis> real = new LinkedHashMap<>();
        for (Path run : new RunDirectories(directory.resolve(RUNS)).all()) {
            real.put(run.getFileName(), Analysis.of(RunReader.read(run)));
        }
        List<Picture> pictures = new ArrayList<>();
        String page = new RoundTripPage(simulated, real).page(pictures);
        for (Picture picture : pictures) {
            AtomicFile.write(directory.resolve("pictures").resolve(picture.id() + ".svg"), picture.file());
        }
        Path file = directory.resolve(PAGE);
        AtomicFile.write(file, page);
        return file;
    }

    private String page(List<Picture> pictures) {
        SweepHeader header = simulated.header();
        List<String[]> contents = new ArrayList<>();
        Html html = new Html(pictures);
        html.open("header").add("p", "Longhaul, over the round trip between regions", "class", "meta")
                .add("h1", real.values().stream().flatMap(run -> HarnessNotes.title(run.run().header()).stream())
                        .findFirst().orElse(header.title()));
        html.add("p", status(), "class", "meta");
        simulated.cells().stream().filter(cell -> !cell.violations().isEmpty()).forEach(cell -> html.add("p",
                "Unsafe: " + cell.cell().label() + ": " + String.join("; ", cell.violations()), "class", "alert"));
        html.raw("<!--contents-->").close("header");
        if (rows.size() > 1) {
            systems(html, contents);
        }
        rows.forEach((choice, all) -> section(html, choice, all, contents));
        contents.add(new String[]{"figures", "All figures"});
        figures(html);
        contents.add(new String[]{"method", "Method"});
        method(html);
        return Page.of(header.title(), status(), contents, html.toString());
    }

    private String status() {
        int planned = simulated.header().cells().size();
        String cells = simulated.cells().size() == planned
                ? ""
                : " " + simulated.cells().size() + " of " + planned + " distances are simulated so far.";
        return "Elections without a fault are simulated. " + (!measured()
                ? "So is all else: this page has no trials on real nodes."
                : "Writes and failovers were measured on real nodes as well.") + cells;
    }

    private boolean measured() {
        return rows.values().stream().flatMap(List::stream).anyMatch(RoundTripRow::measured);
    }

    private void systems(Html html, List<String[]> contents) {
        Map<String, List<RoundTripRow>> named = new LinkedHashMap<>();
        boolean once = rows.keySet().stream().map(Choice::system).distinct().count() == rows.size();
        rows.forEach((choice, all) -> named.put(once ? choice.system() : choice.name(), all));
        contents.add(new String[]{"side-by-side", "Side by side"});
        html.open("section", "id", "side-by-side");
        Page.heading(html, "h2", "side-by-side", "Side by side");
        Figures.picture(html, SystemsPicture.of(named,
                rows.keySet().stream().flatMap(choice -> MakersLimit.of(choice.cell()).stream()).toList()));
        html.close("section");
    }

    private void section(Html html, Choice choice, List<RoundTripRow> all, List<String[]> contents) {
        String id = Facts.slug(choice.name());
        List<RoundTripRow> played = all.stream().filter(row -> !row.measured()).toList();
        List<RoundTripRow> measured = all.stream().filter(RoundTripRow::measured).toList();
        Optional<MakersLimit> limit = MakersLimit.of(choice.cell());
        contents.add(new String[]{id, choice.system()});
        html.open("section", "id", id);
        Page.heading(html, "h2", id, choice.system());
        html.add("p", simulated.header().settings().getOrDefault(choice.name(), choice.timeouts().label() + " ms"),
                "class", "meta");
        Figures.picture(html, RoundTripPicture.of(id + "-picture",
                played.isEmpty() ? "On real nodes alone" : RoundTripWords.finding(played), all, limit));
        if (!played.isEmpty()) {
            html.add("p", RoundTripWords.evidence(played)
                    + RoundTripWords.pauses(played).map(pauses -> " " + pauses).orElse(""));
        }
        boolean written = measured.stream().anyMatch(row -> !row.far().isEmpty());
        html.add("p", RoundTripWords.price(written || played.isEmpty() ? measured : some(played)));
        BadLinksPicture bad = new BadLinksPicture(badLinks.getOrDefault(choice, List.of()));
        bad.picture(id + "-bad-links").ifPresent(picture -> Figures.picture(html, picture));
        bad.words().ifPresent(words -> html.add("p", words));
        limit.ifPresent(one -> html.open("p").text(one.words() + " ").add("a", "Source: " + one.source(), "href",
                one.link()).close("p"));
        html.close("section");
    }

    /** As many as a sentence holds: those between two regions of one country, one continent and two, or the ends and the middle. */
    private static List<RoundTripRow> some(List<RoundTripRow> rows) {
        List<RoundTripRow> usual = rows.stream().filter(row -> USUAL.contains(row.roundTrip())).toList();
        return usual.size() == USUAL.size() || rows.size() <= USUAL.size()
                ? usual.size() == USUAL.size() ? usual : rows
                : List.of(rows.get(0), rows.get(rows.size() / 2), rows.get(rows.size() - 1));
    }

    private void figures(Html html) {
        html.open("section", "id", "figures");
        Page.heading(html, "h2", "figures", "All figures");
        html.add("p",
                "Medians with their 95 % intervals and n; elections with the interval of their rate, or what the time "
                        + "watched leaves open where none was seen.",
                "class", "meta");
        List<String> head = new ArrayList<>(List.of("system"));
        head.addAll(List.of(RoundTripPicture.HEAD));
        Table table = new Table(head.toArray(String[]::new));
        rows.forEach((choice, all) -> all.forEach(row -> {
            List<Object> cells = new ArrayList<>(List.of(choice.name()));
            cells.addAll(RoundTripPicture.cells(row));
            table.row(cells.toArray());
        }));
        Figures.table(html, "All figures", table);
        html.close("section");
    }

    private void method(Html html) {
        SweepHeader header = simulated.header();
        html.open("section", "id", "method");
        Page.heading(html, "h2", "method", "Method");
        html.add("p",
                "Three nodes stand in three regions, each as far from the two others. Times are medians with their 95 % "
                        + "intervals. “No writes after a kill” lasts from the death of the leader to a client’s next acknowledged write, "
                        + "in the region that waits longest.");
        html.add("p",
                "Simulated nodes are Longhaul’s own core on Raft in virtual time. Their followers wait for a leader by "
                        + "the product’s own rule and setting, and are like it in nothing else: what a product does for a write, and "
                        + "after an election, is seen on real nodes alone. A leader of OpenBao or Vault gives up when it has heard of no "
                        + "majority for half of the shortest wait, a simulated one after all of it. Elections without a fault come from slow stretches of the "
                        + "links, whose rate is assumed; a rate of your own may give others.");
        html.add("p",
                "A lost packet stops its connection until it is sent again, as TCP does after 0.2 s, or 1.5 round trips where "
                        + "that is longer; what is lost again waits twice as long. Heartbeats are all the packets there are: "
                        + "a busy connection notices a loss sooner. A slow link has 1.2 to 4 times its usual delay, for 10 s on "
                        + "average. Each link between the leader and another node fares for itself, a minute at a time.");
        if (!measured()) {
            html.add("p", "No trials on real nodes came to anything that could stand here, or there were none.");
        }
        real.keySet().forEach(run -> html.open("p").text("Run on real nodes: ").add("a", "report of " + run, "href",
                RUNS + "/" + run + "/" + Report.PAGE).close("p"));
        Table facts = new Table("what", "value");
        header.settings().forEach((name, value) -> facts.row(name, value));
        facts.row("version", header.version()).row("seed", header.seed()).row("again", header.command());
        Figures.table(html, "Settings", facts);
        Table sources = new Table("figure of the links", "source");
        header.worlds().get(0).sources().forEach((figure, source) -> sources.row(figure, source));
        Figures.table(html, "Where the links’ figures come from", sources);
        html.close("section");
    }
}
