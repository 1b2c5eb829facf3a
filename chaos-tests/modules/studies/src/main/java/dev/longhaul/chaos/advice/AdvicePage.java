package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.SurvivalText.Cell;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.SiteDiagram;
import dev.longhaul.results.report.page.Document;
import dev.longhaul.results.report.page.Grid;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.Section;
import dev.longhaul.results.report.page.Value;
import java.util.List;
import java.util.Optional;

/** Lays out the advice as a page. The first screen holds the answer, the table of lost sites and the fix. */
final class AdvicePage {
    private AdvicePage() {
    }

    static Document of(Survival survival, TimeoutAdvice timeouts, long seed, List<String> topology,
            Optional<String> error) {
        World world = survival.world();
        SurvivalText text = new SurvivalText(survival);
        Document page = new Document(
                "Advice for " + world.name() + " · " + new LayoutText(survival.layout()).summary(), text.headline());
        error.ifPresent(sentence -> page.top().error(Prose.of(sentence)));
        timeouts.answers()
                .forEach(answer -> page.top().text(new Prose().figure(answer, "timeouts")));
        firstScreen(page.top(), survival);
        page.section("sites", "Sites").chart(diagram(survival));
        if (!survival.linkOutcomes().isEmpty()) {
            page.section("links", "Links").text(text.linkSummary()).grid(grid(text.links()))
                    .note(text.linkLegend()).note(text.linkNote());
        }
        timeouts.addTo(page.section("timeouts", "Timeouts"));
        page.section("placement", "Placement").text(new LayoutText(survival.layout()).conditions())
                .list(new PlacementText(world).sentences().stream().map(Prose::of).toList())
                .note(PlacementText.BASIS);
        Section method = page.section("method", "Method");
        text.method().forEach(method::text);
        method.text("Topology: " + world.title() + ". Seed: " + seed + ".").heading("Sources of the network model")
                .facts(world.sources());
        if (!topology.isEmpty()) {
            method.details("", "The topology, as read").code(String.join("\n", topology));
        }
        return page;
    }

    private static void firstScreen(Section top, Survival survival) {
        SurvivalText text = new SurvivalText(survival);
        LayoutText layout = new LayoutText(survival.layout());
        NetworkText network = new NetworkText(survival.world());
        top.text(layout.reason());
        text.warnings().forEach(warning -> top.error(Prose.of(warning)));
        network.warning().ifPresent(warning -> top.warning(Prose.of(warning)));
        top.grid(grid(text.sites())).note((text.siteLegend() + " " + network.summary()).strip());
        List<String> changes = layout.changes();
        if (!changes.isEmpty()) {
            top.text(new Prose().strong(changes.get(0))
                    .text(" " + String.join(" ", changes.subList(1, changes.size()))));
        }
        if (!layout.manual().isEmpty()) {
            top.text(layout.manual()).code(LayoutText.MANUAL);
        }
        top.text(text.linkSummary());
    }

    private static Grid grid(List<List<Cell>> rows) {
        Grid grid = new Grid(rows.get(0).stream().map(AdvicePage::value).toList());
        rows.stream().skip(1).forEach(row -> grid.row(row.stream().map(AdvicePage::value).toList()));
        return grid;
    }

    private static Value value(Cell cell) {
        Value value = (cell.figure() ? Value.of(cell.text()) : Value.missing(cell.text())).note(cell.note());
        return cell.status().map(value::status).orElse(value);
    }

    private static Picture diagram(Survival survival) {
        World world = survival.world();
        Layout layout = survival.layout();
        List<String> critical = layout.criticalSites();
        List<SiteDiagram.Site> sites = survival.siteOutcomes().stream().flatMap(one -> one.failure().sites().stream())
                .map(site -> new SiteDiagram.Site(site, layout.count(site, NodeRole.VOTER),
                        layout.count(site, NodeRole.WITNESS), layout.count(site, NodeRole.NON_VOTER),
                        world.clients().contains(site), critical.contains(site)))
                .toList();
        return SiteDiagram.of(sites, (one, other) -> world.oneWay().containsKey(new RegionPair(one, other))
                ? Survival.roundTrip(world, one, other)
                : Double.NaN);
    }
}
