package dev.longhaul.chaos.trial;

import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.ArrayList;
import java.util.List;

/** How a trial is going: its outcome, whether it counts, and whether its cluster can take another fault. */
final class TrialOutcome {
    private final List<Reason> reasons = new ArrayList<>();
    private TrialCause cause = TrialCause.NONE;
    private Outcome outcome = Outcome.OK;
    private boolean reusable = true;

    /** Says what keeps a figure from being measured, or why the outcome is what it is. */
    void reason(Reason why) {
        reasons.add(why);
    }

    void fail(Outcome how, Reason why) {
        outcome = how;
        reason(why);
    }

    void censored(Reason why) {
        fail(Outcome.CENSORED, why);
    }

    /** An operation has not finished in its time, which is a result. */
    void unfinished(Reason why) {
        fail(Outcome.NOT_RECOVERED, why);
    }

    /** The cluster has not recovered from a load, which is a result. Further trials need a new one. */
    void collapsed(Reason why) {
        unfinished(why);
        retireCluster();
    }

    void invalid(TrialCause type, Reason why) {
        cause = cause.then(type);
        reason(why);
    }

    /** Discards this trial, and has the next one run on a new cluster. */
    void abandonCluster(Reason why) {
        invalid(TrialCause.NOT_READY, why);
        retireCluster();
    }

    void retireCluster() {
        reusable = false;
    }

    void notRestarted() {
        cause = cause.then(TrialCause.NO_RESTART);
        fail(Outcome.NOT_HEALED, Reason.own(TrialRecord.NO_RESTART));
    }

    /** The waits kept growing while the fault lasted. The backlog would disturb the next trial. */
    void queueGrew(boolean byOwnLoad) {
        cause = cause.then(byOwnLoad ? TrialCause.OWN_LOAD : TrialCause.QUEUE_GREW);
        String doubt = byOwnLoad ? ", possibly from Longhaul's own load, so its outage does not count" : "";
        // The console prints the first reason.
        reasons.addFirst(Reason.own("the waits kept growing while the fault lasted" + doubt));
        retireCluster();
    }

    void clientLimited(long unsent) {
        cause = cause == TrialCause.NONE ? TrialCause.CLIENT_LIMITED : cause;
        reason(Reason
                .own("the workload reached Longhaul's limit of open requests: " + unsent + " requests expired unsent"));
    }

    Outcome outcome() {
        return outcome;
    }

    TrialCause cause() {
        return cause;
    }

    Reason reasons() {
        return Reason.join("; ", reasons);
    }

    boolean reusable() {
        return reusable;
    }
}
