package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A trial under way. Times are ns since the run's origin, 0 where it did not get there. */
final class OpenTrial {
    final String name;
    boolean ranProcedure;
    private final long begun;
    private final int leader;
    private final List<Reason> reasons = new ArrayList<>();
    private TrialKind kind;
    private long from;
    private long to;
    private long healed;
    private long live;
    private Outcome outcome = Outcome.OK;
    private TrialCause cause = TrialCause.NONE;

    /** @param view of the cluster when it begins */
    OpenTrial(String name, TrialKind kind, long begun, ClusterView view) {
        this.name = name;
        this.kind = kind;
        this.begun = begun;
        this.from = begun;
        this.leader = view.recognisedLeader().orElse(RunEvent.NO_LEADER);
    }

    long begun() {
        return begun;
    }

    TrialKind kind() {
        return kind;
    }

    /** The node that led when it began. */
    int leader() {
        return leader;
    }

    /** The fault that it is about has taken effect: the measured window begins. */
    void struck(TrialKind as, long inEffect) {
        kind = as;
        from = inEffect;
    }

    /** The measured window ends, unless it has. */
    void windowEnds(long now) {
        to = to == 0 ? now : to;
    }

    void healed(long now) {
        healed = now;
    }

    void live(long now) {
        live = now;
    }

    void outcome(Outcome how, Reason why) {
        outcome = outcome == Outcome.OK ? how : outcome;
        reasons.add(why);
    }

    void faultFailed(Reason why) {
        cause = cause.then(TrialCause.FAULT_FAILED);
        reasons.add(why);
    }

    void nodeDidNotRestart() {
        cause = cause.then(TrialCause.NO_RESTART);
    }

    /** As it would be if it ended now. */
    TrialResult result(long now, Calibration calibration) {
        List<Reason> all = new ArrayList<>(reasons);
        boolean answered = calibration.silent().isEmpty();
        if (!answered) {
            all.add(Reason.own("the latency probe before the trial got no reply between " + calibration.silent()));
        }
        TrialCause type = answered ? cause : cause.then(TrialCause.PROBE_FAILED);
        return new TrialResult(begun, new Phases(begun, 0, from, to == 0 ? now : to, healed, live, now), outcome,
                type.valid(), Reason.join("; ", all), leader, calibration.pairs(), List.of(),
                List.of(), List.of(), Optional.empty(), true, Optional.empty(), type);
    }
}
