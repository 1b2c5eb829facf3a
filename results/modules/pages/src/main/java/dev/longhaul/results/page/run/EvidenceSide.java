package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.SiteLink;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.LayoutCards;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ImageRecord;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last side of the decision page: a short test record. {@link RecordPage} has the full one. */
record EvidenceSide(Candidates candidates, RecordInputs inputs) {
    private static final List<String> IDENTITY = List.of("Run", "Author", "Started", "Kind of evidence",
            "Longhaul version", "Test host");
    private static final String BUILT_FOR_PROJECT = "longhaul/compose:";

    void write(Section section) {
        Facts facts = candidates.facts();
        RunHeader run = facts.header();
        String trials = facts.distances().isEmpty() ? "Trials" : "Trials at these RTTs";
        Grid tested = Grid.plain("Candidate", "Layout", "Settings", trials).styled("tested");
        candidates.all().forEach(product -> tested.row(row(product)));
        section.grid(tested);
        RunNotes.addDifferences(section, facts);

        Map<String, String> identity = new RecordScope(facts, inputs).identity();
        identity.keySet().retainAll(IDENTITY);
        if (!identity.containsKey("Test host")) {
            identity.put("Test host", Origin.latestOfEach(run).stream()
                    .map(one -> RunNotes.host(one.machine(), one.backendFacts())).distinct()
                    .collect(Collectors.joining("; ")));
        }
        identity.put("Images", images(run));
        for (String topology : run.topologies()) {
            String links = String.join("; ", links(run, topology));
            boolean lossless = !links.isEmpty() && !links.contains("packet loss");
            identity.put("RTTs" + (run.topologies().size() == 1 ? "" : " in " + topology),
                    links + (lossless ? "; no packet loss" : ""));
        }
        identity.values().removeIf(String::isEmpty);
        section.facts(identity);
        int warnings = RunNotes.setupWarnings(facts).size();
        String notes = ", which has " + Words.count(warnings, "note", "notes") + " on the setup";
        section.note(Prose.of("Details: ").link(PageFiles.RECORD, PageFiles.RECORD).text(" and ")
                .link(PageFiles.REPORT, PageFiles.REPORT).text((warnings == 0 ? "" : notes) + "."));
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
        List<ImageRecord> all = run.systems().stream().flatMap(system -> system.images().stream()).toList();
        // A project's own images are named by a hash, which only the full record needs.
        List<String> named = all.stream().filter(image -> !image.name().startsWith(BUILT_FOR_PROJECT))
                .map(image -> image.name() + (image.substitute() ? "*" : "")).distinct().toList();
        boolean built = all.stream().anyMatch(image -> image.name().startsWith(BUILT_FOR_PROJECT));
        boolean substitutes = all.stream().anyMatch(ImageRecord::substitute);
        return Stream.concat(named.stream(), built ? Stream.of("images built from Dockerfiles") : Stream.empty())
                .collect(Collectors.joining(", "))
                + (substitutes ? " (* a local substitute for the official image)" : "");
    }

    /** Returns "dc1 to dc2 6 ms" for each pair of sites, with its packet loss if it has any. */
    private static List<String> links(RunHeader run, String topology) {
        Map<Set<String>, String> links = new LinkedHashMap<>();
        run.worlds().stream().filter(world -> world.topology().equals(topology))
                .flatMap(world -> SiteLink.of(run, world).stream()).filter(SiteLink::isRecorded)
                .forEach(link -> links.putIfAbsent(Set.of(link.from(), link.to()), link(link)));
        return List.copyOf(links.values());
    }

    private static String link(SiteLink link) {
        double loss = link.roundTripLoss();
        return link.from() + " to " + link.to() + " " + Numbers.duration(link.rtt())
                + (loss == 0 ? "" : " with " + Numbers.significant(100 * loss) + "% packet loss");
    }
}
