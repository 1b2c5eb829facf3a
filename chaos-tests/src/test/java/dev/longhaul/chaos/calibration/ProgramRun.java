package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.ProbeWatch;
import dev.longhaul.chaos.scenario.TrialResult;
import dev.longhaul.chaos.scenario.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.evaluation.Assessment;
import dev.longhaul.results.evaluation.RunEvaluation;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Longhaul's trials against a store that runs a {@link Program}, in virtual time. The RTO is enforced.
 *
 * @param periods what the store really did
 */
record ProgramRun(VirtualCase spec, Run run, List<Program.Period> periods, Truth truth) {
    static final int PROBE_RATE = 5;

    static VirtualCase spec(VirtualCase.Style style, String topology, TrialKind fault, Plant.Symptom symptom) {
        return new VirtualCase(1, new Plant(Behavior.HEALTHY, symptom, 0, 0, 0), style, topology, fault, false,
                Workload.Kind.MIXED, 0.5);
    }

    /** @param rto in seconds */
    static ProgramRun of(VirtualCase spec, Program program, int count, long rto, String... more) {
        Map<String, String> properties = new HashMap<>(
                Map.of("probe.rate", "" + PROBE_RATE, "objective.rto", rto + "s", "objective.enforce", "on"));
        Stream.of(more).map(one -> one.split("=")).forEach(one -> properties.put(one[0], one[1]));
        Trials trials = spec.trials(properties);
        Cell cell = spec.cell("store");
        List<RunLine> lines = new ArrayList<>();
        List<String> log = new ArrayList<>();
        try (VirtualCluster cluster = new VirtualCluster(spec, lines::add, log::add)) {
            CalibrationStore store = cluster.store();
            store.run(program);
            for (int index = 0; index < count; index++) {
                String name = "t" + (index + 1);
                cluster.trial(name);
                TrialResult result = trials.fault(spec.fault(), name, index).run(cluster, new Streams(1).named(name));
                cluster.trial("");
                lines.addAll(result.faults(cluster, name));
                TrialRecord trial = result.record(cluster, name, cell, spec.fault(), List.of("TimeToLeader"), 1,
                        trials.cap(spec.fault()));
                lines.add(store.periods().stream().anyMatch(period -> period.effect() == Program.Effect.OVERLOAD
                        && period.from() < trial.phases().to() && period.to() > trial.phases().from())
                                ? discarded(trial)
                                : trial);
            }
            ProbeWatch.readAllBack(cluster);
            lines.removeIf(line -> line instanceof Probe probe && probe.kind() != Probe.Kind.READ_BACK
                    && store.isIn(Program.Effect.GAP, probe.t()));
            store.periods().stream().filter(period -> period.effect() == Program.Effect.OVERLOAD)
                    .forEach(period -> lines.add(overload(period.from(), period.to())));
            RunHeader header = spec.header(cell, Map.of(spec.fault(), count),
                    VirtualCase.config(properties).objectives());
            return new ProgramRun(spec, Run.of(Path.of("."), header).withTrials(all(lines, TrialRecord.class))
                    .withEvents(all(lines, RunEvent.class)).withFaults(all(lines, FaultRecord.class))
                    .withOperations(all(lines, Operation.class)).withProbes(all(lines, Probe.class)), store.periods(),
                    new Truth(log));
        }
    }

    private static <T> List<T> all(List<RunLine> lines, Class<T> type) {
        return lines.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static RunEvent overload(long from, long to) {
        return new RunEvent.Stall(from, "c1", "", RunEvent.NO_NODE, to - from, RunEvent.Stall.HOST);
    }

    private static TrialRecord discarded(TrialRecord old) {
        return new TrialRecord(old.t(), old.cluster(), old.trial(), old.cell(), old.backend(), old.kind(), old.suites(),
                old.seed(), old.cap(), old.phases(), old.outcome(), false, TrialRecord.STARVED + "3 s", old.leader(),
                old.before(), old.after(), old.traffic(), old.recovery());
    }

    /** Returns this run with one trial discarded, for an overload that began some time into its fault. */
    ProgramRun discard(int index, long delay, long length) {
        List<TrialRecord> trials = new ArrayList<>(run.trials());
        TrialRecord old = trials.get(index);
        trials.set(index, discarded(old));
        long from = old.phases().from() + delay;
        return new ProgramRun(spec, run.withTrials(trials).withEvents(
                Stream.concat(run.events().stream(), Stream.of(overload(from, from + length))).toList()), periods,
                truth);
    }

    Analysis analysis() {
        return Analysis.of(run);
    }

    Assessment assessment() {
        return new RunEvaluation(analysis()).assessments().get(0);
    }
}
