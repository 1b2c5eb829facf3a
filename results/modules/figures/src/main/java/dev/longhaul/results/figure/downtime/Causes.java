package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.downtime.Cause.Type;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What Longhaul and the host did to one cluster. Attributes an outage to the latest of those events. */
final class Causes {
    /** An outage belongs to a heal until the end of the trial, and at least this long. */
    static final long AFTERMATH = 30_000_000_000L;

    /** The periods in which a fault was being injected or healed, or an operator acted. */
    final Periods changes;
    /** The periods in which a fault was being injected. */
    final Periods injections;
    /** When a fault was active, or a procedure ran. */
    final Periods disturbed;
    private final List<String> nodes;
    private final List<FaultRecord> faults;
    private final List<ManualStep> steps;
    private final NavigableMap<Long, TrialRecord> trials = new TreeMap<>();
    private final Interference host;

    /** @param nodes the region of each node */
    Causes(List<String> nodes, List<TrialRecord> ran, List<FaultRecord> injected, List<ManualStep> manual,
            List<RunEvent.Stall> stalled, List<Probe> probes) {
        this.nodes = nodes;
        ran.forEach(trial -> trials.put(trial.t(), trial));
        faults = injected.stream().filter(fault -> fault.inEffect() > 0)
                .sorted(Comparator.comparingLong(FaultRecord::t)).toList();
        steps = manual.stream().filter(step -> step.inProcedure() && step.purpose() != ManualStep.Purpose.WAITING)
                .sorted(Comparator.comparingLong(ManualStep::t)).toList();
        changes = new Periods(
                Stream.concat(changes(faults), steps.stream().map(step -> new Span(step.t(), step.end()))));
        injections = new Periods(faults.stream().map(fault -> between(fault.t(), fault.inEffect())));
        disturbed = new Periods(Stream.concat(faults.stream().map(this::active), ran.stream()
                .filter(TrialRecord::ranProcedure).map(trial -> between(trial.phases().from(), trial.phases().to()))));
        host = new Interference(stalled, probes);
    }

    static Span between(long from, long to) {
        return new Span(from, Math.max(from, to));
    }

    static Stream<Span> changes(List<FaultRecord> faults) {
        return faults.stream().flatMap(fault -> Stream.of(between(fault.t(), fault.inEffect()),
                between(fault.healBegun(), 0))).filter(change -> change.from() > 0);
    }

    private Span active(FaultRecord fault) {
        return between(fault.t(), fault.healBegun() > 0
                ? fault.healBegun()
                : trialAt(fault.t()).map(trial -> trial.phases().end()).orElse(Long.MAX_VALUE));
    }

    private Optional<TrialRecord> trialAt(long time) {
        return Optional.ofNullable(trials.floorEntry(time)).map(Map.Entry::getValue);
    }

    /** Returns the faults that were injected in a period. */
    List<FaultRecord> faults(long from, long to) {
        return InOrder.between(faults, FaultRecord::t, from, to);
    }

    /** Returns the faults before an instant that may still have had an effect at an earlier one. */
    private List<FaultRecord> recent(long since, long before) {
        return faults(trialAt(since - AFTERMATH).map(TrialRecord::t).orElse(Long.MIN_VALUE), before);
    }

    boolean isolates(FaultRecord fault, String client) {
        return fault.cutsOff(client, nodes);
    }

    /** Returns the first fault that isolated a region during a period, or until just before it. */
    Optional<FaultRecord> isolation(String client, Span span) {
        return recent(span.from(), span.to()).stream()
                .filter(fault -> span.from() - Wait.IN_FLIGHT < active(fault).to() && isolates(fault, client))
                .filter(fault -> !isSuperseded(fault, span.from())).findFirst();
    }

    /** An isolation that is over does not excuse an outage which the next fault may have begun. */
    private boolean isSuperseded(FaultRecord isolation, long outageBegin) {
        long healed = active(isolation).to();
        return healed <= outageBegin && !faults(healed, outageBegin + Wait.IN_FLIGHT).isEmpty();
    }

    /** Returns how much of a wait the host's overload may explain. */
    long overload(Cause cause, long from, long to) {
        Optional<TrialRecord> trial = trialAt(cause.t()).filter(one -> one.trial().equals(cause.trial()));
        if (trial.filter(one -> one.valid() && one.kind() != TrialKind.TOLERANCE).isPresent()
                && cause.type() == Type.FAULT) {
            // The run has found the overload too small to matter.
            return 0;
        }
        // Without a record of when the trial went wrong, all of it is in doubt.
        boolean doubtful = trial
                .filter(one -> !one.cause().leavesOutages()
                        && (!one.cause().starved() || host.overload.overlap(one.t(), one.phases().end()) == 0))
                .isPresent();
        return doubtful
                ? to - from
                : (cause.type() == Type.HOST ? host.stallsAndBacklogs : host.overload).overlap(from, to);
    }

    /**
     * Attributes an outage of connected clients.
     *
     * @param onset the latest time at which it may really have begun; a request in flight can be hit by a later event
     * @param starting whether the outage was under way when the probes started
     * @param interval between two probes
     */
    Cause of(Span outage, long onset, boolean starting, long interval) {
        long from = outage.from();
        Optional<TrialRecord> trial = trialAt(from);
        String name = trial.map(TrialRecord::trial).orElse("");
        if (starting && trial.stream().allMatch(one -> one.phases().warm() == 0 || from < one.phases().warm())
                && disturbed.at(from).isEmpty()) {
            return new Cause(Type.START, name, from);
        }
        Cause cause = trial.flatMap(one -> step(one, outage, onset)).or(() -> faultOrHeal(from, onset, interval))
                .orElseGet(() -> new Cause(Type.UNKNOWN, name, from));
        long tolerated = trial.map(one -> one.cell().timeouts().toleratedPause()).orElse(Long.MAX_VALUE);
        // The first probe of a short failover can hang until after the heal.
        boolean failover = cause.type() == Type.FAULT && disturbed.touches(from, onset)
                && trial.filter(one -> one.kind().awaitsWrites()).isPresent();
        boolean byHost = !failover && disturbed.at(onset).isEmpty()
                && host.explains(outage, onset, cause.type(), starting, tolerated);
        return byHost ? new Cause(Type.HOST, name, from) : cause;
    }

    private Optional<Cause> faultOrHeal(long from, long onset, long interval) {
        List<FaultRecord> begun = recent(from, onset + 1);
        Optional<FaultRecord> latest = begun.stream().reduce((earlier, later) -> later);
        Optional<FaultRecord> healed = begun.stream()
                .filter(fault -> fault.healBegun() > 0 && fault.healBegun() <= onset && from <= aftermath(fault))
                .max(Comparator.comparingLong(FaultRecord::healBegun));
        // A brief fault can be over before its first probe has failed, and a restart before that probe is due.
        Optional<FaultRecord> fresh = latest.filter(fault -> from < (active(fault).length() < interval
                ? fault.inEffect() + interval + Wait.IN_FLIGHT
                : Math.min(active(fault).to(), fault.inEffect() + Wait.IN_FLIGHT))
                || healed.stream().allMatch(other -> other.healBegun() <= fault.t()) && active(fault).contains(onset));
        return healed.filter(any -> fresh.isEmpty())
                .map(fault -> new Cause(Type.HEAL, fault.trial(), fault.healBegun()))
                .or(() -> fresh
                        .or(() -> begun.stream().filter(fault -> active(fault).to() > from)
                                .reduce((earlier, later) -> later))
                        .map(fault -> new Cause(Type.FAULT, fault.trial(), fault.inEffect())));
    }

    /** TCP can back off for as long as a partition lasted. */
    private long aftermath(FaultRecord fault) {
        return trialAt(fault.t()).map(trial -> trial.phases()).filter(phases -> fault.healBegun() >= phases.to())
                .map(phases -> phases.end() + AFTERMATH).orElse(
                        Math.max(fault.healBegun(), fault.healed()) + Math.max(AFTERMATH, active(fault).length()));
    }

    /** In a procedure, an outage belongs to the latest step that acted before it began, for its whole length. */
    private Optional<Cause> step(TrialRecord trial, Span outage, long onset) {
        long from = outage.from();
        long inFlight = Math.max(Wait.IN_FLIGHT, onset - from);
        List<ManualStep> acts = steps.stream().filter(step -> step.trial().equals(trial.trial())).toList();
        // What follows the heal of the faults that a procedure has left belongs to that heal.
        if (acts.isEmpty() || from >= trial.phases().to()
                && faults(trial.t(), from).stream().anyMatch(fault -> fault.activeAt(trial.phases().to()))) {
            return Optional.empty();
        }
        Optional<ManualStep> before = acts.stream().filter(step -> step.t() <= from).reduce((earlier, later) -> later);
        return acts.stream().filter(step -> isFault(step) && step.t() <= from && step.end() + Wait.IN_FLIGHT >= from)
                .findFirst().or(() -> before.filter(step -> step.end() >= from))
                .or(() -> acts.stream().filter(step -> outage.contains(step.t()) && step.t() - from < inFlight)
                        .findFirst())
                .or(() -> before)
                // Maintenance is not to blame for an outage that a fault has prolonged.
                .map(first -> acts.stream().filter(step -> first.purpose() == ManualStep.Purpose.PLANNED
                        && isFault(step) && outage.contains(step.t())).findFirst().orElse(first))
                .map(step -> new Cause(Type.STEP, step.trial(), step.t(), Optional.of(step)));
    }

    private static boolean isFault(ManualStep step) {
        return step.purpose() == ManualStep.Purpose.FAULT;
    }
}
