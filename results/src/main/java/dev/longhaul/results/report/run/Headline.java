package dev.longhaul.results.report.run;

import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.report.decision.DecisionTitle;
import dev.longhaul.results.report.page.Busy;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.HarnessNotes;
import dev.longhaul.results.report.page.VerdictWords;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** What to do, in one line: of the whole run and of each world. */
@API(status = API.Status.INTERNAL)
public final class Headline {
    private Headline() {
    }

    /** "Use 150-300 ms in single-zone and three-az, 800-1200 ms in us-eu-ap"; of a single world also why not the others. */
    public static String of(Facts facts) {
        long violations = facts.analysis.safety().violations().size();
        Optional<String> failure = HarnessNotes.title(facts.header());
        if (facts.analysis.trials().isEmpty()) {
            return failure.or(() -> Busy.title(facts)).orElse("No trial was recorded, so nothing was measured");
        }
        if (violations > 0) {
            return "Unsafe: " + Words.count(violations, "violation", "violations") + " of safety"
                    + failure.map(cause -> ". " + cause).orElse("");
        }
        if (failure.isPresent()) {
            return failure.get();
        }
        if (facts.products()) {
            DecisionTitle titles = new DecisionTitle(facts.header(), facts.decision());
            return facts.worlds().stream().map(world -> world + ": " + titles.of(world))
                    .collect(Collectors.joining("; "));
        }
        if (facts.worlds().size() == 1) {
            String world = facts.worlds().get(0);
            return Busy.title(facts).map(why -> why + ". ").orElse("") + world + ": " + lower(of(facts, world))
                    + rejected(facts, world).map(why -> ". " + why).orElse("");
        }
        List<String> parts = new ArrayList<>();
        add(parts, "use ", settings(facts, cell -> !costly(cell) && !cell.verdict().simulated()));
        add(parts, "at a cost ", settings(facts, cell -> costly(cell) && !cell.verdict().simulated()));
        add(parts, "by simulation alone use ", settings(facts, cell -> !costly(cell) && cell.verdict().simulated()));
        add(parts, "by simulation alone, and at a cost, use ",
                settings(facts, cell -> costly(cell) && cell.verdict().simulated()));
        List<String> without = facts.worlds().stream().filter(world -> facts.recommended(world).isEmpty()).toList();
        add(parts, "no setting that was tried works in ",
                Words.list(without.stream().filter(world -> noneWorks(facts, world)).toList()));
        Optional<String> busy = Busy.title(facts);
        if (busy.isEmpty()) {
            add(parts, "too little was measured in ",
                    Words.list(without.stream().filter(world -> !noneWorks(facts, world)).toList()));
        }
        return Stream.of(busy.orElse(""), Words.sentence(String.join("; ", parts))).filter(part -> !part.isEmpty())
                .collect(Collectors.joining(". "));
    }

    private static void add(List<String> parts, String what, String where) {
        if (!where.isEmpty()) {
            parts.add(what + where);
        }
    }

    /** "150-300 ms in single-zone and three-az, 800-1200 ms in us-eu-ap": of what is recommended, the settings of this sort. */
    private static String settings(Facts facts, Predicate<CellResult> sort) {
        Map<String, List<String>> settings = new LinkedHashMap<>();
        for (String world : facts.worlds()) {
            facts.recommended(world).filter(sort).ifPresent(cell -> settings
                    .computeIfAbsent(facts.text(cell.cell()), s -> new ArrayList<>()).add(world));
        }
        return settings.entrySet().stream().map(e -> e.getKey() + " in " + Words.list(e.getValue()))
                .collect(Collectors.joining(", "));
    }

    /** "Use 800-1200 ms", or that there is nothing to use. */
    public static String of(Facts facts, String world) {
        Optional<CellResult> recommended = facts.recommended(world);
        if (recommended.isPresent()) {
            String setting = facts.text(recommended.get().cell());
            return (facts.usual(world).size() == 1 ? setting + " works" : "Use " + setting)
                    + (recommended.get().verdict().simulated() ? ", by simulation alone" : "")
                    + (costly(recommended.get()) ? ", at a cost" : "");
        }
        if (facts.cells(world).isEmpty()) {
            return "Not measured";
        }
        return noneWorks(facts, world)
                ? "No setting that was tried works"
                : "Too little was measured for an advice";
    }

    /** Only what was judged can be said not to work. */
    public static boolean noneWorks(Facts facts, String world) {
        return !facts.usual(world).isEmpty() && facts.usual(world).stream().allMatch(Facts::rejected);
    }

    /** "50-100 ms never keeps a leader; 150-300 ms stops taking writes when us-east-1 is lost": the settings that cannot be used. */
    public static Optional<String> rejected(Facts facts, String world) {
        List<String> all = facts.usual(world).stream().filter(Facts::rejected)
                .map(cell -> facts.text(cell.cell()) + " " + VerdictWords.against(facts, cell)).toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", all));
    }

    private static boolean costly(CellResult cell) {
        return cell.verdict().kind() == Verdict.Kind.AT_A_COST;
    }

    private static String lower(String text) {
        return text.startsWith("Use") || text.startsWith("No") || text.startsWith("Too")
                ? Character.toLowerCase(text.charAt(0)) + text.substring(1)
                : text;
    }
}
