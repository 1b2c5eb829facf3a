package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.TrialRecord;

/** The longest outage that one disturbance of a tolerance search caused in a connected region. */
public record SearchOutage(TrialRecord trial, FaultRecord disturbance, Outage outage) {
    /** Returns when the disturbance was in effect. */
    public Span disturbed() {
        return Causes.between(disturbance.inEffect(),
                disturbance.healBegun() > 0 ? disturbance.healBegun() : trial.phases().end());
    }

    /** Returns the downtime beyond the disturbance itself, which the RTO limits. */
    public Wait excess() {
        return outage.length().plus(-outage.span().overlap(disturbed()));
    }
}
