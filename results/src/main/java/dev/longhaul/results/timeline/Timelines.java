package dev.longhaul.results.timeline;

import dev.longhaul.results.measure.Lateness;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.lang.ref.SoftReference;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The timelines of a run. Each is built when it is first needed, and keeps no copy of the probes. */
@API(status = API.Status.INTERNAL)
public final class Timelines {
    /** The released entry points take only a run, and a report calls many of them. */
    private static volatile SoftReference<Timelines> latest = new SoftReference<>(null);

    private final Run run;
    private final Map<String, List<TrialRecord>> trials;
    private final Map<String, List<Probe>> probes;
    private final Map<String, List<FaultRecord>> faults;
    private final Map<String, List<ManualStep>> steps;
    private final Map<String, List<RunEvent.Stall>> stalls;
    private final Map<String, List<Probe>> probesOfTrial;
    private final Map<String, List<Operation>> workloadOfTrial;
    private final Lateness ofProbes;
    private final Lateness ofWorkload;
    private final Map<String, Timeline> timelines = new ConcurrentHashMap<>();

    private Timelines(Run run) {
        this.run = run;
        trials = group(run.trials().stream(), RunLine::cluster);
        probes = group(run.probes().stream(), RunLine::cluster);
        faults = group(run.faults().stream(), RunLine::cluster);
        steps = group(run.steps().stream(), RunLine::cluster);
        stalls = group(run.events().stream().filter(RunEvent.Stall.class::isInstance)
                .map(RunEvent.Stall.class::cast), RunLine::cluster);
        probesOfTrial = group(run.probes().stream().filter(Probe::measuresService)
                .sorted(Comparator.comparingLong(Probe::t)), RunLine::trial);
        workloadOfTrial = group(run.operations().stream(), RunLine::trial);
        ofProbes = Lateness.ofProbes(run);
        ofWorkload = Lateness.of(run);
    }

    public static Timelines of(Run run) {
        Timelines known = latest.get();
        if (known == null || known.run != run) {
            known = new Timelines(run);
            latest = new SoftReference<>(known);
        }
        return known;
    }

    private static <T> Map<String, List<T>> group(Stream<T> lines, Function<T, String> key) {
        return lines.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns the timeline of each cluster of a configuration. */
    public List<Timeline> of(Cell cell) {
        return trials.values().stream().map(own -> own.get(0)).filter(first -> first.cell().equals(cell))
                .map(this::timeline).toList();
    }

    /** Returns one trial's view of its cluster's timeline. */
    public Downtime of(TrialRecord trial) {
        Timeline timeline = timeline(trial);
        List<Probe> own = probesOfTrial.getOrDefault(trial.trial(), List.of());
        boolean probed = timeline.interval() > 0 && own.stream().anyMatch(one -> one.t() >= trial.phases().from());
        List<Operation> requests = probed
                ? new AsRequests(own)
                : workload(trial).stream().sorted(Comparator.comparingLong(Operation::t)).toList();
        return new Downtime(trial, timeline, requests, probed ? Optional.empty() : Optional.of(ofWorkload),
                !run.header().leaderless(trial.cell()));
    }

    public List<Operation> workload(TrialRecord trial) {
        return workloadOfTrial.getOrDefault(trial.trial(), List.of());
    }

    private Timeline timeline(TrialRecord trial) {
        return timelines.computeIfAbsent(trial.cluster(), cluster -> {
            RunHeader.WorldRecord topology = run.header().worlds().stream()
                    .filter(world -> world.name().equals(trial.cell().world())).findFirst().orElseThrow();
            List<TrialRecord> ran = trials.getOrDefault(cluster, List.of(trial));
            List<Probe> own = recorded(probes.getOrDefault(cluster, List.of()), ran);
            return new Timeline(own,
                    new Causes(topology.nodes(), ran, faults.getOrDefault(cluster, List.of()),
                            steps.getOrDefault(cluster, List.of()), stalls.getOrDefault(cluster, List.of()), own),
                    ofProbes, 2 * topology.links().stream().mapToLong(RunHeader.LinkRecord::delay).max().orElse(0));
        });
    }

    /** An aborted trial has no record of its faults, so its outages would seem to have no cause. */
    private static List<Probe> recorded(List<Probe> probes, List<TrialRecord> trials) {
        Set<String> names = trials.stream().map(TrialRecord::trial).collect(Collectors.toSet());
        // The brief outages of a tolerance search are its own result, and would merge into one partial outage here.
        Set<String> searches = trials.stream().filter(trial -> trial.kind() == TrialKind.TOLERANCE)
                .map(TrialRecord::trial).collect(Collectors.toSet());
        long end = trials.stream().mapToLong(trial -> trial.phases().end()).max().orElseThrow();
        long aborted = probes.stream().filter(probe -> !probe.trial().isEmpty() && !names.contains(probe.trial())
                && probe.t() >= end).mapToLong(Probe::t).min().orElse(Long.MAX_VALUE);
        return probes.stream().filter(probe -> probe.t() < aborted && !searches.contains(probe.trial())
                && (probe.trial().isEmpty() || names.contains(probe.trial()))).toList();
    }

    /** A view, because a copy of a large run's probes would double its heap. */
    private static final class AsRequests extends AbstractList<Operation> implements RandomAccess {
        private final List<Probe> probes;

        AsRequests(List<Probe> probes) {
            this.probes = probes;
        }

        @Override
        public Operation get(int index) {
            return probes.get(index).request();
        }

        @Override
        public int size() {
            return probes.size();
        }
    }
}
