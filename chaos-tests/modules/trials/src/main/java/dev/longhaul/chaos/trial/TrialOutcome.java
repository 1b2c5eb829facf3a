package dev.longhaul.chaos.trial;

import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.ArrayList;
import java.util.List;

/** How a trial is going: its outcome, whether it counts, and whether its cluster can take another fault. */
final class TrialOutcome {
    private final List<String> reasons = new ArrayList<>();
    private TrialCause cause = TrialCause.NONE;
    private Outcome outcome = Outcome.OK;
    private boolean reusable = true;

    /** Says what keeps a figure from being measured, or why the outcome is what it is. */
    void reason(String why) {
        reasons.add(why);
    }

    void fail(Outcome how, String why) {
        outcome = how;
        reason(why);
    }

    void censored(String why) {
        fail(Outcome.CENSORED, why);
    }

    /** An operation has not finished in its time, which is a result. */
    void unfinished(String why) {
        fail(Outcome.NOT_RECOVERED, why);
    }

    /** The cluster has not recovered from a load, which is a result. Further trials need a new one. */
    void collapsed(String why) {
        unfinished(why);
        retireCluster();
    }

    void invalid(TrialCause type, String why) {
        cause = cause.then(type);
        reason(why);
    }

    /** Discards this trial, and has the next one run on a new cluster. */
    void abandonCluster(String why) {
        invalid(TrialCause.NOT_READY, why);
        retireCluster();
    }

    void retireCluster() {
        reusable = false;
    }

    void notRestarted() {
        cause = cause.then(TrialCause.NO_RESTART);
        fail(Outcome.NOT_HEALED, TrialRecord.NO_RESTART);
    }

    /** The waits kept growing while the fault lasted. The backlog would disturb the next trial. */
    void queueGrew(boolean byOwnLoad) {
        cause = cause.then(byOwnLoad ? TrialCause.OWN_LOAD : TrialCause.QUEUE_GREW);
        String doubt = byOwnLoad ? ", possibly from Longhaul's own load, so its outage does not count" : "";
        // The console prints the first reason.
        reasons.addFirst("the waits kept growing while the fault lasted" + doubt);
        retireCluster();
    }

    void clientLimited(long unsent) {
        cause = cause == TrialCause.NONE ? TrialCause.CLIENT_LIMITED : cause;
        reason("the workload reached Longhaul's limit of open requests: " + unsent + " requests expired unsent");
    }

    Outcome outcome() {
        return outcome;
    }

    TrialCause cause() {
        return cause;
    }

    String reasons() {
        return String.join("; ", reasons);
    }

    boolean reusable() {
        return reusable;
    }
}
