package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Confidence;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Criterion;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Appends batches of trials for each objective that the trials so far neither prove nor disprove. */
final class UntilConfident {
    /** The results are looked at after this many trials of a kind at the latest, because misses may settle it early. */
    private static final int MAX_BATCH = 40;
    /** A miss rate of exactly 5% is never settled, and a simulated run has no deadline. */
    private static final int MAX_TRIALS = 1000;

    /** One objective of one configuration. */
    private record Question(Cell cell, Criterion objective, List<TrialKind> kinds) {}

    private final Plan plan;
    private final PlanRunner runner;
    /** The configurations that the run judges. In a decision run, the built-in node is only a reference. */
    private final List<Backlog> subjects;
    /** The number of trials of each kind that the earlier batches had. */
    private final Map<Cell, Map<TrialKind, Integer>> planned = new HashMap<>();
    private final RunWriter writer;
    private final Console console;
    /** The number of trials behind each question when trials were last planned for it. */
    private final Map<Question, Integer> asked = new HashMap<>();
    private Map<Cell, Confidence> results = Map.of();

    UntilConfident(Plan plan, PlanRunner runner, RunWriter writer, Console console) {
        List<Backlog> products = runner.backlogs().stream().filter(backlog -> !backlog.plan().cell().yardstick()
                && backlog.plan().in(backlog.topology()).isDecision()).toList();
        this.plan = plan;
        this.runner = runner;
        this.subjects = products.isEmpty() ? List.copyOf(runner.backlogs()) : products;
        this.writer = writer;
        this.console = console;
    }

    /** Runs the plan, and then batches until every objective is settled or the time budget is used up. */
    void run(boolean hasEarlierTrials, TrialLog log, Consumer<Slot> worker) throws InterruptedException, IOException {
        if (hasEarlierTrials) {
            look();
        }
        announce();
        Plan batch = batch(backlog -> {
            Map<TrialKind, Integer> counts = new HashMap<>(backlog.plan().trials());
            if (subjects.contains(backlog) && claims(backlog).stream().anyMatch(claim -> claim.trials() > 0)) {
                counts.putAll(next(backlog));
            }
            return counts;
        });
        do {
            runner.run(batch, log, worker);
            batch.cells().forEach(cell -> cell.trials().forEach((kind, count) -> planned
                    .computeIfAbsent(cell.cell(), any -> new HashMap<>()).merge(kind, count, Integer::sum)));
            if (log.isWritable()) {
                look();
            }
            batch = batch(backlog -> subjects.contains(backlog) ? next(backlog) : Map.of());
        } while (log.isWritable() && batch.cells().stream().anyMatch(cell -> !cell.trials().isEmpty())
                && !runner.ranOutOfTime());
        conclude();
    }

    /** Reads the trials so far. */
    private void look() throws IOException {
        writer.flush();
        results = Analysis.of(RunReader.readOwn(writer.directory())).evaluation().assessments().stream()
                .collect(Collectors.toMap(Assessment::cell, Assessment::confidence));
    }

    private Map<TrialKind, Integer> next(Backlog backlog) {
        Map<TrialKind, Integer> counts = needed(backlog, claim -> gainsFromTrials(backlog, claim));
        counts.replaceAll((kind, count) -> scaled(backlog, kind, Math.min(MAX_BATCH, count)));
        return counts;
    }

    /** Returns the plan with other numbers of trials, whose ordinals follow those of the earlier batches. */
    private Plan batch(Function<Backlog, Map<TrialKind, Integer>> counts) {
        Function<CellPlan, CellPlan> changed = cell -> {
            Map<TrialKind, Integer> trials = new EnumMap<>(TrialKind.class);
            trials.putAll(counts.apply(runner.backlog(cell)));
            trials.values().removeIf(count -> count == 0);
            return cell.with(trials, Map.copyOf(planned.getOrDefault(cell.cell(), Map.of())));
        };
        return new Plan(plan.worlds().stream()
                .map(world -> new WorldPlan(world.world(), world.cells().stream().map(changed).toList())).toList());
    }

    /** Some trials give no evidence, for example if the clients rest. More of those would not help. */
    private boolean gainsFromTrials(Backlog backlog, Claim claim) {
        Integer before = asked.put(new Question(backlog.plan().cell(), claim.objective(), claim.kinds()),
                claim.trials());
        return claim.trials() < MAX_TRIALS * claim.kinds().size()
                && claim.trials() > (before != null ? before : backlog.finished() > 0 ? 0 : -1);
    }

    /** Returns how many more trials of each kind would settle the chosen claims, if none of the trials misses. */
    private Map<TrialKind, Integer> needed(Backlog backlog, Predicate<Claim> chosen) {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        for (Claim claim : claims(backlog)) {
            List<TrialKind> kinds = repeatable(backlog, claim.kinds());
            int more = chosen.test(claim) ? claim.moreTrials() : 0;
            kinds.forEach(kind -> counts.merge(kind, (more + kinds.size() - 1) / kinds.size(), Math::max));
        }
        return counts;
    }

    /** Returns the claims about a configuration that its trials can test. Without results, they have no trials. */
    private List<Claim> claims(Backlog backlog) {
        List<Claim> untested = List.of(TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.CUT_OFF, TrialKind.WITHDRAWAL)
                .stream().map(kind -> new Claim(kind == TrialKind.WITHDRAWAL
                        ? Criterion.REVOCATION
                        : Criterion.RTO, List.of(kind), 0, 0, 0, Sample.EMPTY))
                .toList();
        return results.getOrDefault(backlog.plan().cell(), new Confidence(untested, List.of())).claims().stream()
                .filter(claim -> claim.needsConfidence() && !repeatable(backlog, claim.kinds()).isEmpty()).toList();
    }

    private static List<TrialKind> repeatable(Backlog backlog, List<TrialKind> kinds) {
        return kinds.stream().filter(kind -> backlog.plan().count(kind) > 0 && scaled(backlog, kind, 1) > 0).toList();
    }

    /** Revocation has one trial without a fault, and needs its further trials once for each of the other variants. */
    private static int scaled(Backlog backlog, TrialKind kind, int count) {
        return kind == TrialKind.WITHDRAWAL ? count * (backlog.plan().count(kind) - 1) : count;
    }

    /** Says how long the run should take. */
    private void announce() {
        Plan whole = batch(backlog -> {
            Map<TrialKind, Integer> counts = needed(backlog, claim -> subjects.contains(backlog));
            counts.replaceAll((kind, count) -> scaled(backlog, kind, count));
            return counts;
        });
        long nanos = runner.duration(whole);
        console.block(TerminalText.paragraph("Each objective needs " + Assessment.CONCLUSIVE_TRIALS
                + " trials of each failure without a miss, and more after a miss. That is "
                + TrialWords.count(Sharding.trials(whole), "trial") + " from now, or about "
                + Progress.roughly(nanos) + "."
                + (nanos > runner.timeLeft() ? " The time budget may end the run before it is complete." : "")));
    }

    /** Says which objectives are still open, as of the latest {@link #look}. */
    private void conclude() {
        List<String> open = subjects.stream().filter(backlog -> claims(backlog).stream()
                .anyMatch(claim -> claim.status() == Confidence.Status.OPEN))
                .map(backlog -> writer.plan().label(backlog.plan().cell())).toList();
        console.block(TerminalText.paragraph(open.isEmpty()
                ? "Every tested objective is settled at 95% confidence."
                : "Some objectives are not yet settled for " + String.join(", ", open) + ". To resume, repeat the"
                        + " command without -Dseed and with -Dadd="
                        + ConfigurationFile.word(writer.directory().toString())));
    }
}
