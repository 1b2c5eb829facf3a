package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.SiteRtts;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.LinkCheck;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.chart.WorldDrawing;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Backends;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.CommandText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ImitatedTimers;
import dev.longhaul.results.page.text.OriginNotes;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.safety.ForeignValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The second half of Method: topologies, calibration, limitations, the host, and how to repeat the run.
 *
 * @param service whether the run is one test of a user's service, which has no trials and no simulation
 */
record TestSetup(Facts facts, boolean service) {
    /** The only backend fact that can hold text which Longhaul did not write. */
    private static final String QUOTES_A_PROGRAM = "client_programs_started_again";

    void write(Section method) {
        RunHeader run = facts.header();
        Section topologies = method.details("topologies", "Topologies");
        run.worlds().forEach(topology -> topology(topologies, topology));
        facts.analysis.cells().stream().map(CellResult::cell).filter(cell -> !run.services(cell).isEmpty())
                .forEach(cell -> topologies.text("The nodes of " + facts.name(cell)
                        + " are these services: " + IntStream.range(0, run.services(cell).size())
                                .mapToObj(node -> node + " is " + run.services(cell).get(node))
                                .collect(Collectors.joining(", "))
                        + "."));
        calibration(method);
        method.details("limits", "Limitations").list(limitations().stream().map(Prose::of).toList());
        method.details("backend", "Host, images and versions")
                .text(facts.backend().setup() + " " + Backends.clocks(facts.analysis)).facts(environment());
        Tables.collapsed(method, "kernel", "Kernel and TCP settings", "These kernel settings were read inside a node’s "
                + "container. They determine how long TCP waits during and after a partition.", kernels());
        Map<String, String> summary = new LinkedHashMap<>();
        summary.put("Seed", Long.toString(run.seed()));
        summary.put("Started", run.startedAt());
        summary.put("Duration", run.wall() == 0 ? "unknown: the run recorded no end" : Numbers.duration(run.wall()));
        summary.put("Status", run.status().replace('_', ' '));
        int exit = facts.evaluation().ending().code();
        summary.put("Exit code", run.exitCode() < 0
                ? "none"
                : exit + (exit == run.exitCode() ? "" : " (the run itself ended with " + run.exitCode() + ")"));
        run.earlierRuns()
                .forEach(earlier -> summary.put("Includes run " + earlier.id(), CommandText.shown(earlier.command())));
        OriginNotes.addTable(method, facts);
        method.details("run", "Repeat this run").code(CommandText.shown(run.command())).facts(summary);
        method.details("remarks", "Data that was skipped").list(
                Stream.concat(facts.analysis.run().remarks().stream(),
                        Stream.of(ForeignValues.told(facts.analysis.run())))
                        .filter(remark -> !remark.isEmpty()).map(Prose::of).toList());
    }

    private void topology(Section section, RunHeader.WorldRecord topology) {
        if (!topology.links().isEmpty() || !topology.clientLinks().isEmpty()) {
            section.chart(map(topology));
        }
        if (!topology.nonVoters().isEmpty() || !topology.witnesses().isEmpty()) {
            section.text("A quorum in " + name(topology) + " is " + topology.quorum() + " of its "
                    + Words.count(topology.votingNodes().size(), "voting node", "voting nodes") + "."
                    + role(topology, topology.nonVoters(), "Non-voters store the data but count toward no quorum")
                    + role(topology, topology.witnesses(), "Witnesses vote but serve no clients"));
        }
        PacketLossTable.addTo(section, topology);
        Table sources = new Table("Parameter", "Source");
        new TreeMap<>(topology.sources()).forEach(sources::row);
        section.details("Data sources of " + name(topology), sources);
    }

    private String role(RunHeader.WorldRecord topology, List<Integer> nodes, String meaning) {
        List<String> named = nodes.stream().map(node -> "node " + node + " in " + topology.nodes().get(node)).toList();
        return nodes.isEmpty() ? "" : " " + meaning + ": " + String.join(", ", named) + ".";
    }

    private Picture map(RunHeader.WorldRecord topology) {
        SiteRtts rtts = new SiteRtts(topology);
        List<String> sites = rtts.sites();
        Table data = new Table("From", "To", "RTT");
        double[][] milliseconds = new double[sites.size()][];
        for (int i = 0; i < sites.size(); i++) {
            String from = sites.get(i);
            milliseconds[i] = sites.stream().mapToDouble(to -> rtts.between(from, to) / Tables.MILLISECOND).toArray();
            sites.stream().skip(i).filter(to -> Double.isFinite(rtts.between(from, to)))
                    .forEach(to -> data.row(from, to, Tables.time(rtts.between(from, to))));
        }
        List<WorldDrawing.Region> drawn = sites.stream().map(site -> new WorldDrawing.Region(site,
                IntStream.range(0, topology.nodes().size()).filter(node -> topology.nodes().get(node).equals(site))
                        .mapToObj(Integer::toString).toList(),
                topology.clients().contains(site))).toList();
        String id = "world-" + Facts.slug(topology.name());
        String title = name(topology) + ": " + (topology.title().isEmpty() ? "" : topology.title() + ", ")
                + Words.count(topology.nodes().size(), "node", "nodes");
        String description = "Each circle is a node with its ID. Each line is labeled with the RTT between two sites.";
        return new Picture(id, title, description, WorldDrawing.draw(id, title, description, drawn, milliseconds),
                false, data);
    }

    private void calibration(Section method) {
        Table table = new Table("Topology", "Nodes", "Target RTT", "Median error", "Worst error", "Probes",
                "Out of tolerance");
        for (LinkCheck link : facts.analysis.figures().links()) {
            table.row(link.world(), link.a() + "–" + link.b(), Tables.time(link.configured()), signed(link.error()),
                    signed(link.worst()), Tables.count(link.probes()), Tables.count(link.failed()));
        }
        String overhead = facts.header().backendFacts().getOrDefault("overhead_of_links", "");
        Tables.collapsed(method, "calibration", "Link calibration", "Longhaul measures the RTT of every pair of "
                + (service ? "nodes during the test" : "built-in nodes before and after each trial")
                + ". A link’s error is its measured "
                + "RTT minus its target RTT. A link is within tolerance if its RTT error is at most 1 ms or 2% of the "
                + "target, whichever is larger."
                + (overhead.isEmpty()
                        ? ""
                        : " Forwarding traffic takes some time, so Longhaul subtracts this overhead from the delay "
                                + "that it adds. The measured overhead is listed under “Host, images and versions”."),
                table);
    }

    private Table kernels() {
        Table table = new Table("System", "Setting", "Value", "Note");
        for (SystemRecord system : facts.header().systems()) {
            Map<String, String> values = new TreeMap<>(system.sysctls());
            values.putAll(system.kernel());
            String name = new ChoiceNames(facts.header()).of(system);
            Optional.ofNullable(values.remove("version"))
                    .ifPresent(version -> table.row(name, "kernel version", version, ""));
            values.forEach((key, value) -> table.row(name, key, value,
                    system.sysctls().containsKey(key) ? "set for this system" : ""));
        }
        return table;
    }

    private static Table.Cell signed(long nanos) {
        return Table.Cell.of((nanos > 0 ? "+" : "") + Numbers.duration(nanos), nanos);
    }

    private List<String> limitations() {
        List<String> all = new ArrayList<>();
        if (!service) {
            all.add("A short run may never see a rare slow failover. " + (facts.twins().isEmpty()
                    ? "Run more trials to estimate the p99."
                    : "The p99 of time to leader and the daily election rates come from the simulation, which runs far "
                            + "more trials."));
        }
        boolean emulated = facts.backend().kind() == BackendDescription.Kind.EMULATED;
        if (emulated) {
            all.add("All nodes shared one host’s clock, CPUs and disk. With a single clock, the run does not test "
                    + "clock drift between nodes. A stall of the host pauses all nodes at once.");
        }
        all.addAll(facts.backend().limitations());
        if (emulated) {
            all.add("A run with the same seed repeats the order and timing of faults, but real nodes can react "
                    + "differently each time.");
        }
        if (!facts.backend().existingCluster()) {
            facts.header().worlds()
                    .forEach(topology -> all.addAll(SourceNotes.of(name(topology), topology.sources())));
        }
        return all;
    }

    private Map<String, String> environment() {
        RunHeader run = facts.header();
        Map<String, String> all = new LinkedHashMap<>();
        // The name is the value of -Dcluster, which does not select an existing cluster.
        all.put("Backend", (facts.backend().existingCluster() ? facts.backend().label() : run.backend())
                + (run.backendReason().isEmpty() ? "" : " (" + run.backendReason() + ")"));
        for (SystemRecord system : run.systems()) {
            all.put("System " + system.name(), (system.title() + (system.version().isEmpty() ? "" : ", version ")
                    + system.version()).strip() + (system.image().isEmpty() ? "" : ", image " + system.image()));
            system.routing().ifPresent(routing -> all.put("Routing of " + system.name(), routing.description()));
        }
        if (!ImitatedTimers.settings(run).isEmpty()) {
            all.put("Imitated settings", String.join("; ", ImitatedTimers.settings(run)));
        }
        // Each system names its own image, and no node may have used the built-in node's image at all.
        new TreeMap<>(run.backendFacts()).entrySet().stream()
                .filter(fact -> run.systems().isEmpty() || !fact.getKey().equals("node_image"))
                .forEach(fact -> all.put(Words.sentence(Backends.name(fact.getKey())),
                        fact.getKey().equals(QUOTES_A_PROGRAM) ? "see run.json" : fact.getValue()));
        new TreeMap<>(run.machine()).forEach((name, value) -> all.put("Host " + Backends.name(name), value));
        all.putAll(RunNotes.hosts(run));
        new TreeMap<>(run.versions()).forEach((name, value) -> all.put(Words.sentence(name) + " version", value));
        return all;
    }

    private String name(RunHeader.WorldRecord topology) {
        return new ChoiceNames(facts.header()).layout(topology.name());
    }
}
