package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.runner.console.LiveFindings;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.verdict.Goals;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Passes one cluster's lines on to the run directory. It keeps only what the console's line for a trial needs: the
 * events since the previous trial, each node's state before them, and the latest writes. So its memory stays bounded.
 * {@link LiveFindings} has a limit of its own.
 */
final class ClusterRecorder implements RunSink {
    /** More writes than a window of them has. */
    static final int MOST_WRITES = 10_000;
    /** More events than a line can be told from. */
    static final int MOST_EVENTS = 100_000;

    private final RunWriter writer;
    private final RunHeader header;
    private List<RunEvent> events = new ArrayList<>();
    private boolean crowded;
    private final Deque<Operation> writes = new ArrayDeque<>();
    /** Of the trial under way. */
    private final List<Access> accesses = new ArrayList<>();
    private final List<Probe> probes = new ArrayList<>();
    private final ProbeDelays probeDelays = new ProbeDelays();
    private final LiveFindings findings;
    private long lastUp;
    private Optional<TrialResult> latest = Optional.empty();
    private Optional<Measurement.Burst> burst = Optional.empty();
    private String brief = "";
    private boolean metDespiteHost;
    private volatile boolean confirmed;
    private volatile String cluster = "";

    ClusterRecorder(RunWriter writer, RunHeader header) {
        this.writer = writer;
        this.header = header;
        findings = new LiveFindings(header);
    }

    @Override
    public void accept(RunLine line) {
        writer.accept(line);
        cluster = line.cluster();
        findings.accept(line);
        if (line instanceof Probe probe) {
            probeDelays.add(probe);
        }
        synchronized (this) {
            if (line instanceof RunEvent event) {
                keep(event);
            } else if (line instanceof Probe probe && (probe.periodic() || probe.kind().occasional())
                    && probes.size() < MOST_WRITES) {
                probes.add(probe);
            } else if (line instanceof Measurement.Burst measured) {
                burst = Optional.of(measured);
            } else if (line instanceof Access access) {
                accesses.add(access);
            } else if (line instanceof Operation operation && operation.writes()) {
                writes.addLast(operation);
                if (writes.size() > MOST_WRITES) {
                    writes.removeFirst();
                }
            }
        }
    }

    @Override
    public void faultChanged(FaultRecord fault) {
        writer.accept(fault);
    }

    /** The descriptor reads this cluster correctly, so its lines count even if it fails later. */
    void confirm() {
        confirmed = true;
    }

    /** Marks the events of an unconfirmed cluster as no evidence. They stay in the raw files. */
    void failed(long now, Reason why) {
        if (!confirmed && !cluster.isEmpty() && writer.failure().isEmpty()) {
            writer.accept(new RunEvent.Note(now, cluster, "", RunEvent.Note.Kind.UNCONFIRMED, why, List.of()));
        }
    }

    private void keep(RunEvent event) {
        events.add(event);
        if (event instanceof RunEvent.Up) {
            lastUp = Math.max(lastUp, event.t());
        }
        if (events.size() > MOST_EVENTS) {
            crowded = true;
            events = latest(events, Long.MAX_VALUE);
        }
    }

    /** When the latest node to come up answered, ns since the run's origin. */
    synchronized long lastUp() {
        return lastUp;
    }

    /** Returns all that the cluster has found against its configuration. The console prints each finding once. */
    List<LiveFindings.Finding> takeFindings() {
        return findings.found();
    }

    /**
     * Returns whether this cluster has ruled its configuration out. Ask on the cluster's thread, between trials or
     * after the last read-back. The lines of a cluster that is not yet confirmed may still be dropped.
     */
    boolean ruledOut() {
        return confirmed && !findings.found().isEmpty();
    }

    ProbeDelays probeDelays() {
        return probeDelays;
    }

    /** How much is kept: events and writes. */
    synchronized int kept() {
        return events.size() + writes.size();
    }

    /** A trial's result in half a line. */
    synchronized String told(TrialRecord trial, List<FaultRecord> faults) {
        List<Operation> own = writes.stream().filter(write -> write.trial().equals(trial.trial())).toList();
        Run run = Run.of(writer.directory(), header).withTrials(List.of(trial)).withEvents(events).withFaults(faults);
        boolean leaderless = header.system(trial.cell()).filter(SystemRecord::leaderless).isPresent();
        // Measuring the requests takes time, and the line of a built-in node with a leader needs none.
        boolean byClients = leaderless || !trial.cell().yardstick();
        Run measured = byClients && trial.kind().takesTheLeader() || trial.kind() == TrialKind.ROLE_FAULT
                ? run.withOperations(own).withProbes(probes)
                : run;
        Optional<Analysis> analysis = crowded
                ? Optional.empty()
                : Optional.of(Analysis.of(measured, Safety.quick(run)));
        latest = analysis.flatMap(one -> one.trials().stream().findFirst());
        Optional<FaultRow> serviceFault = analysis.flatMap(one -> one.cell(trial.cell()))
                .map(cell -> cell.targets())
                .flatMap(hit -> hit.byRole().worst().or(() -> Targets.worst(hit.covered().linkCuts())));
        faults.forEach(findings::accept);
        findings.accept(trial);
        String losses = findings.losses();
        TrialWording wording = new TrialWording(header, leaderless, own, probes, accesses, serviceFault, burst);
        String told = crowded
                ? "more than " + MOST_EVENTS + " events; see the report for the result"
                : latest.map(result -> wording.of(result, faults.size())).orElse("nothing measured");
        Optional<Analysis> ofAllProbes = probes.size() < MOST_WRITES ? analysis : Optional.empty();
        brief = ofAllProbes.flatMap(one -> wording.seenByClients(trial, one, losses))
                .orElse(Words.kind(trial.kind(), header, trial.cell()) + ": " + told);
        metDespiteHost = trial.cause().starved() && ofAllProbes.filter(one -> Timelines
                .of(one.run()).of(trial).meetsDespiteHost(Goals.of(header.objectives()).service())).isPresent();
        writes.clear();
        accesses.clear();
        probes.clear();
        crowded = false;
        events = latest(events, trial.phases().end());
        return told;
    }

    /** Returns what the clients saw of the trial that was told last. */
    synchronized String brief() {
        return brief;
    }

    /** Returns whether the trial that was told last covers its fault, although it was discarded. */
    synchronized boolean metDespiteHost() {
        return metDespiteHost;
    }

    /** What was measured of the trial that was told last. */
    synchronized Optional<TrialResult> latest() {
        return latest;
    }

    /** Events from a moment on, and of those before the last of each node and kind that has a lasting effect. */
    private static List<RunEvent> latest(List<RunEvent> events, long from) {
        Map<List<Object>, RunEvent> last = new LinkedHashMap<>();
        List<RunEvent> later = new ArrayList<>();
        for (RunEvent event : events) {
            if (event.t() >= from) {
                later.add(event);
            } else if (!(event instanceof RunEvent.Stall)) {
                last.merge(List.of(event.getClass(), event.node()), event, (a, b) -> b.t() >= a.t() ? b : a);
            }
        }
        List<RunEvent> kept = new ArrayList<>(last.values());
        kept.addAll(later);
        return kept;
    }
}
