package dev.longhaul.results.record;

import dev.longhaul.results.record.RunHeader.EarlierRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A run that measured some systems of a comparison. The fields are those of its own {@code run.json}.
 *
 * @param systems the names of its systems, without the suffix of an {@link EarlierVariant}
 */
public record Origin(EarlierRun run, List<String> systems, String backend, Map<String, String> backendFacts,
        BackendDescription backendDescription, Map<String, String> versions, Map<String, String> settings) {

    /** Returns the runs behind a directory, oldest first. It records them only if they differ in their systems. */
    public static List<Origin> all(RunHeader header) {
        if (!header.origins().isEmpty()) {
            return header.origins();
        }
        Stream<EarlierRun> own = Stream
                .of(new EarlierRun(header.id(), header.startedAt(), header.command(), header.seed()))
                .filter(any -> MergedParts.byHost(header).isEmpty());
        return Stream.concat(header.earlierRuns().stream(), own).map(run -> of(header, run)).toList();
    }

    /** Describes a run that had all systems of a header. */
    public static Origin of(RunHeader header, EarlierRun run) {
        return new Origin(
                new EarlierRun(run.id(), run.startedAt(), run.command(), run.seed(), run.shard(), run.prefix(),
                        run.machine().isEmpty() ? header.machine() : run.machine()),
                systems(header), header.backend(), header.backendFacts(), header.backendDescription(),
                header.versions(), header.settings());
    }

    /** Returns the sorted names of a header's systems, as {@link #systems()} has them. */
    public static List<String> systems(RunHeader header) {
        return header.cells().stream().map(planned -> EarlierVariant.base(planned.cell().system())).distinct().sorted()
                .toList();
    }

    /** Returns the runs that measured any of these systems. */
    public static List<Origin> measuring(RunHeader header, List<String> systems) {
        return all(header).stream().filter(origin -> systems.stream().anyMatch(origin::has)).toList();
    }

    /** Returns the header as the latest run that measured any of these systems had it. */
    public static Optional<RunHeader> latest(RunHeader header, List<String> systems) {
        return measuring(header, systems).stream().reduce((earlier, later) -> later).map(last -> last.view(header));
    }

    /** Returns the {@link #latest} header of each system, without repetitions. */
    public static List<RunHeader> latestOfEach(RunHeader header) {
        return header.origins().isEmpty()
                ? List.of(header)
                : header.cells().stream().map(planned -> header.of(planned.cell())).distinct().toList();
    }

    public boolean has(String system) {
        return systems.contains(EarlierVariant.base(system));
    }

    /** Returns a combined header with only this run's systems, backend, host and settings. */
    public RunHeader view(RunHeader all) {
        if (all.origins().isEmpty()) {
            return all;
        }
        return new RunHeader(all.format(), run.id(), run.startedAt(), run.command(), run.seed(), backend, "",
                backendFacts, all.worlds(), all.systems().stream().filter(one -> has(one.name())).toList(),
                all.cells().stream().filter(one -> has(one.cell().system())).toList(), all.objectives(), run.machine(),
                versions, all.status(), all.exitCode(), all.wall(), all.insideTrials(), List.of(), List.of(),
                backendDescription, settings, all.inputs());
    }

    /** Returns whether a cluster of a run existed before it, by the cluster's name. */
    public static Predicate<String> existingClusters(Run run) {
        if (run.header() == null || run.header().origins().isEmpty()) {
            return any -> run.header() != null && run.header().backendDescription().existingCluster();
        }
        return WholeRecord.of(run).trials().stream().filter(trial -> run.header().existingCluster(trial.cell()))
                .map(TrialRecord::cluster).collect(Collectors.toSet())::contains;
    }
}
