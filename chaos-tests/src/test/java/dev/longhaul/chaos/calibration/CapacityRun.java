package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.chaos.trial.LoadLevel;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A study's load check and a leader kill in virtual time, against a store that queues what exceeds its capacity.
 *
 * @param sent the requests per second during the last fault, with the probes
 */
record CapacityRun(Facts facts, Cell cell, List<TrialRecord> trials, LoadLevel level, double sent) {
    static final long RTO = 10;
    static final long FAILOVER = Plant.SECOND;

    /**
     * What the store can do, and what the study asks of it. Rates are in requests per second from all sites.
     *
     * @param whileDown the capacity while a node is down
     */
    record Case(String topology, long stated, long capacity, long whileDown) {}

    /** Repeats a fault that Longhaul's own load may have spoiled on a new cluster, as a run does. */
    static CapacityRun of(Case given, String... more) {
        Map<String, String> properties = new HashMap<>(Map.of("systems", "etcd", "watch", "1s", "objective.load",
                "" + given.stated, "objective.rto", RTO + "s", "regions", given.topology));
        Stream.of(more).map(one -> one.split("=")).forEach(one -> properties.put(one[0], one[1]));
        RunConfig config = new RunProperties(properties).decision(1);
        Plan.CellPlan plan = Plan.of(config).cells().getFirst();
        VirtualCase spec = new VirtualCase(1, new Plant(Behavior.DOWN, Plant.Symptom.ERROR, FAILOVER, 0, 0),
                VirtualCase.Style.LEADER, given.topology, TrialKind.KILL, false, Workload.Kind.MIXED, 1);
        Trials planned = plan.in(spec.world());
        List<RunLine> lines = new ArrayList<>();
        LoadLevel level;
        try (VirtualCluster cluster = open("c0", spec, given, _ -> {})) {
            SustainedLoad found = new LoadSearch(cluster, planned, () -> CpuTicks.ZERO).run(plan.cell(), 1);
            lines.add(found);
            level = LoadLevel.of(found);
        }
        List<TrialRecord> trials = new ArrayList<>();
        while (true) {
            int number = trials.size() + 1;
            Trials applied = level.applyTo(planned);
            try (VirtualCluster cluster = open("c" + number, spec, given, lines::add)) {
                TrialRecord trial = kill(cluster, "t" + number, applied, plan.cell(), lines);
                trials.add(trial);
                if (trial.cause() != TrialCause.OWN_LOAD) {
                    Span fault = new Span(trial.phases().from(), trial.phases().to());
                    long requests = cluster.requests.stream().filter(fault::contains).count();
                    Run run = ProgramRun.collect(
                            spec.header(plan.cell(), Map.of(TrialKind.KILL, 1), config.objectives()), lines);
                    return new CapacityRun(new Facts(Analysis.of(run)), plan.cell(), trials, level,
                            1e9 * requests / fault.length());
                }
                level = LoadLevel.lighter(applied).orElseThrow();
                lines.add(level.record(cluster, plan.cell()));
            }
        }
    }

    private static VirtualCluster open(String id, VirtualCase spec, Case given, RunSink sink) {
        VirtualCluster cluster = new VirtualCluster(id, spec, sink, _ -> {});
        cluster.plant(given.capacity, 3600, 0);
        cluster.store().limits.plantWhileDown(given.whileDown);
        cluster.store().limits.plantPatience();
        return cluster;
    }

    private static TrialRecord kill(VirtualCluster cluster, String name, Trials trials, Cell cell,
            List<RunLine> lines) {
        cluster.trial(name);
        TrialResult result = trials.fault(TrialKind.KILL, name).run(cluster, new Streams(1));
        lines.addAll(result.faults(cluster, name));
        TrialRecord trial = result.record(cluster, name, cell, TrialKind.KILL, List.of(), 1,
                trials.cap(TrialKind.KILL));
        lines.add(trial);
        return trial;
    }

    CriterionResult result(Criterion criterion) {
        return facts.evaluation().of(cell).result(criterion).orElseThrow();
    }

    /** Returns the console's summary on one line. */
    String summary() {
        return Summary.of(facts.analysis).replaceAll("\\s+", " ");
    }
}
