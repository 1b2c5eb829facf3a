package dev.longhaul.results.figure;

import dev.longhaul.results.measure.ServiceLog;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialKind;
import java.util.List;

/** Measures {@link Figures#FAILED_REQUESTS}. */
final class FailedRequests {
    private FailedRequests() {
    }

    /** Leaves out local reads, and requests that failed because Longhaul's own client was late. */
    static FigureValue afterKill(FigureSet figures) {
        List<Operation> due = figures.trials()
                .filter(one -> one.trial().kind() == TrialKind.KILL && one.fault().isPresent()).flatMap(kill -> {
                    ServiceLog log = figures.log(kill.trial());
                    return log.requests().stream().filter(one -> duringFault(one, kill) && !one.op().equals("stale_get")
                            && !log.lateness().excuses(one));
                }).toList();
        return FigureValue.counted(due.stream().filter(Operation::failed).count(), due.size());
    }

    private static boolean duringFault(Operation request, TrialResult kill) {
        return request.t() >= kill.fault().orElseThrow().inEffect() && request.t() < kill.trial().phases().to();
    }
}
