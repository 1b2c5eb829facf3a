package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.ApplicationSection;
import dev.longhaul.results.page.section.ApplicationText;
import dev.longhaul.results.page.section.BeforeAfter;
import dev.longhaul.results.page.section.DataSizeSection;
import dev.longhaul.results.page.section.DistanceSection;
import dev.longhaul.results.page.section.KernelAdvice;
import dev.longhaul.results.page.section.ProcedureText;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.StoredStudy;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.HarnessNotes;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.OriginNotes;
import dev.longhaul.results.page.text.ProductTerms;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.JudgedOutage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code decision.html}: which product to choose, on four printed sides. {@code report.html} has the details. */
public final class DecisionPage {
    private final Facts facts;
    private final Candidates candidates;

    private DecisionPage(Facts facts) {
        this.facts = facts;
        candidates = Candidates.of(facts);
    }

    /** @param documented products that were not measured, which the page only names */
    public static Document of(Facts facts, List<Documented> documented, RecordInputs inputs) {
        return of(facts, documented, inputs, Optional.empty());
    }

    /** Returns the page of a run that may have stored its study. */
    public static Document of(Facts facts, List<Documented> documented, RecordInputs inputs,
            Optional<StoredStudy> study) {
        return new DecisionPage(facts.forCommittee()).document(documented, inputs, study);
    }

    private Document document(List<Documented> documented, RecordInputs inputs, Optional<StoredStudy> study) {
        String answer = HarnessNotes.title(facts.header()).orElseGet(() -> DecisionTitle.of(facts));
        Document page = new Document(TestRecord.context(facts.header(), facts.evaluation().rankings()),
                ObjectiveText.append(answer, facts)).quoting(ProductTerms.syntax(facts)).styled("decision");
        decision(page.top());

        Section failures = page.section(FailureGrid.ID, "What happens when something fails");
        BeforeAfter.grid(facts, inputs).ifPresent(retest -> failures.heading("Retest of the faults that were missed")
                .grid(retest.styled("consequences")).heading("All faults"));
        FailureGrid.write(failures, facts, candidates.all());
        DowntimeChart.of(facts, candidates.all()).ifPresent(failures::plainChart);
        DistanceSection.write(page.section(DistanceSection.ID, DistanceSection.TITLE), facts);
        Section last = page.section(RecordPage.ID, "Evidence and signatures");
        if (!new ApplicationText(facts).isWholeRun()) {
            last.statements(evidence(documented));
        }
        new EvidenceSide(candidates, inputs).write(last);
        candidates.accepted().ifPresent(product -> new AcceptanceTerms(product, study).write(last));
        last.grid(RecordPage.signatures());
        return page;
    }

    private void decision(Section top) {
        new DataSizeSection(facts).addAlerts(top, true);
        if (new ApplicationText(facts).isWholeRun()) {
            RunNotes.addWarnings(top, facts);
            new ApplicationSection(facts).summarize(top);
            return;
        }
        RunNotes.addDoubts(top, facts, candidates.all().stream()
                .flatMap(one -> new TimelineText(facts, one.cell()).deadPod().stream()).toList());
        Assumptions asked = new Assumptions(candidates);
        asked.addConditions(top);
        top.statements(asked.question());
        Grid table = SummaryTable.of(facts);
        top.grid(table).note(SummaryTable.legend(facts));
        if (!SummaryTable.showsOutages(facts) && FigureColumns.showsRecovery(facts)) {
            top.note(RecoveryText.caveat(facts));
        }
        OriginNotes.warning(facts.header()).ifPresent(note -> top.warning(Prose.of(note)));
        new ConsequenceTable(facts, candidates.all()).write(top);

        new Rejections(candidates).write(top);
        top.lists(Map.of("Risks", new Risks(candidates).gravest()));
        new ApplicationSection(facts).summarize(top);
        new ProcedureText(facts).summarize(top, false);
        new KernelAdvice(facts).findings().forEach(top::text);
        top.statements(Map.of("Condition", Prose.of(new Caveats(candidates).categories())));
        top.note(Terms.key(top.plain()));
    }

    private Map<String, Prose> evidence(List<Documented> documented) {
        Caveats caveats = new Caveats(candidates);
        Map<String, Prose> statements = new LinkedHashMap<>();
        statements.put("Evidence", Prose.of(withinRto() + revocation()).add(caveats.certainty()));
        String quoted = documented.isEmpty()
                ? ""
                : " The report quotes the documentation of "
                        + Words.list(documented.stream().map(Documented::name).toList()) + ".";
        statements.put("Not tested", Prose.of(caveats.untested() + quoted));
        return statements;
    }

    /** Returns "18 of 18 failures ended within the RTO. ", for a single favorite. */
    private String withinRto() {
        List<Product> favorites = candidates.favorites();
        if (favorites.size() != 1) {
            return "";
        }
        List<JudgedOutage> all = favorites.getFirst().assessment().confidence().outages();
        long met = all.stream().filter(outage -> outage.outcome() == Outcome.MET).count();
        if (all.isEmpty()) {
            return "";
        }
        long undecided = all.stream().filter(outage -> outage.outcome() == Outcome.UNDECIDED).count();
        boolean manual = favorites.getFirst().assessment().needsOperator();
        return favorites.getFirst().name() + " served within the RTO after " + met + " of "
                + Words.count(all.size(), "failure", "failures") + (manual ? ", if an operator acts at once" : "")
                + (undecided == 0 ? "" : " (" + undecided + " undecided)") + ". ";
    }

    /** Returns the result of a single favorite that met this objective. A miss is among the reasons. */
    private String revocation() {
        if (candidates.favorites().size() != 1) {
            return "";
        }
        Product favorite = candidates.favorites().getFirst();
        Sample delay = favorite.figures().get(Figures.REVOCATION_DELAY).times();
        boolean met = favorite.assessment().evaluation().result(Criterion.REVOCATION)
                .filter(result -> result.outcome() == Outcome.MET || result.outcome() == Outcome.CONFIRMED).isPresent();
        if (!met || delay.n() == 0) {
            return "";
        }
        // A product without tokens cannot accept a revoked one.
        String tried = favorite.figures().clients().judged().stream()
                .map(one -> one.thing().equals("token") ? "revoked token" : "replaced secret").distinct().sorted()
                .collect(Collectors.joining(" or "));
        return delay.longest() == 0
                ? "No " + tried + " still worked in its revocation trials. "
                : "Revocation took effect within " + Numbers.duration(delay.longest()) + ". ";
    }
}
