package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.section.ApplicationSection;
import dev.longhaul.results.page.section.ApplicationText;
import dev.longhaul.results.page.section.DataSizeSection;
import dev.longhaul.results.page.section.DistanceSection;
import dev.longhaul.results.page.section.KeyCharts;
import dev.longhaul.results.page.section.ReportSections;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.CommandText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.HarnessNotes;
import dev.longhaul.results.page.text.ProductTerms;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.page.text.SystemNotes;
import dev.longhaul.results.page.text.UnfinishedRun;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.RunEvent;
import java.util.List;
import java.util.Optional;

/** Assembles {@code report.html} and {@code report.md}. The first screen depends on what the run was for. */
public final class RunReport {
    private final Facts facts;
    private final Optional<FailedTest> test;
    private final List<Documented> documented;

    /**
     * @param test the JUnit test that made the run, if it failed
     * @param documented products that were not measured, as their documentation describes them
     */
    public RunReport(Facts facts, Optional<FailedTest> test, List<Documented> documented) {
        this.documented = documented;
        this.facts = facts;
        this.test = test;
    }

    /** Returns the whole report. */
    public Document page() {
        Document page = firstScreen();
        if (test.isPresent() && usersService()) {
            ReportSections.addForService(page, facts);
            return page;
        }
        addCharts(page);
        if (facts.products() && test.isEmpty()) {
            new CandidateSections(Candidates.of(facts), documented).addTo(page);
        }
        if (!ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            page.section("schedules", "Schedules").table("Schedules", ScenarioSummary.table(facts));
        }
        ReportSections.addTo(page, facts, test.isEmpty());
        return page;
    }

    /** The distance charts have all of the built-in node's key figures, and only some of a product's faults. */
    private void addCharts(Document page) {
        boolean measured = !facts.distances().isEmpty();
        if (measured) {
            DistanceSection.writeWithData(page.section(DistanceSection.ID, DistanceSection.TITLE), facts);
        }
        if (!measured || facts.products()) {
            new KeyCharts(facts).addTo(page);
        }
        if (!measured && UnfinishedRun.hasFinishedTrial(facts)
                && !ScenarioFigures.onlySchedules(facts.analysis.figures())) {
            DistanceSection.write(page.section(DistanceSection.ID, DistanceSection.TITLE), facts);
        }
    }

    /** Returns the first screen as Markdown, for a pull request. */
    public String markdown() {
        Document page = firstScreen();
        page.top().text(new Prose().link(PageFiles.REPORT, PageFiles.REPORT)
                .text(" has the charts and the method. This command repeats the run:"))
                .code(CommandText.shown(facts.header().command()).replace('\n', ' '));
        return page.markdown();
    }

    /** A user's own service reports no leaders, and its clients record no downtime. */
    private boolean usersService() {
        return facts.nobodyLeads()
                && facts.analysis.cells().stream().allMatch(result -> facts.failovers(result.cell()).isEmpty());
    }

    private Document firstScreen() {
        if (test.isPresent()) {
            return failedTest(test.get());
        }
        boolean scenario = ScenarioFigures.onlySchedules(facts.analysis.figures());
        Document page = new Document(
                "Longhaul " + (scenario ? "scenario" : "latency-impact") + " report · " + subject(scenario)
                        + RunNotes.context(facts),
                Headline.of(facts)).quoting(ProductTerms.syntax(facts));
        boolean advice = !scenario && !new ApplicationText(facts).isWholeRun()
                && facts.analysis.safety().violations().isEmpty()
                && HarnessNotes.title(facts.header()).isEmpty();
        page.top().text(advice ? Headline.reason(facts) : "");
        RunNotes.addWarnings(page.top(), facts);
        SafetySummary.addViolations(page.top(), facts);
        new DataSizeSection(facts).addAlerts(page.top(), false);
        if (new ApplicationSection(facts).summarize(page.top())) {
            return page;
        }
        if (scenario) {
            new ScenarioSummary(facts).addTo(page.top());
        } else {
            new Summary(facts).addTo(page.top());
        }
        SystemNotes.of(facts, RunEvent.Note.Kind.FACT).forEach(page.top()::note);
        return page;
    }

    private String subject(boolean scenario) {
        ChoiceNames names = new ChoiceNames(facts.header());
        List<Cell> cells = facts.analysis.cells().stream().map(CellResult::cell).toList();
        if (scenario && cells.size() == 1) {
            return names.of(cells.get(0)) + " · " + ChoiceNames.topology(cells.get(0)) + " · ";
        }
        return facts.systems().size() == 1 ? names.system(cells.get(0)) + " · " : "";
    }

    private static String withoutPackage(String test) {
        return test.replaceFirst("^([a-z]\\w*\\.)+", "");
    }

    private Document failedTest(FailedTest failed) {
        Optional<String> violation = SafetySummary.worst(facts);
        Document page = new Document(
                "Longhaul test report · " + String.join(", ", facts.worlds()) + " · " + RunNotes.date(facts.header()),
                violation.map(name -> name + " in " + withoutPackage(failed.test())).orElse(failed.test() + " failed"));
        SafetySummary.addViolations(page.top(), facts);
        RunNotes.addWarnings(page.top(), facts);
        (violation.isEmpty() ? page.top() : page.top().details("test", "Failure message of the test"))
                .code(failed.failure());
        facts.header().worlds().stream().findFirst().ifPresent(
                topology -> new EventLog(facts, topology, (cluster, t) -> true, 0).addTo(page.top(),
                        "Seconds into the run", 0));
        return page;
    }
}
