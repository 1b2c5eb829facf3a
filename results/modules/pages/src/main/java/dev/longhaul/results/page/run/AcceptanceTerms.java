package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.RequiredFault.Scope;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.StoredStudy;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What goes into the contract with the recommended candidate's vendor. {@link AcceptanceFile} tests it. */
record AcceptanceTerms(Product product, Optional<StoredStudy> study) {
    void write(Section section) {
        Map<String, Prose> terms = new LinkedHashMap<>();
        terms.put("Faults", Prose.of(faults()));
        terms.put("Load", Prose.of(study.map(AcceptanceTerms::load).orElse("")));
        terms.put("Limits", Prose.of(limits()));
        if (study.isPresent() && study.get().systems().containsKey(product.cell().system())) {
            terms.put("Proof", Prose.of("The annex ").link(PageFiles.ACCEPTANCE, PageFiles.ACCEPTANCE)
                    .text(" repeats these tests, and must pass."));
        }
        section.heading("Contract terms for " + product.name() + ", under the conditions on page 1")
                .statements(terms);
    }

    private String faults() {
        List<RequiredFault> required = product.figures().result().targets().covered().required();
        Set<Scope> scopes = required.stream().map(RequiredFault::scope).collect(Collectors.toSet());
        List<String> parts = new ArrayList<>();
        List<String> sites = required.stream().filter(one -> one.scope() == Scope.REGION).map(RequiredFault::region)
                .distinct().toList();
        int allSites = product.figures().result().targets().covered().standard().regions().size();
        if (!sites.isEmpty()) {
            parts.add("loss and partition of " + (sites.size() == allSites ? "each site" : Words.list(sites)));
        }
        long links = required.stream().filter(one -> one.scope() == Scope.LINK).count();
        if (links > 0) {
            parts.add(Words.count(links, "cut link", "cut links"));
        }
        if (!Set.of(Scope.REGION, Scope.LINK).containsAll(scopes)) {
            parts.add("kill and partition of " + (scopes.contains(Scope.LEADER) ? "the leader and " : "")
                    + "each kind of process");
        }
        return parts.isEmpty() ? "" : Words.sentence(String.join("; ", parts)) + ".";
    }

    private static String load(StoredStudy study) {
        List<String> rates = study.load().entrySet().stream().map(rate -> rate.getKey() + " " + rate.getValue())
                .toList();
        return rates.isEmpty() ? "" : Words.sentence(String.join(", ", rates)) + ", from all sites together.";
    }

    private String limits() {
        List<String> limits = product.assessment().evaluation().objectives().stream()
                .filter(AcceptanceTerms::isTerm).map(ObjectiveText::name).toList();
        return limits.isEmpty() ? "" : Words.sentence(String.join("; ", limits)) + ".";
    }

    /** A default that no trial tested was not agreed by anyone. */
    static boolean isTerm(CriterionResult objective) {
        return objective.outcome() != Outcome.NOT_APPLICABLE && (objective.limit().chosen() || objective.met());
    }
}
