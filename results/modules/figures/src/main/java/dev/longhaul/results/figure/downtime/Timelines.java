package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.lang.ref.SoftReference;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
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

/** The timelines of a run. Each is built when it is first needed, and keeps no copy of the probes. */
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
    private final Map<String, List<Measurement.Outage>> applicationOutages;
    private final Lateness ofProbes;
    private final Lateness ofWorkload;
    private final Map<String, Timeline> timelines = new ConcurrentHashMap<>();
    private final Map<String, List<SearchOutage>> searches = new ConcurrentHashMap<>();

    private Timelines(Run run) {
        this.run = run;
        trials = group(run.trials().stream(), RunLine::cluster);
        probes = group(beforeOwnOverloads(run), RunLine::cluster);
        faults = group(run.faults().stream(), RunLine::cluster);
        steps = group(run.steps().stream(), RunLine::cluster);
        stalls = group(run.events().stream().filter(RunEvent.Stall.class::isInstance)
                .map(RunEvent.Stall.class::cast), RunLine::cluster);
        probesOfTrial = group(run.probes().stream().filter(Probe::measuresService)
                .sorted(Comparator.comparingLong(Probe::t)), RunLine::trial);
        workloadOfTrial = group(run.operations().stream(), RunLine::trial);
        applicationOutages = group(run.measurements().stream().filter(Measurement.Outage.class::isInstance)
                .map(Measurement.Outage.class::cast), RunLine::trial);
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

    /** What follows an overload by Longhaul's own requests says nothing about a product. Its cluster is closed. */
    private static Stream<Probe> beforeOwnOverloads(Run run) {
        Map<String, Long> overloads = run.trials().stream().filter(trial -> trial.cause() == TrialCause.OWN_LOAD)
                .collect(Collectors.toMap(TrialRecord::cluster, trial -> trial.phases().from(), Math::min));
        return run.probes().stream().filter(one -> one.end() < overloads.getOrDefault(one.cluster(), Long.MAX_VALUE));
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

    /** Returns the longest wait of a trial's workload or application, also outside its measured window. */
    public Optional<IncidentalOutage> incidental(TrialRecord trial) {
        Stream<Wait> ofApplication = applicationOutages.getOrDefault(trial.trial(), List.of()).stream()
                .collect(Collectors.toMap(RunLine::t, one -> one, (one, two) -> one.end() > two.end() ? one : two))
                .values().stream().map(one -> bounded(trial, one.t(), one.end()).censoredIf(one.unserved().open()));
        Stream<Wait> ofClients = Requests.byClient(workload(trial).stream()).values().stream()
                .flatMap(own -> Stream.of(Requests.select(own, true), Requests.select(own, false)))
                .filter(own -> !own.isEmpty()).flatMap(own -> longestWait(trial, own).stream());
        return Stream.concat(ofApplication, ofClients).reduce(Wait::orLonger)
                .map(wait -> new IncidentalOutage(trial, wait));
    }

    /** Longhaul may just have moved the leader, so a wait for the first success of a warm-up proves nothing. */
    private Optional<Wait> longestWait(TrialRecord trial, List<Operation> own) {
        Operation last = own.get(own.size() - 1);
        long measured = trial.phases().from() > 0 ? trial.phases().from() : last.t();
        long warm = own.stream().filter(one -> !one.failed()).mapToLong(Operation::end).reduce(measured, Math::min);
        return Requests.longestWait(own, Causes.between(own.get(0).t(), last.failed() ? last.t() : last.end()),
                (from, to) -> Math.min(to - from, Math.max(0, warm - from) + Requests.unasked(own, new Span(from, to))
                        + Math.max(ofWorkload.of(last.cluster(), last.client(), from, to), overload(trial, from, to))));
    }

    /** Returns a period of a trial as a wait, whose lower bound leaves out what the host's overload may explain. */
    public Wait bounded(TrialRecord trial, long from, long to) {
        return new Wait(to - from - overload(trial, from, to), to - from, true);
    }

    private long overload(TrialRecord trial, long from, long to) {
        return timeline(trial).causes.overload(new Cause(Cause.Type.UNKNOWN, trial.trial(), from), from, to);
    }

    /**
     * Returns the outages of a tolerance search. Each disturbance gets a timeline of its own, because their brief
     * outages would merge into one partial outage.
     */
    public List<SearchOutage> search(TrialRecord trial) {
        return searches.computeIfAbsent(trial.trial(), name -> {
            List<FaultRecord> injected = faults(trial);
            List<Probe> all = probes.getOrDefault(trial.cluster(), List.of()).stream()
                    .filter(probe -> probe.trial().equals(name)).toList();
            List<SearchOutage> found = new ArrayList<>();
            for (int at = 0; at < injected.size(); at++) {
                FaultRecord fault = injected.get(at);
                long next = at + 1 < injected.size() ? injected.get(at + 1).t() : Long.MAX_VALUE;
                timeline(trial, List.of(fault), all.stream().filter(probe -> probe.end() < injected.get(0).t()
                        || probe.end() >= fault.t() && probe.end() < next).toList()).outages().stream()
                        .filter(outage -> !outage.is(Cause.Type.ISOLATION) && outage.span().to() > fault.t())
                        .map(outage -> new SearchOutage(trial, fault, outage))
                        .max(Comparator.comparingLong(one -> one.excess().most())).ifPresent(found::add);
            }
            return found;
        });
    }

    private List<FaultRecord> faults(TrialRecord trial) {
        return faults.getOrDefault(trial.cluster(), List.of()).stream()
                .filter(fault -> fault.trial().equals(trial.trial())).sorted(Comparator.comparingLong(FaultRecord::t))
                .toList();
    }

    /** Has all probes of the cluster, except those that belong to the disturbances of a {@link #search}. */
    public Timeline timeline(TrialRecord trial) {
        return timelines.computeIfAbsent(trial.cluster(), cluster -> {
            Map<String, Long> until = new HashMap<>(Map.of("", Long.MAX_VALUE));
            trials.getOrDefault(cluster, List.of(trial)).forEach(one -> until.put(one.trial(),
                    one.kind() == TrialKind.TOLERANCE
                            ? faults(one).stream().mapToLong(FaultRecord::t).min().orElse(Long.MAX_VALUE)
                            : Long.MAX_VALUE));
            return timeline(trial, faults.getOrDefault(cluster, List.of()), probes.getOrDefault(cluster, List.of())
                    .stream().filter(probe -> probe.end() < until.getOrDefault(probe.trial(), 0L)).toList());
        });
    }

    private Timeline timeline(TrialRecord trial, List<FaultRecord> injected, List<Probe> seen) {
        String cluster = trial.cluster();
        RunHeader.WorldRecord topology = run.header().worlds().stream()
                .filter(world -> world.name().equals(trial.cell().world())).findFirst().orElseThrow();
        return new Timeline(withoutLostSecrets(seen, probes.getOrDefault(cluster, List.of())),
                new Causes(topology.nodes(), trials.getOrDefault(cluster, List.of(trial)), injected,
                        steps.getOrDefault(cluster, List.of()), stalls.getOrDefault(cluster, List.of()), seen),
                ofProbes, 2 * topology.links().stream().mapToLong(RunHeader.LinkRecord::delay).max().orElse(0));
    }

    /** The loss of an old secret counts as a lost write. Its reads would otherwise look like an endless outage. */
    private static List<Probe> withoutLostSecrets(List<Probe> seen, List<Probe> ofCluster) {
        Set<String> lost = new HashSet<>();
        for (Probe probe : ofCluster) {
            if (probe.result() == Probe.Result.MISSING || probe.result() == Probe.Result.CORRUPTED) {
                lost.add(probe.key());
            } else if (probe.kind() == Probe.Kind.READ_BACK && probe.result() != Probe.Result.FAILED) {
                lost.remove(probe.key());
            }
        }
        return lost.isEmpty()
                ? seen
                : seen.stream().map(probe -> lost.contains(probe.key())
                        && List.of(Probe.NOT_FOUND, Probe.WRONG_VALUE).contains(probe.reason())
                                ? probe.ended(Probe.Result.OK, probe.end(), probe.node(), "")
                                : probe)
                        .toList();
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
