package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.section.ApplicationSection;
import dev.longhaul.results.page.section.DataSizeSection;
import dev.longhaul.results.page.section.KeyCharts;
import dev.longhaul.results.page.section.ProcedureText;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.section.RecoverySection;
import dev.longhaul.results.page.section.ToleranceSection;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.HarnessNotes;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ProductTerms;
import dev.longhaul.results.page.text.SystemNotes;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Ranking;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code decision.html}: which product to choose, for a reader who must defend the choice. */
public final class DecisionPage {
    private static final String DEFINITIONS = "How these figures are defined";
    /** The first screen has room for this many products, shared equally among the topologies. */
    private static final int FIRST_SCREEN = 10;

    private final Facts facts;
    private final List<Documented> documented;
    private final List<Ranking> rankings;
    private final List<Product> products = new ArrayList<>();
    private final List<Product> references = new ArrayList<>();
    private final List<Product> shortlist = new ArrayList<>();

    private DecisionPage(Facts facts, List<Documented> documented) {
        this.facts = facts;
        this.documented = documented;
        rankings = facts.evaluation().rankings();
        for (Ranking ranking : rankings) {
            List<Product> ranked = products(ranking.products());
            products.addAll(ranked);
            references.addAll(products(ranking.references()));
            ranked.stream().limit(Math.max(1, FIRST_SCREEN / rankings.size())).forEach(shortlist::add);
        }
    }

    /** @param documented products that were not measured, as their documentation describes them */
    public static Document of(Facts facts, List<Documented> documented) {
        return of(facts, documented, new RecordPage(facts, RecordInputs.NONE));
    }

    public static Document of(Facts facts, List<Documented> documented, RecordPage testRecord) {
        Document page = new DecisionPage(facts.shared(), documented).document();
        testRecord.write(page.section(RecordPage.ID, "Test record").note(Prose.of("To print the record alone, open ")
                .link(PageFiles.RECORD, PageFiles.RECORD).text(". The ").link("full report", PageFiles.REPORT)
                .text(" has every confidence interval and the source of every RTT.")));
        return page;
    }

    private List<Product> products(List<Assessment> all) {
        return all.stream().map(one -> new Product(facts, one, facts.name(one.cell()))).toList();
    }

    private Document document() {
        Document page = new Document(TestRecord.context(facts.header(), rankings),
                ObjectiveText.append(HarnessNotes.title(facts.header()).orElseGet(() -> DecisionTitle.of(facts)),
                        facts))
                .quoting(ProductTerms.syntax(facts));
        new DataSizeSection(facts).addAlerts(page.top(), true);
        new FirstScreen(facts, shortlist).write(page, products.size() - shortlist.size(), documented);
        new KeyCharts(facts).addTo(page);
        verdicts(page.section("verdicts", "Verdicts"));
        Section downtime = page.section("downtime", "Downtime");
        DowntimeChart.of(facts, products).ifPresent(downtime::chart);
        downtime.list(products.stream().map(one -> new TimelineText(facts, one.cell()))
                .flatMap(text -> Stream.concat(text.cautions(), text.notes())).map(Prose::of).toList());
        downtime.grid(figures("downtime")).details("", DEFINITIONS)
                .text("Downtime is the longest period after a fault in which a client had no successful request. "
                        + "Clients that could not reach a quorum are excluded. The table shows the median downtime "
                        + "over all trials. Where faults hit each node or service in turn, it shows the highest "
                        + "median of any target. If the downtimes are bimodal, the table shows their range "
                        + "instead, because a median would mislead. The RTO applies to the longest write, read or "
                        + "login downtime, not to the median.");
        new Differences(facts, products).write(downtime);
        LeaderRegions.write(downtime, facts, products, references);
        new ToleranceSection(facts).addTo(page);
        recovery(page.section("recovery", "Recovery"));
        new DataSizeSection(facts).write(page.section(DataSizeSection.ID, DataSizeSection.TITLE));
        new ApplicationSection(facts).addTo(page);
        new ProcedureText(facts).addTo(page);
        page.section("safety", "Safety").grid(figures("safety")).details("", DEFINITIONS)
                .text("Revocation delay is how long any region still "
                        + "accepted a revoked token or served the old value of a rotated secret. A local read is "
                        + "answered by one node from its own copy of the data. The revocation objective does not apply "
                        + "to local reads that a client must ask for. Split-brain is the longest time in "
                        + "which an old leader served beside its successor.");
        page.section("cost", "Latency and operations").grid(figures("cost")).note("Write latency depends on the "
                + "regions of the client and the leader. The table gives the median write latency for the slowest "
                + "combination of client region and leader region. “Manual steps” is the largest number of recovery "
                + "steps that an operator had to perform after one fault. “Machines” counts one for each node, "
                + "database server and proxy, although some could share a host.");
        TestRecord.limits(page.section("limits", "Limits"), facts, products.stream());
        return page;
    }

    private void recovery(Section section) {
        RecoverySection details = new RecoverySection(facts);
        if (details.measured()
                || products.stream().anyMatch(one -> one.figures().get(Figures.SERVICE_RECOVERY).measured())
                || Column.in("recovery", facts).stream()
                        .anyMatch(column -> documented.stream()
                                .anyMatch(one -> one.figures().containsKey(column.key())))) {
            section.grid(figures("recovery"));
        }
        details.write(section);
    }

    private void verdicts(Section section) {
        Grid grid = new Grid(List.of(Value.of("Product"), Value.of("Verdict"),
                Product.timeoutsHead()));
        products.forEach(product -> grid.row(verdict(product)));
        documented.forEach(one -> grid.row(List.of(label(one), Value.missing(Answer.NOT_MEASURED)
                .note(one.figures().getOrDefault(Documented.COST, "")).note("Source: " + one.source()),
                Value.missing("–"))));
        references.forEach(reference -> grid.row(verdict(reference)));
        section.grid(grid).list(
                facts.worlds().stream().flatMap(world -> ProductSettings.of(facts, world).stream()).toList());
        products.forEach(product -> CoverageText.of(facts, product.figures().result()).ifPresent(section::note));
        SystemNotes.of(facts, RunEvent.Note.Kind.FACT).forEach(section::note);
    }

    private List<Value> verdict(Product product) {
        Value verdict = Value.of(product.status().label()).status(product.status());
        Reasons.of(product).forEach(verdict::note);
        Optional<SystemRecord> system = facts.header().system(product.cell());
        return List.of(label(product).note(system.filter(any -> !product.cell().yardstick()).map(one -> one.title()
                + (one.version().isEmpty() ? "" : "; version " + one.version())).orElse("")), verdict,
                product.timeouts().detailed(product.cell()));
    }

    private Grid figures(String section) {
        List<Column> columns = Column.in(section, facts);
        Grid grid = new Grid(
                Grid.line(Value.of("Product"), columns, column -> column.heading(facts, products)));
        products.forEach(product -> grid.row(figures(product, columns)));
        documented.forEach(one -> grid.row(Grid.line(label(one), columns,
                column -> Value.missing(one.figures().getOrDefault(column.key(), "Not documented")))));
        references.forEach(reference -> grid.row(figures(reference, columns)));
        return grid;
    }

    private List<Value> figures(Product product, List<Column> columns) {
        return Grid.line(label(product), columns,
                column -> column.answer().apply(product).detailed(product.cell()));
    }

    private Value label(Product product) {
        return references.contains(product)
                ? Value.missing(product.name()).note("A reference, not a product")
                : Value.of(product.name());
    }

    private static Value label(Documented product) {
        return Value.of(product.name()).note("Documented, not measured");
    }
}
