package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.SiteRtts;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.text.CommandText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LayoutCards;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The last side of the decision page: a short test record. {@link RecordPage} has the full one. */
record EvidenceSide(Candidates candidates, RecordInputs inputs) {
    private static final List<String> IDENTITY = List.of("Run", "Author", "Started", "Kind of evidence",
            "Longhaul version", "Test host");

    void write(Section section) {
        Facts facts = candidates.facts();
        RunHeader run = facts.header();
        Grid tested = Grid.plain("Candidate", "Layout", "Settings", "Trials").styled("tested");
        candidates.all().forEach(product -> tested.row(row(product)));
        section.grid(tested);

        Map<String, String> identity = new RecordScope(facts, inputs).identity();
        identity.keySet().retainAll(IDENTITY);
        if (!identity.containsKey("Test host")) {
            identity.put("Test host", Origin.latestOfEach(run).stream()
                    .map(one -> RunNotes.host(one.machine(), one.backendFacts())).distinct()
                    .collect(Collectors.joining("; ")));
        }
        identity.put("Images", images(run));
        for (String topology : run.topologies()) {
            identity.put("Links" + (run.topologies().size() == 1 ? "" : " in " + topology),
                    String.join("; ", links(run, topology)));
        }
        identity.values().removeIf(String::isEmpty);
        section.facts(identity).code(Origin.all(run).stream().map(origin -> CommandText.shown(origin.run().command()))
                .map(Shard::removeFrom).distinct().collect(Collectors.joining("\n")));
        section.note(Prose.of("The ").link("test record", PageFiles.RECORD)
                .text(" has each objective’s result, the findings and the limits of this evidence. The ")
                .link("full report", PageFiles.REPORT).text(" has every figure."));
        section.grid(RecordPage.signatures());
    }

    private List<Value> row(Product product) {
        Facts facts = candidates.facts();
        Cell cell = product.cell();
        String version = facts.header().system(cell).map(SystemRecord::version).orElse("");
        List<TrialRecord> trials = facts.analysis.run().trials().stream().filter(one -> one.cell().equals(cell))
                .toList();
        long discarded = trials.stream().filter(one -> !one.valid()).count();
        return List.of(Value.of(product.name()).note(version.isEmpty() ? "" : "version " + version),
                Value.of(LayoutCards.text(facts, cell)), Value.of(Assumptions.settings(product).plain()),
                Value.of(Numbers.count(trials.size())).note(discarded == 0 ? "" : discarded + " discarded"));
    }

    private static String images(RunHeader run) {
        return "";
    }

    /** Returns "dc1–dc2 6 ms" for each pair of sites, with its packet loss if it has any. */
    static List<String> links(RunHeader run, String topology) {
        SiteRtts rtts = new SiteRtts(TestRecord.widest(run, topology));
        List<String> all = new ArrayList<>();
        for (String a : rtts.sites()) {
            for (String b : rtts.sites().subList(rtts.sites().indexOf(a) + 1, rtts.sites().size())) {
                all.add(a + " to " + b + ": " + Numbers.duration(rtts.between(a, b)));
            }
        }
        return all;
    }
}
