package dev.longhaul.results.page.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.page.document.StudyYaml;
import dev.longhaul.results.page.section.StoredStudy;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Goals;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** {@code acceptance.yaml}: a study of only the recommended candidate, with the user's objectives enforced. */
public final class AcceptanceFile {
    private static final String NODES = "nodes";
    private static final Set<Criterion> COUNTS = Set.of(Criterion.LOAD, Criterion.BURST, Criterion.THROUGHPUT,
            Criterion.SPURIOUS_ELECTIONS, Criterion.WRITE_FACTOR);

    private final Product product;
    private final RunHeader run;
    private final StoredStudy study;
    private final StoredStudy.Source source;

    private AcceptanceFile(Product product, StoredStudy study) {
        this.product = product;
        this.study = study;
        run = product.facts().header();
        source = study.systems().get(product.cell().system());
    }

    /** Returns the text of the file; empty unless the decision page has terms for one of the study's candidates. */
    public static Optional<String> of(Facts facts, StoredStudy study) {
        return Candidates.of(facts).accepted().flatMap(product -> of(facts, study, product.cell()));
    }

    /** Returns the text for one configuration, whatever its verdict; empty if the study does not have it. */
    public static Optional<String> of(Facts facts, StoredStudy study, Cell cell) {
        if (!study.systems().containsKey(cell.system())) {
            return Optional.empty();
        }
        Product product = new Product(facts, facts.evaluation().assessment(cell), facts.name(cell));
        return Optional.of(new AcceptanceFile(product, study).text());
    }

    private String text() {
        String title = run.system(product.cell()).orElseThrow().title();
        ObjectNode file = JsonNodeFactory.instance.objectNode().put("title", "Acceptance test of " + title);
        file.set("topology", study.topology());
        study.load().forEach((kind, rate) -> file.withObjectProperty("load").put(kind, rate));
        objectives(file.putObject("objectives"));
        if (!study.budget().isEmpty()) {
            file.put("budget", study.budget());
        }
        candidate(file.putObject("candidates").putObject(title));
        String note = source.shipped()
                ? ""
                : "# 'system' is a file of your own. Correct its path on another machine.\n";
        return "# The offer meets these terms if 'longhaul run acceptance.yaml' exits with code 0.\n" + note
                + StudyYaml.of(file);
    }

    private void objectives(ObjectNode keys) {
        Map<String, Long> limits = new TreeMap<>(run.objectives());
        // A contract must not depend on the defaults of a later release.
        for (CriterionResult result : product.assessment().evaluation().objectives()) {
            if (result.criterion().role() == Criterion.Role.SERVICE_OBJECTIVE && AcceptanceTerms.isTerm(result)) {
                limits.putIfAbsent(result.criterion().key(), Math.round(result.limit().value()));
            }
        }
        limits.remove(Criterion.LOAD.key(), study.loadObjective());
        for (Criterion criterion : Criterion.values()) {
            if (criterion.isObjective() && limits.containsKey(criterion.key())) {
                keys.put(criterion.key(), limit(criterion, limits.get(criterion.key())));
            }
        }
        keys.put(Goals.ENFORCE, "on");
    }

    private static String limit(Criterion criterion, long value) {
        boolean isCount = criterion.figure().map(figure -> figure.unit() != Figure.Unit.NANOSECONDS)
                .orElse(COUNTS.contains(criterion));
        if (isCount || value == 0) {
            return Long.toString(value);
        }
        return StudyYaml.decimal(BigDecimal.valueOf(value, 9)) + "s";
    }

    private void candidate(ObjectNode keys) {
        Cell cell = product.cell();
        SystemRecord system = run.system(cell).orElseThrow();
        keys.put("system", source.system());
        // A Compose project or a chart has its versions, sites and settings in its own files.
        if (system.services().isEmpty()) {
            processes(keys, system);
        }
        if (!source.timeouts().isEmpty()) {
            keys.put("timeouts", source.timeouts());
        }
        // A value that equals the vendor's default can undo one of the descriptor's.
        for (SystemRecord.Setting setting : run.settings(cell)) {
            if (setting.source() != SystemRecord.Setting.Source.TESTBED) {
                keys.withObjectProperty("settings").put(setting.key(), setting.value());
            }
        }
        // Those for a single kind of process can only come from the descriptor.
        system.sysctls().entrySet().stream().filter(one -> !one.getKey().contains(":"))
                .forEach(one -> keys.withObjectProperty("sysctls").put(one.getKey(), one.getValue()));
    }

    private void processes(ObjectNode keys, SystemRecord system) {
        RunHeader.WorldRecord topology = product.facts().world(product.cell().world()).orElseThrow();
        ObjectNode versions = keys.putObject("version").put(NODES, system.version());
        ObjectNode sites = keys.putObject("sites");
        topology.nodesWithRoles().forEach(sites.putArray(NODES)::add);
        for (CompanionRecord process : CompanionRecord.of(system, topology)) {
            sites.withArrayProperty(process.name()).add(process.region());
            if (!process.version().isEmpty()) {
                versions.put(process.name(), process.version());
            }
        }
        if (versions.size() == 1) {
            keys.put("version", system.version());
        }
    }
}
