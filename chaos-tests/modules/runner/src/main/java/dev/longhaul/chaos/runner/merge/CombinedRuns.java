package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.TrialSettings;
import dev.longhaul.results.record.Builds;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.EarlierRun;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code -Dadd} and {@code merge} both take from several runs, which are given oldest first. */
public record CombinedRuns(List<RunHeader> runs) {
    /**
     * The fields in which {@code -Dadd}, which is the latest run, differs from {@code merge}, which is none of them.
     *
     * @param origins of all runs, oldest first
     */
    public record Identity(String id, String startedAt, String command, long seed, Map<String, String> settings,
            Map<String, String> machine, List<EarlierRun> earlierRuns, List<Origin> origins) {}

    /** How the combined run has ended, so far. */
    public record Ending(String status, int exitCode, long wall, double insideTrials) {}

    /** Returns the header of the directory that has the trials of all runs. The latest objectives apply. */
    public RunHeader header(Identity identity, Ending ending) {
        RunHeader main = main();
        boolean sameSystems = identity.origins().stream().map(Origin::systems).distinct().count() <= 1;
        return new RunHeader(RunHeader.FORMAT, identity.id(), identity.startedAt(), identity.command(), identity.seed(),
                main.backend(), main.backendReason(),
                sameSystems ? distinct(RunHeader::backendFacts) : main.backendFacts(), worlds(), systems(), cells(),
                runs.getLast().objectives(), identity.machine(), versions(), ending.status(), ending.exitCode(),
                ending.wall(), ending.insideTrials(), identity.earlierRuns(),
                runs.stream().flatMap(run -> run.harnessFailures().stream()).toList(), main.backendDescription(),
                identity.settings(), RunInputs.of(runs), sameSystems ? List.of() : identity.origins());
    }

    /** Returns the run whose backend describes the whole. An existing cluster only stands beside other systems. */
    public RunHeader main() {
        return runs.stream().filter(run -> !run.backendDescription().existingCluster())
                .reduce((earlier, later) -> later).orElse(runs.get(runs.size() - 1));
    }

    private List<WorldRecord> worlds() {
        Map<String, WorldRecord> first = new LinkedHashMap<>();
        runs.stream().flatMap(run -> run.worlds().stream()).forEach(world -> first.putIfAbsent(world.name(), world));
        return first.values().stream().map(new CombinedExposure(runs)::applyTo).toList();
    }

    public Map<String, String> versions() {
        Map<String, String> versions = distinct(RunHeader::versions);
        versions.computeIfPresent(Builds.KEY, (key, recorded) -> runs.stream().flatMap(run -> Builds.of(run).stream())
                .distinct().collect(Collectors.joining("; ")));
        return versions;
    }

    /** Returns warnings about the differences that the combined header cannot show. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(new CombinedExposure(runs).notes());
        if (runs.stream().flatMap(run -> TopologyMatch.of(runs.get(0), run)).anyMatch(TopologyMatch::differsInSpikes)) {
            notes.add("the runs of older releases had longer and larger latency spikes. To keep their election rates"
                    + " apart, do not combine them with newer runs.");
        }
        RunInputs.doubt(runs).ifPresent(notes::add);
        return notes;
    }

    /** Lists all values of each fact in which the runs differ. */
    public Map<String, String> distinct(Function<RunHeader, Map<String, String>> facts) {
        return runs.stream().flatMap(run -> facts.apply(run).entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue,
                        (known, next) -> ("; " + known + "; ").contains("; " + next + "; ")
                                ? known
                                : known + "; " + next,
                        TreeMap::new));
    }

    /** Each system gets the settings of its trials. */
    private List<SystemRecord> systems() {
        Stream<SystemRecord> all = runs.stream().flatMap(run -> run.systems().stream()
                .map(one -> one.withTrialSettings(one.name(), TrialSettings.of(run, one).values())));
        return List.copyOf(all
                .collect(Collectors.toMap(SystemRecord::name, one -> one, CombinedRuns::both, LinkedHashMap::new))
                .values());
    }

    /** What a study has changed or removed comes last, in every table. */
    private List<PlannedCell> cells() {
        return List.copyOf(runs.stream().flatMap(run -> run.cells().stream())
                .sorted(Comparator.comparing(one -> EarlierVariant.isFormerCandidate(one.cell().system())))
                .collect(Collectors.toMap(PlannedCell::cell, one -> one, CombinedRuns::both, LinkedHashMap::new))
                .values());
    }

    /** Keeps both values where the kernel has changed between the runs. */
    private static SystemRecord both(SystemRecord before, SystemRecord now) {
        Map<String, String> kernel = new TreeMap<>(before.kernel());
        now.kernel().forEach((key, value) -> kernel.merge(key, value,
                (known, added) -> List.of(known.split(", ")).contains(added) ? known : known + ", " + added));
        Map<String, String> settings = new TreeMap<>(now.trialSettings());
        settings.putAll(before.trialSettings());
        Map<String, List<SystemRecord.Setting>> products = new TreeMap<>(before.productSettings());
        products.putAll(now.productSettings());
        return before.withKernel(kernel).withCategory(now.category()).withTrialSettings(before.name(), settings)
                .withProductSettings(products);
    }

    private static PlannedCell both(PlannedCell before, PlannedCell now) {
        Map<TrialKind, Integer> trials = new EnumMap<>(TrialKind.class);
        trials.putAll(before.trials());
        now.trials().forEach((kind, count) -> trials.merge(kind, count, Integer::sum));
        Map<List<Object>, LeftOut> leftOut = new LinkedHashMap<>();
        for (LeftOut left : Stream.concat(before.leftOut().stream(), now.leftOut().stream()).toList()) {
            leftOut.merge(List.of(left.kind(), left.why()), left,
                    (a, b) -> new LeftOut(a.kind(), a.trials() + b.trials(), a.reason(), a.cause()));
        }
        return new PlannedCell(before.cell(), trials, List.copyOf(leftOut.values()),
                before.givenUp().isEmpty() ? now.whyGivenUp() : before.whyGivenUp(),
                before.current() || now.current());
    }
}
