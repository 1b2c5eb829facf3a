package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.LiveFindings;
import dev.longhaul.chaos.runner.console.MissedRto;
import dev.longhaul.chaos.runner.console.NotCounted;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.results.figure.Withdrawn;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.verdict.Goals;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What one cluster has reported so far: everything goes on to the run directory. Of it is kept what a trial's line is told from, by the code that
 * will measure the trial for the report: the events since the trial before, what was last known of each node then, and the latest writes. That is as
 * much for a trial of days as for one of seconds.
 */
final class ClusterRecorder implements RunSink {
    /** More writes than a window of them has. */
    static final int MOST_WRITES = 10_000;
    private static final int WORTH_TELLING = 100;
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
    private final LiveFindings findings = new LiveFindings();
    private long lastUp;
    private Optional<TrialResult> latest = Optional.empty();
    private Optional<FaultRow> serviceFault = Optional.empty();
    private volatile Consumer<RunLine> observer = line -> {};
    private Optional<Measurement.Burst> burst = Optional.empty();
    private String brief = "";
    private boolean metDespiteHost;
    private volatile boolean confirmed;
    private volatile String cluster = "";

    ClusterRecorder(RunWriter writer, RunHeader header) {
        this.writer = writer;
        this.header = header;
    }

    @Override
    public void accept(RunLine line) {
        writer.accept(line);
        cluster = line.cluster();
        observer.accept(line);
        if (line instanceof Probe probe) {
            probeDelays.add(probe);
            findings.accept(probe);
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
        observer.accept(fault);
    }

    void watch(MissedRto rto) {
        observer = rto::accept;
    }

    void stopWatching() {
        observer = line -> {};
    }

    /** The descriptor reads this cluster correctly, so its lines count even if it fails later. */
    void confirm() {
        confirmed = true;
    }

    /** Marks the events of an unconfirmed cluster as no evidence. They stay in the raw files. */
    void failed(long now, String why) {
        if (!confirmed && !cluster.isEmpty() && writer.failure().isEmpty()) {
            writer.accept(new RunEvent.Note(now, cluster, "", RunEvent.NO_NODE, RunEvent.Note.Kind.UNCONFIRMED, why));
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

    List<LiveFindings.Finding> takeFindings() {
        return findings.take();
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
        // Measuring the requests takes time, and the line of a built-in node with a leader needs none.
        boolean byClients = isLeaderless(trial) || !trial.cell().yardstick();
        Run measured = byClients && trial.kind().takesTheLeader() || trial.kind() == TrialKind.ROLE_FAULT
                ? run.withOperations(own).withProbes(probes)
                : run;
        Optional<Analysis> analysis = crowded
                ? Optional.empty()
                : Optional.of(Analysis.of(measured, Safety.quick(run)));
        latest = analysis.flatMap(one -> one.trials().stream().findFirst());
        serviceFault = analysis.flatMap(one -> one.cell(trial.cell()))
                .map(cell -> cell.targets())
                .flatMap(hit -> hit.byRole().worst().or(() -> Targets.worst(hit.covered().linkCuts())));
        findings.accept(trial, serviceFault);
        String told = crowded
                ? "more than " + MOST_EVENTS + " events; see the report for the result"
                : latest.map(result -> told(result, own, faults.size())).orElse("nothing measured");
        brief = analysis.filter(any -> probes.size() < MOST_WRITES).flatMap(one -> seenByClients(trial, one))
                .orElse(Words.kind(trial.kind(), header, trial.cell()) + ": " + told);
        metDespiteHost = trial.cause().starved() && probes.size() < MOST_WRITES && analysis.filter(one -> Timelines
                .of(one.run()).of(trial).meetsDespiteHost(Goals.of(header.objectives()).service())).isPresent();
        writes.clear();
        accesses.clear();
        probes.clear();
        crowded = false;
        events = latest(events, trial.phases().end());
        return told;
    }

    private Optional<String> seenByClients(TrialRecord trial, Analysis analysis) {
        if (trial.cause().starved() && trial.kind().awaitsWrites()) {
            return Timelines.of(analysis.run()).of(trial).longest().filter(Wait::over)
                    .map(wait -> Words.kind(trial.kind(), header, trial.cell()) + ": clients waited at most "
                            + Console.time(wait.upper()) + " (discarded: the host was busy, so it may be too long)");
        }
        Optional<FaultRow> failover = Targets.worst(analysis.figures().failovers(trial.cell()).trials());
        return serviceFault.map(ServiceText::worstCase)
                .or(() -> failover.map(isLeaderless(trial) ? ServiceText::worstCase : ServiceText::ofLeader))
                .map(downtime -> downtime + findings.losses());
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

    private String told(TrialResult result, List<Operation> own, int faults) {
        TrialRecord trial = result.trial();
        if (!trial.valid()) {
            return NotCounted.told(trial);
        }
        List<String> parts = new ArrayList<>();
        if (trial.phases().from() > 0) {
            parts.add(switch (trial.kind()) {
                case WRITES -> writes(trial, own);
                case QUIET -> quiet(result);
                case WITHDRAWAL -> withdrawn(result);
                case RECOVERY -> trial.recovery().map(ClusterRecorder::recovery).orElse("no recovery measured");
                case CATCH_UP, REPLACE, RESTORE -> trial.transfer().map(ClusterRecorder::transfer).orElse("no result");
                case BRIDGE -> result.elections().size() + " elections";
                case ROLE_FAULT -> serviceFault.map(ServiceText::worstCase).orElse("no client writes");
                case TOLERANCE -> TrialWords.count(faults, "disturbance");
                case BURST -> burst.map(ClusterRecorder::burst).orElse("no result");
                case SCHEDULE -> faults + " faults, " + result.elections().size() + " elections";
                default -> trial.kind().takesTheLeader() || trial.kind() == TrialKind.COLD_START
                        ? failover(result, own)
                        : "took " + Console.time(trial.phases().to() - trial.phases().from()) + ", "
                                + TrialWords.count(result.elections().size(), "election");
            });
        }
        result.dualLeaders().stream().mapToLong(DualLeader::length).max()
                .ifPresent(longest -> parts.add("two nodes had the role of leader for " + Console.time(longest)));
        if (!trial.reason().isEmpty()) {
            parts.add(trial.reason());
        }
        return String.join(", ", parts);
    }

    private String failover(TrialResult result, List<Operation> own) {
        // The outage of a Compose project may begin after the first write, so its line gives the longest wait.
        if (serviceFault.isPresent() && (probes.isEmpty() ? own : probes).size() < MOST_WRITES) {
            return ServiceText.worstCase(serviceFault.get());
        }
        return isLeaderless(result.trial())
                ? served(result, own)
                : result.takeover().map(any -> takeover(result)).orElse("no failover") + error(result);
    }

    private static String burst(Measurement.Burst burst) {
        return burst.clients() + " clients got " + TrialWords.count((int) burst.served(), "read")
                + (burst.recovery().open()
                        ? ""
                        : ", then all were served within " + Console.time(burst.recovery().nanos()));
    }

    private static String transfer(TransferRecord transfer) {
        return transfer.finished() == 0
                ? "unfinished"
                : "took " + Console.time(transfer.finished() - transfer.from()) + ", " + transfer.keys().found()
                        + " of " + transfer.keys().checked() + " checked keys intact";
    }

    private static String recovery(RecoveryRecord recovery) {
        return Console.time(recovery.length()) + " partition: region served after "
                + sinceHeal(recovery, recovery.served()) + ", redundancy restored after "
                + sinceHeal(recovery, recovery.redundant());
    }

    private static String sinceHeal(RecoveryRecord recovery, long instant) {
        return instant == 0
                ? "more than " + Console.time(recovery.until() - recovery.from())
                : Console.time(instant - recovery.from());
    }

    private static String staleAccess(String thing) {
        return switch (thing) {
            case "token" -> "a revoked token was accepted";
            case "local" -> "local reads returned the old secret";
            default -> "reads returned the old secret";
        };
    }

    /** What was honoured for longest. */
    private String withdrawn(TrialResult result) {
        WorldRecord world = header.worlds().stream()
                .filter(one -> one.name().equals(result.trial().cell().world())).findFirst().orElseThrow();
        return Withdrawn.of(world, accesses, Map.of(result.trial().trial(), result)).stream()
                .max(Comparator.comparingLong(ClusterRecorder::honoured))
                .map(longest -> staleAccess(longest.thing()) + " for "
                        + (longest.honoured().censoredCount() > 0 ? "over " : "") + Console.time(honoured(longest))
                        + " in " + longest.client() + switch (longest.meanwhile()) {
                            case NOTHING -> "";
                            case CUT_OFF -> ", which is partitioned";
                            case REGION_LOST -> ", after the loss of the leader's region";
                        })
                .orElse("no node responded");
    }

    private static long honoured(Withdrawn withdrawn) {
        return withdrawn.honoured().observed().max().orElse(0L) + withdrawn.honoured().censored().max().orElse(0L);
    }

    boolean isLeaderless(TrialRecord trial) {
        return header.system(trial.cell()).filter(SystemRecord::leaderless).isPresent();
    }

    /** Reports the longest time to first write of any client region. A leaderless system has no time to leader. */
    private static String served(TrialResult result, List<Operation> own) {
        if (own.size() == MOST_WRITES) {
            return "more than " + MOST_WRITES + " writes; see the report for the result";
        }
        boolean isolated = !result.cutOffClients().isEmpty();
        return Stream.of(result.firstWrite(), result.lateClients()).flatMap(clients -> clients.entrySet().stream())
                .max(Comparator.comparingLong(client -> client.getValue().longest()))
                .map(last -> (last.getValue().censoredCount() > 0
                        ? "no write from " + last.getKey() + " succeeded in "
                        : "writes resumed in all " + (isolated ? "other " : "") + "regions after ")
                        + Console.time(last.getValue().longest()))
                .orElse(isolated ? "all clients were isolated with the failed node" : "no client writes");
    }

    private static String takeover(TrialResult result) {
        Takeover takeover = result.takeover().orElseThrow();
        if (takeover.censored()) {
            return "no leader within " + Console.time(takeover.total());
        }
        if (takeover.total() <= 0) {
            return result.trial().kind() == TrialKind.COLD_START
                    ? "leader elected before the last node started"
                    : "leader n" + takeover.leader()
                            + (takeover.handedOver() ? " after a handover" : " before the fault was confirmed");
        }
        String whole = "leader n" + takeover.leader() + " after " + Console.time(takeover.total());
        return takeover.candidacy() == 0
                ? whole
                : whole + " (detect " + Console.time(takeover.detection()) + ", elect "
                        + Console.time(takeover.election())
                        + ", recognize " + Console.time(takeover.recognition()) + ")";
    }

    /** " ± 104 ms" where that is more than 1 % of the time; and why, where it is too much. */
    private static String error(TrialResult result) {
        long error = result.takeover().isEmpty() || result.handedOver() ? 0 : result.error().ofElection();
        if (!result.exact()) {
            return ", " + NotCounted.inexact(result.trial());
        }
        return WORTH_TELLING * error > result.takeover().map(Takeover::total).orElse(0L)
                ? " ± " + Console.time(error)
                : "";
    }

    private static String quiet(TrialResult result) {
        TrialRecord.Phases phases = result.trial().phases();
        Span window = new Span(phases.from(), phases.to());
        long leaderless = result.leaderless().stream().mapToLong(window::overlap).sum();
        long elections = result.elections().stream().filter(election -> window.contains(election.from())).count();
        return elections + " elections in " + Console.time(window.length()) + ", "
                + Math.round(100.0 * leaderless / Math.max(1, window.length())) + "% of the time without a leader";
    }

    private static String writes(TrialRecord trial, List<Operation> own) {
        long[] latencies = own.stream().filter(write -> write.outcome() == Operation.Outcome.OK)
                .filter(write -> write.t() >= trial.phases().from() && write.t() < trial.phases().to())
                .mapToLong(write -> write.end() - write.t()).sorted().toArray();
        return latencies.length == 0
                ? "no write acknowledged"
                : (own.size() < MOST_WRITES ? "" : "the last ") + latencies.length + " writes"
                        + (trial.leader() == RunEvent.NO_LEADER ? "" : " with leader n" + trial.leader()) + ", median "
                        + Console.time(latencies[latencies.length / 2]);
    }
}
