package dev.longhaul.chaos.experiment;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.report.page.TerminalText;
import dev.longhaul.results.report.page.Words;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Decides which lines a run prints about its trials: one per configuration and warnings, or one per trial. */
final class ProgressLines {
    private static final Set<Outcome> UNRECOVERED = EnumSet.of(Outcome.NOT_HEALED, Outcome.NOT_RECOVERED);

    /** What happened in one configuration so far. */
    private static final class Tally {
        private int trials;
        private int discarded;
        private int untimed;
        private int unrecovered;
        private int skipped;
        /** The number of trials when its line was last printed; -1 before that. */
        private int reported = -1;
        private int number;
    }

    private final Console console;
    private final RunProgress progress;
    private final RunHeader run;
    private final Map<Cell, Tally> tallies = new HashMap<>();
    private final Set<List<Object>> warned = new HashSet<>();
    private final Map<TrialKind, Integer> lackedTime = new EnumMap<>(TrialKind.class);
    private int configurations;

    ProgressLines(Console console, RunProgress progress, RunHeader run) {
        this.run = run;
        this.console = console;
        this.progress = progress;
    }

    /**
     * A trial has ended. Without verbose output, only the first problem of each kind in a configuration gets a line.
     *
     * @param imprecise whether its timing is too uncertain to be used
     */
    synchronized void trial(TrialRecord trial, String kind, String result, boolean imprecise) {
        Tally tally = tally(trial.cell());
        boolean unrecovered = trial.valid() && (UNRECOVERED.contains(trial.outcome())
                || trial.recovery().filter(recovery -> recovery.redundant() == 0).isPresent());
        tally.trials++;
        tally.discarded += trial.valid() ? 0 : 1;
        tally.untimed += trial.valid() && imprecise ? 1 : 0;
        tally.unrecovered += unrecovered ? 1 : 0;
        if (console.verbose()) {
            console.line(
                    String.format(Locale.ROOT, "%-4s %-32s %-16s %s  (%s)", trial.trial(), run.label(trial.cell()),
                            kind, result, progress.now().text()));
        } else if ((!trial.valid() || unrecovered) && warned.add(List.of(trial.cell(), trial.kind(), unrecovered))) {
            console.line(
                    "Warning: " + run.label(trial.cell()) + ", trial " + trial.trial() + " (" + kind + "): "
                            + result);
        }
    }

    /** Planned trials will not run. Lack of time is common, so it is reported once, by {@link #skippedForTime()}. */
    synchronized void skipped(Cell cell, Map<TrialKind, Integer> trials, Skip reason) {
        tally(cell).skipped += TrialWords.total(trials);
        String line = run.label(cell) + ": skipped " + TrialWords.count(TrialWords.total(trials), "trial") + " ("
                + TrialWords.byKind(trials, kind -> Words.kind(kind, run, cell)) + "): " + reason.text();
        if (reason.cause() == SkipCause.NO_TIME) {
            trials.forEach((kind, count) -> lackedTime.merge(kind, count, Integer::sum));
            console.detail(line + "  (" + progress.now().text() + ")");
        } else {
            console.line(line + (console.verbose() ? "  (" + progress.now().text() + ")" : ""));
        }
    }

    /** A configuration has released its cluster. It gets a second line only if it later runs more trials. */
    synchronized void configuration(Cell cell, int postponed) {
        Tally tally = tally(cell);
        if (console.verbose() || tally.reported == tally.trials) {
            return;
        }
        tally.reported = tally.trials;
        tally.number = tally.number == 0 ? ++configurations : tally.number;
        Progress now = progress.now();
        console.line(tally.number + "/" + progress.configurations() + " " + run.label(cell) + ": "
                + TrialWords.count(tally.trials, "trial") + " run" + some(tally.discarded, "discarded")
                + some(tally.untimed, "too imprecise to time") + some(tally.unrecovered, "without recovery")
                + some(tally.skipped, "skipped") + some(postponed, "postponed")
                + (now.left() < 1_000_000_000L ? "" : " (" + Progress.clock(now.left()) + " left)"));
    }

    synchronized void skippedForTime() {
        if (!lackedTime.isEmpty()) {
            int total = TrialWords.total(lackedTime);
            console.block(TerminalText.paragraph("Skipped " + TrialWords.count(total, "trial") + " for lack of time ("
                    + TrialWords.byKind(lackedTime, kind -> Words.kind(kind, run)) + "). Increase -Dbudget to run "
                    + (total == 1 ? "it." : "them.")));
        }
    }

    private Tally tally(Cell cell) {
        return tallies.computeIfAbsent(cell, first -> new Tally());
    }

    private static String some(int count, String what) {
        return count == 0 ? "" : ", " + count + " " + what;
    }
}
