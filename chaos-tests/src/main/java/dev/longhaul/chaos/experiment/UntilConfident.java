package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.TrialTypes;
import dev.longhaul.chaos.scenario.Trials;
import dev.longhaul.results.evaluation.Assessment;
import dev.longhaul.results.evaluation.Confidence;
import dev.longhaul.results.evaluation.Confidence.Claim;
import dev.longhaul.results.evaluation.Criterion;
import dev.longhaul.results.evaluation.RunEvaluation;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.RunWriter;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.TerminalText;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Queues further trials for each objective that the trials so far neither prove nor disprove. */
final class UntilConfident {
    /** The results are looked at after this many trials of a kind at the latest, because misses may settle it early. */
    private static final int MAX_BATCH = 40;
    /** A miss rate of exactly 5% is never settled, and a simulated run has no deadline. */
    private static final int MAX_TRIALS = 1000;

    /** One objective of one configuration. */
    private record Question(Cell cell, Criterion objective, List<TrialKind> kinds) {}

    private final List<TrialQueue> queues;
    private final RunWriter writer;
    private final Console console;
    /** The number of trials behind each question when trials were last queued for it. */
    private final Map<Question, Integer> asked = new HashMap<>();
    private Map<Cell, Confidence> results = Map.of();

    UntilConfident(List<TrialQueue> queues, RunWriter writer, Console console) {
        this.queues = queues;
        this.writer = writer;
        this.console = console;
    }

    /** Reads the trials so far, and sets the pending trials of each configuration that has any. */
    void look() throws IOException {
        writer.flush();
        results = new RunEvaluation(Analysis.of(RunReader.readOwn(writer.directory()))).assessments().stream()
                .collect(Collectors.toMap(Assessment::cell, Assessment::confidence));
        for (TrialQueue queue : queues) {
            List<Claim> claims = claims(queue);
            if (queue.finished() > 0 || claims.stream().anyMatch(claim -> claim.trials() > 0)) {
                needed(queue, claim -> gainsFromTrials(queue, claim))
                        .forEach((kind, count) -> queue.setPending(kind, scaled(queue, kind,
                                Math.min(MAX_BATCH, count))));
            }
        }
    }

    /** Some trials give no evidence, for example if the clients rest. More of those would not help. */
    private boolean gainsFromTrials(TrialQueue queue, Claim claim) {
        Integer before = asked.put(new Question(queue.plan().cell(), claim.objective(), claim.kinds()), claim.trials());
        return claim.trials() < MAX_TRIALS * claim.kinds().size()
                && claim.trials() > (before != null ? before : queue.finished() > 0 ? 0 : -1);
    }

    /** Returns how many more trials of each kind would settle the chosen claims, if none of the trials misses. */
    private Map<TrialKind, Integer> needed(TrialQueue queue, Predicate<Claim> chosen) {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        for (Claim claim : claims(queue)) {
            List<TrialKind> kinds = repeatable(queue, claim.kinds());
            int more = chosen.test(claim) ? claim.moreTrials() : 0;
            kinds.forEach(kind -> counts.merge(kind, (more + kinds.size() - 1) / kinds.size(), Math::max));
        }
        return counts;
    }

    /** Returns the claims about a configuration that its trials can test. Without results, they have no trials. */
    private List<Claim> claims(TrialQueue queue) {
        List<Claim> untested = List.of(TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.CUT_OFF, TrialKind.WITHDRAWAL)
                .stream().map(kind -> new Claim(kind == TrialKind.WITHDRAWAL
                        ? Criterion.REVOCATION
                        : Criterion.RTO, List.of(kind), 0, 0, 0, Sample.EMPTY))
                .toList();
        return results.getOrDefault(queue.plan().cell(), new Confidence(untested)).claims().stream()
                .filter(claim -> claim.needsConfidence() && !repeatable(queue, claim.kinds()).isEmpty()).toList();
    }

    private static List<TrialKind> repeatable(TrialQueue queue, List<TrialKind> kinds) {
        return kinds.stream().filter(kind -> queue.plan().count(kind) > 0 && scaled(queue, kind, 1) > 0).toList();
    }

    /** Revocation has one trial without a fault, and needs its further trials once for each of the other variants. */
    private static int scaled(TrialQueue queue, TrialKind kind, int count) {
        return kind == TrialKind.WITHDRAWAL ? count * (queue.plan().count(kind) - 1) : count;
    }

    /** Says how long the run should take, given the nanoseconds of the budget. The host may never reach the ceiling. */
    void announce(ClusterLimit limit, long budget) {
        long nanos = 0;
        int trials = 0;
        for (TrialQueue queue : queues) {
            for (Map.Entry<TrialKind, Integer> need : needed(queue, claim -> true).entrySet()) {
                int count = scaled(queue, need.getKey(), need.getValue());
                trials += count;
                Trials planned = queue.plan().in(queue.topology());
                nanos += count * (TrialTypes.of(need.getKey()).estimate(planned)
                        + planned.opening() / Scheduler.FAULTS_PER_CLUSTER);
            }
        }
        int clusters = limit.get();
        console.block(TerminalText.paragraph("Each objective needs " + Assessment.CONCLUSIVE_TRIALS
                + " trials of each failure without a miss, and more after a miss. That is "
                + TrialWords.count(trials, "trial") + " from now, or about " + Console.time(nanos / clusters) + " with "
                + TrialWords.count(clusters, "cluster") + " at a time."
                + (limit.ceiling() > clusters
                        ? " If the CPUs have room, up to " + limit.ceiling() + " clusters share the trials."
                        : "")
                + (nanos / clusters > budget ? " The time budget may end the run before it is complete." : "")));
    }

    /** Says which objectives are still open, as of the latest {@link #look}. */
    void conclude() {
        List<String> open = queues.stream().filter(queue -> claims(queue).stream()
                .anyMatch(claim -> claim.status() == Confidence.Status.OPEN))
                .map(queue -> writer.plan().label(queue.plan().cell())).toList();
        console.block(TerminalText.paragraph(open.isEmpty()
                ? "Every tested objective is settled at 95% confidence."
                : "Some objectives are not yet settled for " + String.join(", ", open) + ". To resume, repeat the"
                        + " command without -Dseed and with -Dadd=" + writer.directory()));
    }
}
