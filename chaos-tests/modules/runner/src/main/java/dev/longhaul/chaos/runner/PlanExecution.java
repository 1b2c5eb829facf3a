package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.console.VerdictsSoFar;
import dev.longhaul.chaos.scheduler.Capacity;
import dev.longhaul.chaos.scheduler.Configuration;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.scheduler.FurtherTrials;
import dev.longhaul.chaos.scheduler.Race;
import dev.longhaul.chaos.scheduler.Result;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.text.ResumeCommand;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Confidence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs all trials of a run: its plan, and then the repeats that {@code -Duntil-confident} asks for. */
record PlanExecution(RunConfig config, Dispatcher dispatcher, RunWriter writer, Console console, TrialLog log) {
    /** If less of the run is left, in nanoseconds, its last screen gives the verdicts soon enough. */
    private static final long WORTH_EARLY_VERDICTS = 60 * Trials.SECOND;

    void run(Consumer<ScheduledCluster> worker) throws InterruptedException, IOException {
        boolean untilConfident = config.get(Settings.UNTIL_CONFIDENT);
        if (untilConfident) {
            announce(confidence());
        }
        dispatcher.run(log, worker, this::printVerdicts);
        while (untilConfident && log.isWritable() && addRepeats()) {
            dispatcher.run(log, worker, () -> {});
        }
        if (log.isWritable()) {
            dispatcher.skipRest(log);
        }
    }

    private Race race() {
        return dispatcher.scheduler.race();
    }

    private Run readSoFar() throws IOException {
        writer.flush();
        return RunReader.readOwn(writer.directory());
    }

    private void printVerdicts() {
        dispatcher.estimate();
        if (dispatcher.progress().left() > WORTH_EARLY_VERDICTS && config.values().isIn(Mode.DECISION)) {
            try {
                console.block(VerdictsSoFar.of(readSoFar()));
            } catch (IOException unreadable) {
                writer.fail(unreadable);
            }
        }
    }

    /** Returns what the trials so far prove about each configuration that can still pass. */
    private Map<Configuration, Confidence> confidence() throws IOException {
        Map<Cell, Confidence> results = Analysis.of(readSoFar()).evaluation().assessments().stream()
                .collect(Collectors.toMap(Assessment::cell, Assessment::confidence));
        boolean hasCandidates = race().configurations().stream().anyMatch(one -> one.plan().isCandidate());
        Map<Configuration, Confidence> subjects = new LinkedHashMap<>();
        race().configurations().stream().filter(one -> one.plan().isCandidate() == hasCandidates)
                .filter(one -> !race().hasStopped(one))
                .forEach(one -> subjects.put(one, results.getOrDefault(one.plan().cell(), FurtherTrials.UNTESTED)));
        return subjects;
    }

    /** Says how long the run should take. */
    private void announce(Map<Configuration, Confidence> results) {
        List<Plan.WorldPlan> needed = new ArrayList<>();
        results.forEach((configuration, confidence) -> needed.add(new Plan.WorldPlan(configuration.topology(),
                List.of(new FurtherTrials(configuration.agenda()).all(confidence)))));
        Plan whole = new Plan(needed);
        Capacity capacity = dispatcher.scheduler.capacity();
        long nanos = Estimate.of(whole, capacity).whole();
        boolean late = nanos > dispatcher.scheduler.deadline() - dispatcher.clock.getAsLong();
        console.block(TerminalText.paragraph("Each objective needs " + Assessment.CONCLUSIVE_TRIALS
                + " trials of each failure without a miss, and more after a miss. That is "
                + TrialWords.count(Sharding.trials(whole), "trial") + " from now, or about " + Progress.roughly(nanos)
                + "." + (late ? " The time budget may end the run before it is complete." : "")));
    }

    /** Adds the repeats for the open objectives, and returns whether any can run. If not, it says what stays open. */
    private boolean addRepeats() throws IOException {
        Map<Configuration, Confidence> results = confidence();
        results.forEach((configuration, confidence) -> {
            if (!configuration.isOutOfTime()) {
                configuration.accept(new Result.Judged(confidence));
            }
        });
        if (race().hasWork()) {
            return true;
        }
        List<String> open = results.keySet().stream()
                .filter(one -> new FurtherTrials(one.agenda()).isOpen(results.get(one)))
                .map(one -> writer.plan().label(one.plan().cell())).toList();
        console.block(TerminalText.paragraph(open.isEmpty()
                ? "Every tested objective is settled at 95% confidence."
                : "Some objectives are not yet settled for " + String.join(", ", open) + "."));
        if (!open.isEmpty()) {
            console.block("To resume: " + ResumeCommand.adding(writer.plan(), writer.directory()));
        }
        return false;
    }
}
