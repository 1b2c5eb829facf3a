package dev.longhaul.results.safety;

import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** A restore builds a new cluster under the old name, and the new cluster may use the old one's terms again. */
final class Restores {
    private Restores() {
    }

    /** Returns a function that numbers the lives of a cluster. Only the terms of one life are comparable. */
    static ToIntFunction<RunEvent> lives(Run run) {
        List<TrialRecord> restores = run.trials().stream().filter(trial -> trial.kind() == TrialKind.RESTORE).toList();
        boolean planned = run.header() != null
                && run.header().cells().stream().anyMatch(cell -> cell.trials().containsKey(TrialKind.RESTORE));
        if (restores.isEmpty() && !planned) {
            return event -> 0;
        }
        Set<String> recorded = run.trials().stream().map(TrialRecord::trial).collect(Collectors.toSet());
        // A trial that was interrupted has no record, and may have been a restore.
        return event -> !event.trial().isEmpty() && !recorded.contains(event.trial())
                ? -1
                : (int) restores.stream().filter(trial -> trial.cluster().equals(event.cluster())
                        && trial.transfer().map(TransferRecord::from).orElse(trial.t()) <= event.t()).count();
    }
}
