package dev.longhaul.results.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import java.util.Comparator;
import java.util.List;

/** Infers {@code given_up} and {@code current} for the runs of releases that did not record them. */
final class OlderPlans {
    private static final int INCONCLUSIVE = 2;
    private static final String FILE_NOTE = "Only the timing settings of ";
    private static final String TESTED_AS = " were tested, as ";

    private OlderPlans() {
    }

    /** Adds the missing keys to a planned configuration, as far as {@code run.json} alone shows them. */
    static void complete(JsonNode planned, int exitCode) {
        if (planned instanceof ObjectNode older) {
            for (JsonNode skipped : older.path("left_out")) {
                String kind = skipped.path("kind").asText();
                String why = skipped.path("why").asText();
                // A kind of trial that was never planned was ruled out before any product ran.
                if (skipped instanceof ObjectNode left && left.path("trials").asInt() > 0
                        && !older.path("trials").has(kind)) {
                    left.putIfAbsent(OlderReasons.OWN_WORDS, left.textNode(why));
                }
                OlderReasons.addOwnWords(skipped, "why");
                // The plan itself leaves out some tolerance searches and schedules beside those that it runs.
                boolean alsoPlanned = kind.equals("tolerance") || kind.equals("schedule");
                if (older.path("trials").has(kind) && OlderReasons.gaveUp(why, exitCode == INCONCLUSIVE
                        && (!alsoPlanned || skipped.path("trials").equals(older.path("trials").path(kind))))) {
                    older.putIfAbsent("given_up", older.textNode(why));
                }
            }
            older.putIfAbsent("given_up", older.textNode(""));
            OlderReasons.addOwnWords(older, "given_up");
            older.putIfAbsent("current", older.booleanNode(false));
        }
    }

    /** Returns the header with what only the trials and the notes show. */
    static RunHeader complete(RunHeader run, List<TrialRecord> trials, List<RunEvent> events) {
        List<String> notes = events.stream().filter(RunEvent.Note.class::isInstance)
                .map(event -> ((RunEvent.Note) event).text()).filter(text -> text.startsWith(FILE_NOTE)).toList();
        return run.withCells(run.cells().stream().map(planned -> planned.with(
                planned.givenUp().isEmpty() && neverRestarted(run, planned.cell(), trials)
                        ? Reason.own("a node of " + planned.cell().system() + " did not restart")
                        : planned.whyGivenUp(),
                planned.current() || notes.stream().anyMatch(note -> names(note, run, planned.cell())))).toList());
    }

    /** If that happened in the last planned trial, no skipped trial has the reason. */
    private static boolean neverRestarted(RunHeader run, Cell cell, List<TrialRecord> trials) {
        List<TrialRecord> restarts = trials.stream().filter(trial -> trial.cell().equals(cell)
                && (trial.kind() == TrialKind.KILL || trial.kind() == TrialKind.REGION_LOSS))
                .sorted(Comparator.comparingLong(TrialRecord::t)).toList();
        return run.exitCode() == INCONCLUSIVE && !cell.own() && !restarts.isEmpty()
                && restarts.stream().allMatch(trial -> trial.cause() == TrialCause.NO_RESTART);
    }

    private static boolean names(String note, RunHeader run, Cell cell) {
        if (note.contains(TESTED_AS)) {
            return note.contains(" " + EarlierVariant.base(cell.system()) + " (" + cell.timeouts().label() + ")");
        }
        // The first releases named no configuration, but planned the file's first.
        return run.origins().isEmpty() && run.cells().stream().map(PlannedCell::cell)
                .filter(other -> other.world().equals(cell.world()) && run.sameProduct(cell, other)).findFirst()
                .filter(first -> first.timeouts().equals(cell.timeouts())).isPresent();
    }
}
