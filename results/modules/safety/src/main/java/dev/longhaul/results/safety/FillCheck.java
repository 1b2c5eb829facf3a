package dev.longhaul.results.safety;

import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import java.util.Locale;

/**
 * Checks that every key of a fill survived each finished catch-up, node replacement and restore. Unlike the other
 * checks, it skips discarded trials: Longhaul itself wipes nodes in these trials, so a loss there may be its own fault.
 */
final class FillCheck {
    private FillCheck() {
    }

    static CheckResult check(Run run) {
        CheckTally tally = new CheckTally(Safety.FILL_KEPT);
        for (TrialRecord trial : run.trials()) {
            trial.transfer()
                    .filter(transfer -> trial.valid() && transfer.finished() > 0 && transfer.keys().checked() > 0)
                    .ifPresent(transfer -> check(tally, trial, transfer));
        }
        return tally.result();
    }

    private static void check(CheckTally tally, TrialRecord trial, TransferRecord transfer) {
        TransferRecord.Keys keys = transfer.keys();
        tally.examined(trial, keys.checked(), keys.unread());
        if (keys.missing() + keys.wrong() > 0) {
            tally.violation(new Violation(transfer.finished(), transfer.finished(), trial.cluster(), trial.trial(),
                    Violation.Kind.LOST_DATA,
                    String.format(Locale.ROOT, "of %,d keys checked after a %s, %,d missing and %,d with a wrong value",
                            keys.checked(), trial.kind().label(), keys.missing(), keys.wrong())));
        }
    }
}
