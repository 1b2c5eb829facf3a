package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.calibration.LeaderProgram.Way;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.chaos.trial.Trial;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Longhaul's trials against a {@link LeaderCluster}, which keeps the truth. */
record LeaderRun(LeaderCluster cluster, Run run) {
    static LeaderRun of(LeaderProgram program, long seed) {
        VirtualCase spec = new VirtualCase(seed, new Plant(Behavior.HEALTHY, Plant.Symptom.ERROR, 0, 0, 0),
                program.way() == Way.COMPOSE ? VirtualCase.Style.ENDPOINTS : VirtualCase.Style.LEADER, "us-eu-ap",
                TrialKind.CUT_OFF, false, Workload.Kind.MIXED, 2);
        Trials trials = spec.trials(Map.of("probe.rate", "5", "watch", "8s"));
        List<TrialKind> kinds = program.slow()
                ? List.of(TrialKind.WRITES)
                : List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.QUIET);
        Cell cell = spec.cell("store");
        List<RunLine> lines = new ArrayList<>();
        LeaderCluster cluster = new LeaderCluster(spec, program, lines::add);
        for (TrialKind kind : kinds) {
            String name = "t" + (kinds.indexOf(kind) + 1);
            cluster.trial(name);
            Trial trial = switch (kind) {
                case QUIET -> trials.quiet(40 * Plant.SECOND);
                case WRITES -> trials.writes(TrialType.ON_LEADER, name);
                default -> trials.fault(kind, name, TrialType.ON_LEADER);
            };
            TrialResult result = trial.run(cluster, new Streams(seed).named(name));
            cluster.trial("");
            lines.addAll(result.faults(cluster, name));
            lines.add(result.record(cluster, name, cell, kind, List.of(), seed, trials.cap(kind)));
        }
        ProbeWatch.readAllBack(cluster);
        cluster.close();
        RunHeader header = spec.header(cell, kinds.stream().collect(Collectors.toMap(kind -> kind, kind -> 1)),
                Map.of());
        return new LeaderRun(cluster,
                ProgramRun.collect(program.way() == Way.EXISTING ? asExisting(header) : header, lines));
    }

    private static RunHeader asExisting(RunHeader old) {
        return new RunHeader(old.format(), old.id(), old.startedAt(), "", old.seed(), "installation", "", Map.of(),
                old.worlds(), old.systems(), old.cells(), old.objectives(), Map.of(), Map.of(), old.status(), 0, 0, 0);
    }
}
