package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LayoutCards;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.Untested;
import dev.longhaul.results.record.Cell;
import java.util.List;
import java.util.Map;

/** Adds the sections of a run's report that follow its first screen. A section without data is left out. */
public final class ReportSections {
    private ReportSections() {
    }

    /** Adds all sections, from Faults to Method. A failed test is not {@code judged}: its assertion was the judge. */
    public static void addTo(Document page, Facts facts, boolean judged) {
        Configurations all = new Configurations(facts, true);
        new FaultsSection(all).write(page.section("faults", "Faults"));
        new DiskSection(facts).write(page.section("disks", "Disk faults"));
        // The next sections assume that all nodes are alike and that the leader is known, unlike in a Compose project.
        Configurations run = new Configurations(facts, false);
        new FailoverSection(run).write(page.section("failover", "Failover"));
        new DowntimeSection(run).write(page.section("downtime", "Write downtime"));
        new CausesSection(all).write(page.section("causes", "Causes"));
        if (!facts.analysis.run().probes().isEmpty()) {
            new ProbesSection(all).write(page.section("probes", "Probes"));
        }
        new RecoverySection(facts).write(page.section("recovery", "Recovery"));
        new DataSizeSection(facts).write(page.section(DataSizeSection.ID, DataSizeSection.TITLE));
        new ApplicationSection(facts).addTo(page);
        new ProcedureText(facts).addTo(page);
        new LatencySection(run).write(page.section("latency", "Write latency"));
        new ElectionsSection(run).write(page.section("elections", "Elections"));
        new ToleranceSection(facts).addTo(page);
        new SplitBrainSection(run).write(page.section("split-brain", "Split-brain"));
        Section safety = page.section("safety", "Safety");
        new SafetySection(all, false).write(safety);
        safety.note(facts.analysis.run().probes().isEmpty() ? ProbeText.limits(facts) : "");
        new SimulationSection(run).write(page.section("simulation", "Simulation"));
        Section method = page.section("method", "Method");
        if (judged) {
            scope(method.details("scope", "What ran where, and what was not tested"), facts);
        }
        new FigureList(all).write(method.details("figures", "All figures"));
        new VerdictsAndTrials(all).write(method, judged);
        new TestSetup(facts, false).write(method);
    }

    private static void scope(Section section, Facts facts) {
        List<Cell> shown = facts.featured().stream().map(CellResult::cell).toList();
        LayoutCards cards = new LayoutCards(facts);
        shown.forEach(cell -> cards.add(cell, facts.comparesTimeouts() ? cell.world() : facts.name(cell), false));
        section.cards(!cards.isEmpty(), cards::html).statements(Map.of("Not tested",
                Prose.of(Untested.of(facts, shown.stream().map(facts.evaluation()::assessment).toList()))));
        facts.featured().stream().filter(result -> !result.targets().covered().binding())
                .forEach(result -> CoverageText.of(facts, result).ifPresent(section::text));
    }

    /** Adds Safety and Method for the failed test of a user's service, which has no leaders, timeouts or trials. */
    public static void addForService(Document page, Facts facts) {
        new SafetySection(new Configurations(facts, true), true).write(page.section("safety", "Safety"));
        new TestSetup(facts, true).write(page.section("method", "Method"));
    }
}
