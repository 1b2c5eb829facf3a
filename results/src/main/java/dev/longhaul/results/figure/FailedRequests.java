package dev.longhaul.results.figure;

import dev.longhaul.results.decision.RegionAway;
import dev.longhaul.results.measure.Lateness;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Measures {@link Figures#FAILED_REQUESTS}. */
final class FailedRequests {
    private FailedRequests() {
    }

    /** Leaves out local reads, and requests that failed because Longhaul's own client was late. */
    static FigureValue afterKill(FigureSet figures) {
        return figures.analysis().map(analysis -> {
            Map<String, TrialResult> kills = analysis.trials().stream()
                    .filter(one -> one.trial().valid() && one.trial().kind() == TrialKind.KILL
                            && one.fault().isPresent() && one.trial().cell().equals(figures.result().cell()))
                    .collect(Collectors.toMap(one -> one.trial().trial(), one -> one));
            Lateness lateness = Lateness.of(analysis.run());
            List<Operation> due = analysis.run().operations().stream()
                    .filter(one -> kills.containsKey(one.trial()) && duringFault(one, kills.get(one.trial())))
                    .filter(one -> !one.op().equals("stale_get") && !lateness.excuses(one)).toList();
            return FigureValue.counted(due.stream().filter(RegionAway::failed).count(), due.size());
        }).orElse(FigureValue.NONE);
    }

    private static boolean duringFault(Operation request, TrialResult kill) {
        return request.t() >= kill.fault().orElseThrow().inEffect() && request.t() < kill.trial().phases().to();
    }
}
