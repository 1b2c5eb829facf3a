package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.section.RecoverySection;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SystemRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The section of {@code report.html} that compares products: the details behind the decision page. */
final class CandidateSections {
    static final String ID = "candidates";
    private static final String DEFINITIONS = "How these figures are defined";

    private final Facts facts;
    private final Candidates candidates;
    private final List<Documented> documented;

    /** @param documented products that were not measured, as their documentation describes them */
    CandidateSections(Candidates candidates, List<Documented> documented) {
        facts = candidates.facts();
        this.candidates = candidates;
        this.documented = documented;
    }

    void addTo(Document page) {
        Section section = page.section(ID, "Candidates");
        Caveats caveats = new Caveats(candidates);
        Map<String, Prose> statements = new LinkedHashMap<>();
        statements.put("Condition", Prose.of(caveats.condition()));
        statements.put("Certainty", caveats.certainty());
        section.statements(statements).note(caveats.method());
        verdicts(section);
        new ConsequenceTable(facts, candidates.all()).write(section);
        Section failures = page.section(FailureGrid.ID, "Failures");
        FailureGrid.write(failures, facts, candidates.all());
        DowntimeChart.of(facts, candidates.all()).ifPresent(failures::chart);
        failures.list(candidates.all().stream().flatMap(one -> new TimelineText(facts, one.cell()).notes())
                .map(Prose::of).toList());
        downtime(section.heading("Downtime"));
        if (hasRecovery()) {
            section.heading("Recovery").grid(figures("recovery"));
        }
        section.heading("Safety").grid(figures("safety")).details("", DEFINITIONS)
                .text("Revocation delay is how long any region still accepted a revoked token or served the old value "
                        + "of a rotated secret. A local read is answered by one node from its own copy of the data. "
                        + "The revocation objective does not apply to local reads that a client must ask for. "
                        + "Split-brain is the longest time in which an old leader served beside its successor.");
        section.heading("cost", "Latency and operations").grid(figures("cost")).note("Write latency depends on the "
                + "regions of the client and the leader. The table gives the median write latency for the slowest "
                + "combination of client region and leader region. “Manual steps” is the largest number of recovery "
                + "steps that an operator had to perform after one fault. “Machines” counts one for each node, "
                + "database server and proxy, although some could share a host.");
        TestRecord.limits(section.heading("certainty", "Limits"), facts, candidates.all().stream());
    }

    private void downtime(Section section) {
        section.grid(figures("downtime")).details("", DEFINITIONS)
                .text("Downtime is the longest period after a fault in which a client had no successful request. "
                        + "Clients that could not reach a quorum are excluded. The table shows the median downtime "
                        + "over all trials. Where faults hit each node or service in turn, it shows the highest "
                        + "median of any target. If the downtimes are bimodal, the table shows their range "
                        + "instead, because a median would mislead. The RTO applies to the longest write, read or "
                        + "login downtime, not to the median.");
        new Differences(facts, candidates.all()).write(section);
        LeaderRegions.write(section, facts, candidates.all(), candidates.references());
    }

    private boolean hasRecovery() {
        boolean quoted = Column.in("recovery", facts).stream()
                .anyMatch(column -> documented.stream().anyMatch(one -> one.figures().containsKey(column.key())));
        return quoted || new RecoverySection(facts).measured()
                || candidates.all().stream().anyMatch(one -> one.figures().get(Figures.SERVICE_RECOVERY).measured());
    }

    private void verdicts(Section section) {
        Grid grid = new Grid(List.of(Value.of("Product"), Value.of("Verdict"),
                Product.timeoutsHead()));
        candidates.all().forEach(product -> grid.row(verdict(product)));
        documented.forEach(one -> grid.row(List.of(label(one), Value.missing(Answer.NOT_MEASURED)
                .note(one.figures().getOrDefault(Documented.COST, "")).note("Source: " + one.source()),
                Value.missing("–"))));
        candidates.references().forEach(reference -> grid.row(verdict(reference)));
        section.grid(grid).list(
                facts.worlds().stream().flatMap(world -> ProductSettings.of(facts, world).stream()).toList());
        candidates.all()
                .forEach(product -> CoverageText.of(facts, product.figures().result()).ifPresent(section::note));
    }

    private List<Value> verdict(Product product) {
        Value verdict = Value.of(product.status().label()).status(product.status());
        Reasons.of(product).forEach(verdict::note);
        Optional<SystemRecord> system = facts.header().system(product.cell());
        return List.of(label(product).note(system.filter(one -> !Cell.isYardstick(one.name())).map(one -> one.title()
                + (one.version().isEmpty() ? "" : "; version " + one.version())).orElse("")), verdict,
                product.timeouts().detailed(product.cell()));
    }

    private Grid figures(String section) {
        List<Column> columns = Column.in(section, facts);
        Grid grid = new Grid(
                Grid.line(Value.of("Product"), columns, column -> column.heading(facts, candidates.all())));
        candidates.all().forEach(product -> grid.row(figures(product, columns)));
        documented.forEach(one -> grid.row(Grid.line(label(one), columns,
                column -> Value.missing(one.figures().getOrDefault(column.key(), "Not documented")))));
        candidates.references().forEach(reference -> grid.row(figures(reference, columns)));
        return grid;
    }

    private List<Value> figures(Product product, List<Column> columns) {
        return Grid.line(label(product), columns,
                column -> column.answer().apply(product).detailed(product.cell()));
    }

    private Value label(Product product) {
        return candidates.references().contains(product)
                ? Value.missing(product.name()).note("A reference, not a product")
                : Value.of(product.name());
    }

    private static Value label(Documented product) {
        return Value.of(product.name()).note("Documented, not measured");
    }
}
