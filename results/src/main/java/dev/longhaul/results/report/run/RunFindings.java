package dev.longhaul.results.report.run;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.check.CheckResult;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.SplitBrain;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.Setting;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.section.SplitBrains;
import dev.longhaul.results.report.section.TwinWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** What holds for the whole run, in sentences. Nothing is said that the data do not carry. */
@API(status = API.Status.INTERNAL)
public final class RunFindings {
    private RunFindings() {
    }

    /** What holds for the whole run. */
    public static List<Prose> general(Facts facts) {
        List<Prose> sentences = new ArrayList<>();
        sentences.add(safety(facts));
        stale(facts).ifPresent(sentences::add);
        int stale = facts.analysis.safety().staleLocalReads().size();
        if (stale > 0) {
            sentences.add(new Prose().figure(Words.count(stale, "read", "reads"), "split-brain")
                    .text(" of one node’s own state, which promise no more, returned less than a write acknowledged before"
                            + facts.analysis.safety().staleLocalReads().stream().map(v -> v.age())
                                    .max(Comparator.naturalOrder()).filter(age -> age > 0)
                                    .map(age -> ", by up to " + Numbers.duration(age)).orElse("")
                            + "."));
        }
        if (!facts.twins().isEmpty()) {
            sentences.add(TwinWords.general(facts));
        } else if (!facts.simulated()) {
            sentences.add(
                    Prose.of((facts.analysis.cells().stream().anyMatch(cell -> cell.cell().own())
                            ? "No simulated twin ran."
                            : "Products have no simulated twin.")
                            + " Without one there is no figure for the slowest 1 %, and a setting can at best have nothing"
                            + " against it."));
        }
        return sentences;
    }

    public static Prose safety(Facts facts) {
        var safety = facts.analysis.safety();
        long violations = safety.violations().size();
        if (violations > 0) {
            return new Prose().figure("‼ " + Words.count(violations, "violation", "violations") + " of safety",
                    "split-brain").text(
                            ": " + safety.violations().get(0).detail()
                                    + (violations > 1 ? ", and " + (violations - 1) + " more." : "."));
        }
        Prose prose = new Prose();
        for (CheckResult check : safety.checks()) {
            String text = Words.sentence(check.name()) + ": ";
            if (check.answer() == CheckResult.Answer.OK) {
                prose.text(text).figure("holds", "split-brain").text(" ("
                        + Numbers.count(check.examined()) + " examined"
                        + (check.undecided() > 0 ? ", " + check.undecided() + " undecided" : "") + "). ");
            } else {
                boolean none = check.name().equals(CheckResult.ONE_LEADER) && facts.nobodyLeads();
                prose.text(text + (none
                        ? "there are no leaders. "
                        : check.examined() == 0 ? "not measured. " : "not decided by the data. "));
            }
        }
        return prose.isEmpty() ? Prose.of("Safety was not checked.") : prose;
    }

    private static Optional<Prose> stale(Facts facts) {
        if (facts.analysis.cells().stream().flatMap(c -> c.splitBrain().stream()).noneMatch(SplitBrains::listed)) {
            if (facts.nobodyLeads()) {
                return Optional.empty();
            }
            return Optional.of(Prose.of("How long an isolated leader goes on believing in itself was not measured."));
        }
        Prose prose = new Prose();
        for (String protection : facts.protections()) {
            String guard = "all".equals(protection) ? "With all protections " : "With protection " + protection + " ";
            prose.add(stale(guard,
                    stale(facts, cell -> cell.own() && cell.protection().equals(protection))));
        }
        // protections are settings of Longhaul's own node
        return Optional.of(prose.add(stale("", stale(facts, cell -> !cell.own()))));
    }

    private static List<Stale> stale(Facts facts, Predicate<Cell> which) {
        return facts.analysis.cells().stream().filter(result -> which.test(result.cell()))
                .flatMap(cell -> cell.splitBrain().stream().filter(SplitBrains::listed)
                        .map(split -> new Stale(cell, split)))
                .toList();
    }

    private record Stale(CellResult cell, SplitBrain split) {
        long longest() {
            return split.windows().max().orElse(0L);
        }
    }

    /** @param guard by which it is told what kept leaders from that; empty: a product as it is */
    private static Prose stale(String guard, List<Stale> found) {
        if (found.isEmpty()) {
            return new Prose();
        }
        long trials = found.stream().mapToLong(s -> s.split.trials()).sum();
        Stale worst = found.stream().max(Comparator.comparingLong(Stale::longest)).orElseThrow();
        if (worst.longest() == 0) {
            return Prose.of((guard.isEmpty() ? "No" : guard + "no") + " two nodes were leader at once in ")
                    .figure(Words.count(trials, "trial", "trials"), "split-brain").text(". ");
        }
        return Prose
                .of((guard.isEmpty() ? "An" : guard + "an") + " isolated leader went on believing in itself for up to ")
                .figure(Numbers.duration(worst.longest()), "split-brain")
                .text(" (" + worst.cell.cell().world() + " " + Setting.of(worst.cell.cell()).text() + ", "
                        + Words.kind(worst.split.kind()) + "; " + worst.split.affected().hits() + " of "
                        + Words.count(worst.split.trials(), "trial", "trials") + " there had such a window). ");
    }
}
