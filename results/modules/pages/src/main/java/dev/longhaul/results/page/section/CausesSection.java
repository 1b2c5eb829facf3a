package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.CauseText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FaultText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.JudgedOutage;
import java.util.List;

/** The cause and the phases of each outage that missed the RTO, and of each configuration's worst one. */
record CausesSection(Configurations run) {
    private static final String LEGEND = "The phases are those of the clients that waited longest. “Over” marks a phase"
            + " that only the heal ended.";

    void write(Section section) {
        Table worst = table();
        Table further = table();
        for (CellResult result : run.all()) {
            Assessment assessment = run.facts().evaluation().assessment(result.cell());
            List<JudgedOutage> outages = outages(assessment);
            for (JudgedOutage outage : outages) {
                Explanation explanation = assessment.explain(outage);
                boolean prominent = outage == outages.getFirst() && (isMiss(outage) || !result.cell().yardstick());
                if (isMiss(outage) || !explanation.causes().isEmpty()) {
                    row(prominent ? worst : further, result.cell(), outage, explanation);
                }
            }
        }
        if (!worst.rows().isEmpty()) {
            section.text("The table has each configuration’s worst outage. " + LEGEND).table("Worst outages", worst);
        }
        Tables.collapsed(section, "further-causes", worst.rows().isEmpty() ? "Worst outages" : "Further outages",
                LEGEND, further);
    }

    private static boolean isMiss(JudgedOutage outage) {
        return outage.outcome() == CriterionResult.Outcome.MISSED;
    }

    private static Table table() {
        return new Table("Configuration", "Fault", "Outage", "Cause", "Phases");
    }

    /** Returns the worst outage, followed by the other misses. */
    private static List<JudgedOutage> outages(Assessment assessment) {
        List<JudgedOutage> all = assessment.confidence().outages().stream()
                .filter(outage -> outage.time().longest() > 0).sorted(JudgedOutage.SEVERITY.reversed()).toList();
        long misses = all.stream().filter(CausesSection::isMiss).count();
        return all.stream().limit(Math.max(1, misses)).toList();
    }

    private void row(Table table, Cell cell, JudgedOutage outage, Explanation explanation) {
        boolean known = explanation.phases().stream().anyMatch(Phase::known);
        table.row(run.name(cell), fault(cell, outage), Tables.longest(outage.time()),
                Words.sentence(CauseText.cause(explanation)), known ? CauseText.phases(explanation) : "–");
    }

    private String fault(Cell cell, JudgedOutage outage) {
        if (outage.trial().isEmpty()) {
            return "No fault";
        }
        Facts facts = run.facts();
        List<FaultRecord> faults = facts.analysis.run().faults().stream()
                .filter(fault -> fault.trial().equals(outage.trial())).toList();
        String name = faults.size() == 1
                ? FaultText.of(faults.getFirst(), facts.world(cell.world()).orElseThrow(),
                        facts.header().services(cell))
                : Words.kind(outage.kind(), facts.header(), cell);
        return Words.sentence(name) + " (" + (outage.discarded() ? "discarded " : "") + "trial " + outage.trial() + ")";
    }
}
