package dev.longhaul.results.page.text;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The facts and warnings that systems have reported about their own clusters. */
public final class SystemNotes {
    private SystemNotes() {
    }

    /** Returns the distinct notes of a configuration's clusters. */
    private static List<String> of(Facts facts, Cell cell, RunEvent.Note.Kind kind) {
        Set<String> clusters = facts.analysis.run().trials().stream().filter(trial -> trial.cell().equals(cell))
                .map(TrialRecord::cluster).collect(Collectors.toSet());
        return notes(facts, kind).filter(note -> clusters.contains(note.cluster())).map(RunEvent.Note::text).distinct()
                .toList();
    }

    /** Returns the notes of all configurations. If there are several, each note names its own. */
    public static List<String> of(Facts facts, RunEvent.Note.Kind kind) {
        if (notes(facts, kind).findAny().isEmpty()) {
            return List.of();
        }
        return facts.analysis.cells().stream().flatMap(result -> of(facts, result.cell(), kind).stream()
                .map(text -> facts.analysis.cells().size() == 1 ? text : facts.label(result.cell()) + ": " + text))
                .toList();
    }

    public static Stream<RunEvent.Note> notes(Facts facts, RunEvent.Note.Kind kind) {
        return facts.analysis.run().events().stream().filter(RunEvent.Note.class::isInstance)
                .map(RunEvent.Note.class::cast)
                .filter(note -> note.kind() == kind
                        || kind == RunEvent.Note.Kind.WARNING && note.kind() == RunEvent.Note.Kind.UNCONFIRMED);
    }
}
