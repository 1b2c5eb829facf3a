package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.chaos.trial.ToleranceTrial;
import dev.longhaul.chaos.trial.Trial;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Invocation;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.Assessment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Longhaul's trials against a store that runs a {@link Program}, in virtual time. The RTO is enforced. The
 * run is recorded as a shard, which need not lose each site.
 *
 * @param periods what the store really did
 */
record ProgramRun(VirtualCase spec, Run run, List<Program.Period> periods, Truth truth) {
    static final int PROBE_RATE = 5;
    /** The properties that the trials of an application need. */
    static final String[] APPLICATION = {"suites=Throughput,TimeToLeader", "app.max-rate=100"};
    private static final List<String> SUITES = List.of("TimeToLeader");

    static VirtualCase spec(VirtualCase.Style style, String topology, TrialKind fault, Plant.Symptom symptom) {
        return new VirtualCase(1, new Plant(Behavior.HEALTHY, symptom, 0, 0, 0), style, topology, fault, false,
                Workload.Kind.MIXED, 0.5);
    }

    /** @param rto in seconds */
    static ProgramRun of(VirtualCase spec, Program program, int count, long rto, String... more) {
        return of(spec, program, Collections.nCopies(count, spec.fault()), rto, cluster -> {}, more);
    }

    /** @param before is called before each trial */
    static ProgramRun of(VirtualCase spec, Program program, List<TrialKind> kinds, long rto,
            Consumer<VirtualCluster> before, String... more) {
        Map<String, String> properties = new HashMap<>(
                Map.of("probe.rate", "" + PROBE_RATE, "objective.rto", rto + "s", "objective.enforce", "on"));
        Stream.of(more).map(one -> one.split("=")).forEach(one -> properties.put(one[0], one[1]));
        Trials trials = spec.trials(properties);
        Cell cell = spec.cell("store");
        List<RunLine> lines = new ArrayList<>();
        List<String> log = new ArrayList<>();
        try (VirtualCluster cluster = new VirtualCluster(spec, lines::add, log::add)) {
            CalibrationStore store = cluster.store();
            cluster.run(program);
            for (int index = 0; index < kinds.size(); index++) {
                String name = "t" + (index + 1);
                TrialKind kind = kinds.get(index);
                before.accept(cluster);
                if (kind == TrialKind.TOLERANCE) {
                    cluster.plant(new PlantedThreshold(Plant.SECOND, Plant.SECOND, 0, false, new SplittableRandom(1)));
                }
                cluster.trial(name);
                lines.add(new Measurement.TrialStart(cluster.now(), cluster.id(), name, cell, kind, SUITES));
                TrialResult result = trial(trials, kind, name, index, lines::add).run(cluster,
                        new Streams(1).named(name));
                cluster.removeThreshold();
                cluster.trial("");
                lines.addAll(result.faults(cluster, name));
                TrialRecord trial = result.record(cluster, name, cell, kind, SUITES, 1, trials.cap(kind));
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
            RunHeader header = spec.header(cell,
                    kinds.stream().collect(Collectors.toMap(kind -> kind, kind -> 1, Integer::sum)),
                    VirtualCase.config(properties).objectives());
            return new ProgramRun(spec, collect(asShard(header), lines), store.periods(), new Truth(log));
        }
    }

    /** Returns the same trials as a whole run, which must lose each site. */
    ProgramRun whole() {
        return with(run.withHeader(withSettings(run.header(), Map.of())));
    }

    private static RunHeader asShard(RunHeader old) {
        return withSettings(old, Map.of("shard", "1/1"));
    }

    private static RunHeader withSettings(RunHeader old, Map<String, String> settings) {
        return new RunHeader(old.format(), old.id(), old.startedAt(), "", old.seed(), old.backend(), "", Map.of(),
                old.worlds(), old.systems(), old.cells(), old.objectives(), Map.of(), Map.of(), old.status(), 0, 0, 0,
                List.of(), List.of(), old.backendDescription(), settings);
    }

    static Run collect(RunHeader header, List<RunLine> lines) {
        return Run.of(Path.of("."), header).withTrials(all(lines, TrialRecord.class))
                .withEvents(all(lines, RunEvent.class)).withFaults(all(lines, FaultRecord.class))
                .withOperations(all(lines, Operation.class)).withProbes(all(lines, Probe.class))
                .withMeasurements(all(lines, Measurement.class));
    }

    private static Trial trial(Trials trials, TrialKind kind, String name, int index, RunSink sink) {
        return switch (kind) {
            case TOLERANCE -> new ToleranceTrial(trials, name, DisturbanceKind.SILENCE, 4, Long.MAX_VALUE, sink);
            case SCHEDULE -> trials.schedule(new Schedule("planted", "One kill", 40 * Plant.SECOND,
                    List.of(Schedule.Step.at(Plant.SECOND, new Fault.Kill(Target.LEADER), 5 * Plant.SECOND)),
                    Optional.empty()), name);
            case WRITES -> trials.writes(TrialType.ON_LEADER, name);
            default -> trials.fault(kind, name, index);
        };
    }

    /** Returns what the run directory would hold if the run had been stopped at this time. */
    ProgramRun stoppedAt(long time) {
        List<FaultRecord> faults = run.faults().stream().filter(one -> one.inEffect() <= time)
                .map(one -> one.healed() <= time
                        ? one
                        : new FaultRecord(one.t(), one.cluster(), one.trial(), one.kind(),
                                one.target(), one.nodes(), one.planned(), one.inEffect(), 0, 0, one.proof()))
                .toList();
        return with(run.withTrials(until(time, run.trials(), one -> one.phases().end())).withFaults(faults)
                .withEvents(until(time, run.events(), RunEvent::t)).withProbes(until(time, run.probes(), Probe::end))
                .withOperations(until(time, run.operations(), Operation::end))
                .withMeasurements(until(time, run.measurements(),
                        one -> one instanceof Measurement.Outage outage ? outage.end() : one.t())))
                .ended("interrupted", 1);
    }

    private static <T> List<T> until(long time, List<T> lines, ToLongFunction<T> written) {
        return lines.stream().filter(line -> written.applyAsLong(line) <= time).toList();
    }

    /** Adds a trial without an end, in which a revoked token is accepted for some seconds. */
    ProgramRun withUnfinishedRevocation(long seconds) {
        TrialRecord last = run.trials().get(run.trials().size() - 1);
        long from = last.phases().end() + 60 * Plant.SECOND;
        return with(run
                .withAccesses(LongStream.rangeClosed(0, seconds + 1)
                        .mapToObj(second -> new Access(from + second * Plant.SECOND,
                                "c1", "t99", "token-1", spec.world().clients().get(0), 0,
                                from + second * Plant.SECOND + 1,
                                second == 1 ? Access.Answer.WITHDRAWN : Access.Answer.HONOURED))
                        .toList())
                .withMeasurements(Stream.concat(run.measurements().stream(),
                        Stream.of(new Measurement.TrialStart(from, "c1", "t99", last.cell(), TrialKind.WITHDRAWAL,
                                SUITES)))
                        .toList()));
    }

    ProgramRun ended(String status, long seed) {
        RunHeader old = run.header();
        return with(
                run.withHeader(asShard(new RunHeader(old.format(), "case-" + seed, old.startedAt(), "", seed,
                        old.backend(), "",
                        Map.of(), old.worlds(), old.systems(), old.cells(), old.objectives(), Map.of(), Map.of(),
                        status, 0, 0, 0))));
    }

    ProgramRun with(Run other) {
        return new ProgramRun(spec, other, periods, truth);
    }

    /** Writes the run to a new directory, and returns that. */
    Path write(Path directory) throws IOException {
        try (RunWriter writer = new RunWriter(directory, run.header())) {
            run.operations().forEach(one -> {
                writer.accept(new Invocation(one.t(), one.cluster(), one.trial(), one.client(), one.process(), one.op(),
                        one.key(), one.writes() ? one.value() : "", one.leader()));
                writer.accept(one);
            });
            Stream.of(run.trials(), run.events(), run.faults(), run.probes(), run.measurements()).flatMap(List::stream)
                    .forEach(writer::accept);
        }
        return directory;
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
                old.before(),
                old.after(), old.traffic(), old.recovery(), Optional.empty());
    }

    /** Returns this run with one trial discarded, for an overload that began some time into its fault. */
    ProgramRun discard(int index, long delay, long length) {
        List<TrialRecord> trials = new ArrayList<>(run.trials());
        TrialRecord old = trials.get(index);
        trials.set(index, discarded(old));
        // A trial that failed to start has no measured phase.
        long from = Math.max(old.t(), old.phases().from()) + delay;
        return new ProgramRun(spec, run.withTrials(trials).withEvents(
                Stream.concat(run.events().stream(), Stream.of(overload(from, from + length))).toList()), periods,
                truth);
    }

    Analysis analysis() {
        return Analysis.of(run);
    }

    Assessment assessment() {
        return analysis().evaluation().assessments().get(0);
    }
}
