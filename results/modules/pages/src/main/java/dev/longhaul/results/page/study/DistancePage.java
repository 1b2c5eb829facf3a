package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.RttFigures;
import dev.longhaul.results.figure.RttSeries;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.chart.DistanceChart.Mark;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.DistanceCharts;
import dev.longhaul.results.page.section.DistanceCharts.Candidate;
import dev.longhaul.results.page.section.DistanceSection;
import dev.longhaul.results.page.section.DistanceText;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.CommandText;
import dev.longhaul.results.page.text.HarnessNotes;
import dev.longhaul.results.page.text.LinkNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.verdict.DistanceCurve;
import dev.longhaul.results.verdict.DistanceCurves;
import dev.longhaul.results.verdict.DistanceRule;
import dev.longhaul.results.verdict.DistanceRule.Judged;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The page that shows each system over a range of RTTs, simulated and on real nodes. */
public final class DistancePage {
    /** The key of the sweep's settings that names the user's own topology, if one was stretched. */
    public static final String TOPOLOGY = "Topology";

    private DistancePage() {
    }

    /** Returns the key of the sweep's settings that names the {@link FollowerTimer} of a system and setting. */
    public static String timerKey(Cell cell) {
        return cell.system() + " " + cell.timeouts().label() + " timer";
    }

    /**
     * The page, and the results of its charts.
     *
     * @param curves one for each system and setting
     */
    public record Built(Document page, List<DistanceCurve> curves) {}

    /**
     * Builds the page.
     *
     * @param runs the runs on real nodes, by the path of their report relative to the page
     */
    public static Built of(SweepRecord simulated, Map<String, Analysis> runs) {
        Map<Setting, Points> points = points(simulated, runs.values());
        List<TestedSystem> systems = systems(points, runs.values());
        long own = ownRtt(simulated);
        List<Candidate> candidates = systems.stream().map(system -> new Candidate(system.name(), system.color(), false,
                points.get(system.setting()).curve(own))).toList();
        List<SimulatedCell> unsafe = simulated.cells().stream().filter(cell -> !cell.violations().isEmpty()).toList();
        DistanceSummary summary = new DistanceSummary(systems);
        String title = runs.values().stream().flatMap(run -> HarnessNotes.title(run.run().header()).stream())
                .findFirst().orElse(unsafe.isEmpty() ? summary.title() : "Safety violation in the simulation");
        String topology = simulated.header().settings().getOrDefault(TOPOLOGY,
                "three nodes in three regions, at equal RTTs");
        Document page = new Document("Longhaul distance report · " + topology, title);
        unsafe.forEach(cell -> page.top().error(Prose.of(Status.UNSAFE.text() + ": " + Words.cell(cell.cell()) + ": "
                + String.join("; ", cell.violations()))));
        int planned = simulated.header().cells().size();
        if (simulated.cells().size() < planned) {
            page.top().warning(Prose.of("The simulation is incomplete: " + simulated.cells().size() + " of " + planned
                    + " configurations have finished."));
        }
        runs.values().stream().flatMap(run -> LinkNotes.fallback(run.run().header()).stream()).findFirst()
                .ifPresent(note -> page.top().warning(Prose.of(note)));
        summary.addTo(page.top());
        if (!systems.isEmpty()) {
            charts(page.section(DistanceSection.ID, DistanceSection.TITLE), own, systems, candidates);
        }
        systems.forEach(system -> system(page.section(system.id(), system.name()), system, simulated.header()));
        degradedLinks(page.section("packet-loss", "Packet loss"), systems);
        Section method = page.section("method", "Method");
        method.list(runs.keySet().stream()
                .map(report -> Prose.of("Report of the trials on real nodes: ").link(report, report)).toList());
        method(method.details("", "How the figures are measured"));
        settings(method.details("", "Settings and sources"), simulated.header());
        return new Built(page, candidates.stream().map(Candidate::curve).toList());
    }

    /** One system with one setting at all RTTs, for the tables and for the charts. */
    private record Points(Cell cell, List<RttFigures> figures, List<Judged> judged) {
        Points(Cell cell) {
            this(cell, new ArrayList<>(), new ArrayList<>());
        }

        DistanceCurve curve(long ownRtt) {
            return new DistanceCurve(cell, ownRtt, judged, List.of());
        }
    }

    private static Map<Setting, Points> points(SweepRecord simulated, Collection<Analysis> runs) {
        Map<Setting, Points> all = new LinkedHashMap<>();
        simulated.header().cells().forEach(cell -> all.putIfAbsent(Setting.of(cell), new Points(cell)));
        for (SimulatedCell cell : simulated.cells()) {
            DistancePoint point = point(simulated.header(), cell);
            Points own = all.get(Setting.of(cell.cell()));
            own.figures.add(RttFigures.simulated(cell, point));
            own.judged.add(DistanceRule.simulated(point, Map.of()));
        }
        for (Analysis run : runs) {
            DistanceCurves.trials(run.run(), run.evaluation()).forEach((cell, points) -> {
                Points own = all.computeIfAbsent(Setting.of(cell), any -> new Points(cell));
                own.judged.addAll(points);
                points.forEach(one -> own.figures.add(RttFigures.real(one.point())));
            });
        }
        return all;
    }

    private static DistancePoint point(SweepHeader header, SimulatedCell cell) {
        WorldRecord topology = header.worlds().stream().filter(world -> world.name().equals(cell.cell().world()))
                .findFirst().orElseThrow();
        DistancePoint point = DistancePoint.simulated(cell, topology);
        // Earlier versions did not store the timer.
        String stored = header.settings().get(timerKey(cell.cell()));
        return Stream.of(FollowerTimer.values()).filter(timer -> timer.name().equalsIgnoreCase(stored)).findFirst()
                .map(timer -> point.explainedBy(cell.cell(), topology, timer)).orElse(point);
    }

    private static List<TestedSystem> systems(Map<Setting, Points> points, Collection<Analysis> runs) {
        List<TestedSystem> systems = new ArrayList<>();
        points.forEach((setting, all) -> {
            boolean alone = points.keySet().stream().filter(other -> other.system().equals(setting.system()))
                    .count() == 1;
            String name = name(setting.system(), runs);
            systems.add(new TestedSystem(setting, alone ? name : name + " " + setting.timeouts().text(), systems.size(),
                    new RttSeries(all.figures)));
        });
        return systems.stream().filter(system -> !system.series().points().isEmpty()).toList();
    }

    /** Returns 0 for three equidistant nodes, which are nobody's own topology. */
    private static long ownRtt(SweepRecord simulated) {
        if (!simulated.header().settings().containsKey(TOPOLOGY)) {
            return 0;
        }
        return simulated.cells().stream().flatMap(cell -> cell.distance().stream())
                .mapToLong(SimulatedCell.Distance::ownRtt).findFirst().orElse(0);
    }

    private static void charts(Section section, long own, List<TestedSystem> systems, List<Candidate> candidates) {
        Set<Mark> marks = new LinkedHashSet<>(own > 0 ? List.of(new Mark(own / 1e6, "today")) : List.of());
        for (TestedSystem system : systems) {
            system.limit().ifPresent(limit -> marks
                    .add(new Mark(limit.rtt(), limit.label() + ": " + RttCharts.milliseconds(limit.rtt()))));
        }
        section.text(new DistanceText(candidates).summary())
                .note("Lines simulate only the timers, dots are trials on real nodes, and ✕ marks a break.");
        new DistanceCharts(candidates, List.copyOf(marks)).write(section, DistanceSection.ID, false);
        section.details("All figures", RttCharts.table(systems));
    }

    /** Only a real run records how a product's name is capitalized. */
    private static String name(String system, Collection<Analysis> runs) {
        return system.equals(Cell.OWN)
                ? "Built-in node"
                : runs.stream().map(run -> run.run().header())
                        .flatMap(run -> run.systems().stream().filter(one -> one.name().equals(system))
                                .map(new ChoiceNames(run)::of))
                        .findFirst().orElse(system);
    }

    private static void system(Section section, TestedSystem system, SweepHeader header) {
        section.text(system.headline() + ". " + system.evidence());
        system.limit().ifPresent(limit -> section
                .note(Prose.of(limit.explanation() + " Source: ").link(limit.source(), limit.url()).text(".")));
        section.note(header.settings().getOrDefault(system.key(), ""));
    }

    private static void degradedLinks(Section section, List<TestedSystem> systems) {
        section.charts(systems.stream().flatMap(system -> RttCharts.degradedLinks(system).stream()).toList());
        if (!section.isEmpty()) {
            section.text(Prose.of("Measure the packet loss between your regions with ").code("ping")
                    .text(". These charts give the loss in each direction, which is about half of what ping reports. "
                            + "If your packet loss is close to a level that triggers elections, fix the link or use "
                            + "longer election timeouts."));
        }
    }

    private static void method(Section section) {
        section.list(Stream.of(
                "On real nodes, write downtime is the longest time that any client waited for a successful write after "
                        + "the leader failure. In the simulation, it is the time from the failure to the first "
                        + "successful write, in the slowest client region.",
                "A local client is in the leader’s region. A remote client is in a region without the "
                        + "leader.",
                "The simulation runs the built-in Raft node with each product’s election timers. Simulated results "
                        + "omit the time that a product needs to process a write, or to start serving after an "
                        + "election. Results from real nodes include all of the product’s own delays.",
                "An OpenBao or Vault leader that loses its quorum steps down after half the minimum election timeout. "
                        + "The simulation follows the same rule.",
                Words.SIMULATED_RATES,
                "A lost packet blocks its connection until TCP retransmits it. The first retransmission comes within "
                        + "one RTT plus 0.2 s. TCP’s retransmission delay doubles each time the same packet is lost "
                        + "again.",
                "In the packet-loss trials, nodes send only heartbeats. A busy cluster would recover from a lost "
                        + "packet sooner, because TCP detects loss faster when more packets follow.",
                "In the latency-spike trials, a spike raises a link to 1.2 to 4 times its usual latency, for 10 s on "
                        + "average. That is far more than public measurements show.",
                "Each packet-loss or latency-spike trial lasts one minute. Losses or spikes on one of the leader’s "
                        + "links are independent of those on its other links.")
                .map(Prose::of).toList());
    }

    private static void settings(Section section, SweepHeader header) {
        Map<String, String> facts = new LinkedHashMap<>(header.settings());
        facts.put("Version", header.version());
        facts.put("Seed", Long.toString(header.seed()));
        section.facts(facts).text("To repeat the measurement:").code(CommandText.shown(header.command()));
        Table sources = new Table("Network parameter", "Source");
        header.worlds().get(0).sources().forEach((parameter, source) -> sources.row(parameter, source));
        section.table("Sources of the network parameters", sources);
    }
}
