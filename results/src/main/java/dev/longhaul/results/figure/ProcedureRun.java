package dev.longhaul.results.figure;

import dev.longhaul.results.decision.ScheduleOutages;
import dev.longhaul.results.measure.Downtime;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.ServiceLog;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apiguardian.api.API;

/**
 * What each operator step of one trial did to clients. An outage belongs to the latest step that acted before it began,
 * for its whole length. Clients that a fault isolates are excluded.
 */
@API(status = API.Status.INTERNAL)
public record ProcedureRun(TrialRecord trial, List<Step> steps) {

    /** A step can fail requests that were sent this long before it. */
    private static final long IN_FLIGHT = 1_000_000_000;

    /** Each downtime is the longest of any region, as a sample of one. It is empty without probes. */
    public record Step(ManualStep line, Sample writes, Sample reads) {}

    static List<ProcedureRun> of(FigureSet set) {
        return set.analysis().stream().flatMap(analysis -> analysis.run().trials().stream()
                .filter(trial -> trial.ranProcedure() && trial.cell().equals(set.result().cell()))
                .map(trial -> new ProcedureRun(trial, steps(analysis.run(), trial, set.log(trial)))))
                .filter(one -> !one.steps.isEmpty()).toList();
    }

    static List<Step> steps(Run run, TrialRecord trial, ServiceLog log) {
        List<ManualStep> lines = run.steps().stream()
                .filter(step -> step.inProcedure() && step.trial().equals(trial.trial()))
                .sorted(Comparator.comparingLong(ManualStep::t)).toList();
        Map<ManualStep, Sample> writes = downtimes(run, trial, log, lines, true);
        Map<ManualStep, Sample> reads = downtimes(run, trial, log, lines, false);
        return lines.stream().map(line -> new Step(line, writes.get(line), reads.get(line))).toList();
    }

    private static Map<ManualStep, Sample> downtimes(Run run, TrialRecord trial, ServiceLog log, List<ManualStep> lines,
            boolean writes) {
        Map<ManualStep, Sample> longest = new HashMap<>();
        lines.forEach(line -> longest.put(line, log.probed() ? Sample.of(LongStream.of(0)) : Sample.EMPTY));
        if (lines.isEmpty() || !log.probed()) {
            return longest;
        }
        List<String> regions = run.header().worlds().stream().filter(world -> world.name().equals(trial.cell().world()))
                .findFirst().orElseThrow().nodes();
        Downtime.byClient(log.requests().stream()).forEach((client, own) -> {
            List<Operation> probes = ServiceLog.select(own, writes);
            List<FaultRecord> isolating = run.faults().stream()
                    .filter(fault -> fault.trial().equals(trial.trial()) && fault.inEffect() > 0
                            && fault.cutsOff(client, regions))
                    .toList();
            for (Span connected : ScheduleOutages.connected(trial, own, isolating)) {
                Downtime downtime = Downtime.within(connected, log);
                downtime.each(probes).forEach((outage, wait) -> longest.merge(owner(lines, outage), wait.sample(),
                        (one, other) -> other.longest() > one.longest() ? other : one));
            }
        });
        return longest;
    }

    private static ManualStep owner(List<ManualStep> lines, Span outage) {
        List<ManualStep> acts = lines.stream().filter(line -> line.purpose() != Purpose.WAITING).toList();
        Optional<ManualStep> before = acts.stream().filter(line -> line.t() <= outage.from())
                .reduce((earlier, later) -> later);
        ManualStep cause = acts.stream().filter(line -> line.purpose() == Purpose.FAULT && line.t() <= outage.from()
                && line.end() + IN_FLIGHT >= outage.from()).findFirst()
                .or(() -> before.filter(line -> line.end() >= outage.from()))
                .or(() -> acts.stream()
                        .filter(line -> outage.contains(line.t()) && line.t() - outage.from() < IN_FLIGHT).findFirst())
                .or(() -> before).orElse(lines.get(0));
        // Maintenance is not to blame for an outage that a fault has prolonged.
        return acts.stream()
                .filter(line -> cause.purpose() == Purpose.PLANNED && line.purpose() == Purpose.FAULT
                        && outage.contains(line.t()))
                .findFirst().orElse(cause);
    }

    public String title() {
        return steps.get(0).line().procedure();
    }

    /** Returns the nanoseconds from the first step to the end of the last. */
    public long duration() {
        return steps.stream().mapToLong(step -> step.line().end()).max().orElseThrow() - steps.get(0).line().t();
    }

    /** Returns the longest write downtime of the planned steps or of the others; empty if there is no such step. */
    public Sample downtime(boolean planned) {
        return steps.stream()
                .filter(step -> step.line().purpose() != Purpose.WAITING
                        && (step.line().purpose() == Purpose.PLANNED) == planned)
                .map(Step::writes).max(Comparator.comparingLong(Sample::longest)).orElse(Sample.EMPTY);
    }

    /** Pools the valid trials. */
    public static Sample downtime(List<ProcedureRun> trials, boolean planned) {
        return trials.stream().filter(one -> one.trial.valid()).map(one -> one.downtime(planned)).reduce(Sample.EMPTY,
                Sample::plus);
    }
}
