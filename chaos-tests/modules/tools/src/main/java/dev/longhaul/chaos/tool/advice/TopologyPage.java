package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.tool.advice.SurvivalText.Cell;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.SiteDiagram;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.Optional;

/** The details of one topology on the page. One of several topologies has a single section, with subheadings. */
final class TopologyPage {
    private final Document page;
    private final TopologyAdvice topology;
    private final World world;
    private final Layout layout;
    private final String suffix;
    private final Optional<Section> shared;

    /** @param number from 1; 0 for the only topology */
    TopologyPage(Document page, TopologyAdvice topology, int number) {
        this.page = page;
        this.topology = topology;
        world = topology.world();
        layout = topology.layout();
        suffix = number == 0 ? "" : "-" + number;
        shared = number == 0 ? Optional.empty() : Optional.of(page.section("topology" + suffix, name(topology)));
    }

    static String name(TopologyAdvice topology) {
        return topology.world().name() + (topology.example() ? " (example)" : "");
    }

    private Section part(String id, String heading) {
        return shared.map(section -> section.heading(id + suffix, heading)).orElseGet(() -> page.section(id, heading));
    }

    void add(AdviceRequest request) {
        Section sites = part("sites", "Sites").text(topology.summary() + ".");
        if (topology.lacksDcsSites()) {
            sites.text(topology.headline(request.settings()) + ".");
        } else {
            addSites(sites, request);
        }
        topology.simulation().ifPresent(simulation -> addSimulation(simulation.survival(), simulation.timeouts()));
        Section method = part("method", "Method");
        topology.simulation().map(simulation -> new SurvivalText(simulation.survival()).method())
                .orElse(List.of("Longhaul cannot simulate this product. The figures follow from its settings, and the"
                        + " site losses from counting votes."))
                .forEach(method::text);
        method.text("Topology: " + world.title() + ". Seed: " + request.seed() + ".")
                .heading("Sources of the network model").facts(world.sources());
        if (!topology.example()) {
            method.details("", "The topology, as read")
                    .code(String.join("\n", request.topologyText().apply(topology.given())));
        }
    }

    private void addSites(Section sites, AdviceRequest request) {
        topology.simulation().ifPresentOrElse(simulation -> {
            SurvivalText text = new SurvivalText(simulation.survival());
            sites.grid(grid(text.sites())).note((text.siteLegend() + " " + new NetworkText(world).summary()).strip());
        }, () -> sites.grid(quorums()));
        if (!topology.example()) {
            addFixes(sites, request);
        }
        sites.chart(diagram());
    }

    private void addFixes(Section sites, AdviceRequest request) {
        LayoutText text = new LayoutText(layout);
        List<String> changes = text.changes();
        if (!changes.isEmpty()) {
            sites.text(text.reason()).text(new Prose().strong(changes.get(0))
                    .text(" " + String.join(" ", changes.subList(1, changes.size())))).text(text.conditions());
        }
        if (!text.manual().isEmpty()
                && request.settings().filter(own -> !own.tuning().title().contains("OpenBao")).isEmpty()) {
            sites.text(text.manual()).code(LayoutText.MANUAL);
        }
    }

    private void addSimulation(Survival survival, TimeoutAdvice timeouts) {
        SurvivalText text = new SurvivalText(survival);
        if (!survival.linkOutcomes().isEmpty()) {
            part("links", "Links").text(text.linkSummary()).grid(grid(text.links())).note(text.linkLegend())
                    .note(text.linkNote());
        }
        timeouts.addTo(part("timeouts", "Timeouts"), topology.recommendations());
        if (!topology.example()) {
            part("placement", "Placement").list(new PlacementText(world).sentences().stream().map(Prose::of).toList())
                    .note(PlacementText.BASIS);
        }
    }

    private Grid quorums() {
        Grid grid = new Grid(List.of(Value.of("Lost site"), Value.of("Votes left"), Value.of("Quorum remains")));
        List<String> critical = layout.criticalSites();
        layout.sitesWithNodes().forEach(site -> grid.row(List.of(Value.of(site),
                Value.of(layout.votes() - layout.votes(site) + " of " + layout.votes()), critical.contains(site)
                        ? Value.of("no").status(Status.FAIL)
                        : Value.of("yes").status(Status.PASS))));
        return grid;
    }

    private static Grid grid(List<List<Cell>> rows) {
        Grid grid = new Grid(rows.get(0).stream().map(TopologyPage::value).toList());
        rows.stream().skip(1).forEach(row -> grid.row(row.stream().map(TopologyPage::value).toList()));
        return grid;
    }

    private static Value value(Cell cell) {
        Value value = (cell.figure() ? Value.of(cell.text()) : Value.missing(cell.text())).note(cell.note());
        return cell.status().map(value::status).orElse(value);
    }

    private Picture diagram() {
        List<String> critical = layout.criticalSites();
        List<SiteDiagram.Site> sites = Survival.worstSites(layout).stream().map(failure -> failure.sites().get(0))
                .map(site -> new SiteDiagram.Site(site, layout.count(site, NodeRole.VOTER),
                        layout.count(site, NodeRole.WITNESS), layout.count(site, NodeRole.NON_VOTER),
                        world.clients().contains(site), critical.contains(site)))
                .toList();
        return SiteDiagram.of("site-diagram" + suffix, sites,
                (one, other) -> world.oneWay().containsKey(new RegionPair(one, other))
                        ? Survival.roundTrip(world, one, other)
                        : Double.NaN);
    }
}
