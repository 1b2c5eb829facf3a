package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.LiveFindings;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.scheduler.Skip;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Decides which lines a run prints about its trials: one per trial of a product, and else one per configuration. */
final class ProgressLines {
    private static final Set<Outcome> UNRECOVERED = EnumSet.of(Outcome.NOT_HEALED, Outcome.NOT_RECOVERED);

    /** What happened in one configuration so far. */
    private static final class Tally {
        private int trials;
        private int discarded;
        private int untimed;
        private int unrecovered;
    }

    private final Console console;
    private final Supplier<Progress> progress;
    private final RunHeader run;
    private final Map<Cell, Tally> tallies = new HashMap<>();
    private final Set<List<Object>> warned = new HashSet<>();

    ProgressLines(Console console, Supplier<Progress> progress, RunHeader run) {
        this.run = run;
        this.console = console;
        this.progress = progress;
    }

    /** Returns the user's name for a study's candidate, and else the configuration's label. */
    String name(Cell cell) {
        return run.settings().containsKey(Settings.STUDY.name()) ? new ChoiceNames(run).of(cell) : run.label(cell);
    }

    /**
     * A trial has ended. Without verbose output, a built-in node gets a line only for the first problem of a kind.
     *
     * @param repeats whether the trial will be repeated, so that discarding it loses nothing
     */
    synchronized void trial(TrialLog.Line line, boolean repeats) {
        TrialRecord trial = line.trial();
        Tally tally = tallies.computeIfAbsent(trial.cell(), first -> new Tally());
        boolean unrecovered = trial.valid() && (UNRECOVERED.contains(trial.outcome())
                || trial.recovery().filter(recovery -> recovery.redundant() == 0).isPresent());
        tally.trials++;
        tally.discarded += trial.valid() ? 0 : 1;
        tally.untimed += trial.valid() && line.imprecise() ? 1 : 0;
        tally.unrecovered += unrecovered ? 1 : 0;
        if (console.verbose()) {
            console.line(String.format(Locale.ROOT, "%-4s %-32s %-16s %s  (%s)", trial.trial(),
                    name(trial.cell()), line.kind(), line.result(), progress.get().text()));
        } else if (!trial.cell().yardstick()) {
            console.line(name(trial.cell()) + ", " + trial.trial() + ": " + line.brief()
                    + (unrecovered && !line.brief().contains(trial.reason()) ? ", " + trial.reason() : ""));
        } else if ((!trial.valid() && !repeats || unrecovered)
                && warned.add(List.of(trial.cell(), trial.kind(), unrecovered))) {
            console.line("Warning: " + name(trial.cell()) + ", trial " + trial.trial() + " (" + line.kind()
                    + "): " + line.result());
        }
    }

    /** Only the first finding about each subject of a configuration gets a line. */
    synchronized void found(Cell cell, LiveFindings.Finding finding) {
        if (warned.add(List.of(cell, finding.subject()))) {
            console.line(name(cell) + ": FOUND " + finding.text());
        }
    }

    /** Slower probes need longer to show that an outage is over, so the plan's estimate no longer holds. */
    synchronized void loweredLoad(Measurement.SustainedLoad load, boolean workloadToo) {
        String probes = "-Dprobe.rate=" + Numbers.significant(load.probeRate());
        String change = workloadToo
                ? "lowered the load to " + probes + " -Dclient.rate=" + Numbers.significant(load.clientRate())
                : "keeps its load, with fewer probes (" + probes + ")";
        console.line(name(load.cell()) + ": " + change
                + ". New estimate: about " + Progress.roughly(progress.get().left()) + " from now.");
    }

    /** Planned trials will not run. */
    synchronized void skipped(Cell cell, Map<TrialKind, Integer> trials, Skip reason) {
        console.line(name(cell) + ": skipped " + TrialWords.count(TrialWords.total(trials), "trial") + " ("
                + TrialWords.byKind(trials, kind -> Words.kind(kind, run, cell)) + "): " + reason.text()
                + (console.verbose() ? "  (" + progress.get().text() + ")" : ""));
    }

    synchronized void ended(Cell cell, int ended, int configurations) {
        Tally tally = tallies.remove(cell);
        if (tally != null && cell.yardstick()) {
            long left = progress.get().left();
            console.progress(ended + "/" + configurations + " " + name(cell) + ": "
                    + TrialWords.count(tally.trials, "trial") + " run" + some(tally.discarded, "discarded")
                    + some(tally.untimed, "too imprecise to time") + some(tally.unrecovered, "without recovery")
                    + (left < 1_000_000_000L ? "" : " (" + Progress.clock(left) + " left)"));
        }
    }

    private static String some(int count, String what) {
        return count == 0 ? "" : ", " + count + " " + what;
    }
}
