package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import java.util.List;
import java.util.stream.Stream;

/** Says that a user's kill command let the leader hand over, so that its figures are not those of a crash. */
public final class HandoverText {
    private HandoverText() {
    }

    /** Returns one caution, or none if no leader of the configuration handed over. */
    public static Stream<String> of(Facts facts, Cell cell) {
        List<TrialResult> handovers = facts.analysis.trials().stream()
                .filter(one -> one.handedOver() && one.trial().valid() && one.trial().cell().equals(cell)).toList();
        return handovers.isEmpty()
                ? Stream.empty()
                : Stream.of("In " + Words.count(handovers.size(), "trial", "trials") + " of " + facts.name(cell)
                        + ", the leader handed over before it stopped, so the command tested an orderly stop and not a"
                        + " crash. To test a crash, send SIGKILL.");
    }
}
