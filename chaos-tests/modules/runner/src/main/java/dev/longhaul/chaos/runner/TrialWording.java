package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.runner.console.Console;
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
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The console's words for a trial that has just ended, from the lines that {@link ClusterRecorder} has kept.
 *
 * @param own the workload's latest writes in the trial
 * @param serviceFault what the trial hit, if it was one of several targets
 */
record TrialWording(RunHeader header, boolean leaderless, List<Operation> own, List<Probe> probes,
        List<Access> accesses, Optional<FaultRow> serviceFault, Optional<Measurement.Burst> burst) {
    private static final int WORTH_TELLING = 100;

    /**
     * Returns what the clients saw of a fault.
     *
     * @param losses what the read-back found
     */
    Optional<String> seenByClients(TrialRecord trial, Analysis analysis, String losses) {
        if (trial.cause().starved() && trial.kind().awaitsWrites()) {
            return Timelines.of(analysis.run()).of(trial).longest().filter(Wait::over)
                    .map(wait -> Words.kind(trial.kind(), header, trial.cell()) + ": clients waited at most "
                            + Console.time(wait.upper()) + " (discarded: the host was busy, so it may be too long)");
        }
        Optional<FaultRow> failover = Targets.worst(analysis.figures().failovers(trial.cell()).trials());
        return serviceFault.map(ServiceText::worstCase)
                .or(() -> failover.map(leaderless ? ServiceText::worstCase : ServiceText::ofLeader))
                .map(downtime -> downtime + losses);
    }

    /** Returns the result in half a line. */
    String of(TrialResult result, int faults) {
        TrialRecord trial = result.trial();
        if (!trial.valid()) {
            return NotCounted.told(trial);
        }
        List<String> parts = new ArrayList<>();
        if (trial.phases().from() > 0) {
            parts.add(switch (trial.kind()) {
                case WRITES -> writes(trial);
                case QUIET -> quiet(result);
                case WITHDRAWAL -> withdrawn(result);
                case RECOVERY -> trial.recovery().map(TrialWording::recovery).orElse("no recovery measured");
                case CATCH_UP, REPLACE, RESTORE -> trial.transfer().map(TrialWording::transfer).orElse("no result");
                case BRIDGE -> result.elections().size() + " elections";
                case ROLE_FAULT -> serviceFault.map(ServiceText::worstCase).orElse("no client writes");
                case TOLERANCE -> TrialWords.count(faults, "disturbance");
                case BURST -> burst.map(TrialWording::burst).orElse("no result");
                case SCHEDULE -> faults + " faults, " + result.elections().size() + " elections";
                default -> trial.kind().takesTheLeader() || trial.kind() == TrialKind.COLD_START
                        ? failover(result)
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

    private String failover(TrialResult result) {
        // The outage of a Compose project may begin after the first write, so its line gives the longest wait.
        if (serviceFault.isPresent() && (probes.isEmpty() ? own : probes).size() < ClusterRecorder.MOST_WRITES) {
            return ServiceText.worstCase(serviceFault.get());
        }
        return leaderless
                ? served(result)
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
                .max(Comparator.comparingLong(TrialWording::honoured))
                .map(TrialWording::acceptance).orElse("no node responded");
    }

    private static String acceptance(Withdrawn longest) {
        if (honoured(longest) == 0 && longest.honoured().censoredCount() == 0) {
            return "no revoked credential was accepted";
        }
        return staleAccess(longest.thing()) + " for "
                + (longest.honoured().censoredCount() > 0 ? "over " : "") + Console.time(honoured(longest))
                + " in " + longest.client() + switch (longest.meanwhile()) {
                    case NOTHING -> "";
                    case CUT_OFF -> ", which is partitioned";
                    case REGION_LOST -> ", after the loss of the leader's region";
                };
    }

    private static long honoured(Withdrawn withdrawn) {
        return withdrawn.honoured().observed().max().orElse(0L) + withdrawn.honoured().censored().max().orElse(0L);
    }

    /** Reports the longest time to first write of any client region. A leaderless system has no time to leader. */
    private String served(TrialResult result) {
        if (own.size() == ClusterRecorder.MOST_WRITES) {
            return "more than " + ClusterRecorder.MOST_WRITES + " writes; see the report for the result";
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

    private String writes(TrialRecord trial) {
        long[] latencies = own.stream().filter(write -> write.outcome() == Operation.Outcome.OK)
                .filter(write -> write.t() >= trial.phases().from() && write.t() < trial.phases().to())
                .mapToLong(write -> write.end() - write.t()).sorted().toArray();
        return latencies.length == 0
                ? "no write acknowledged"
                : (own.size() < ClusterRecorder.MOST_WRITES ? "" : "the last ") + latencies.length + " writes"
                        + (trial.leader() == RunEvent.NO_LEADER ? "" : " with leader n" + trial.leader()) + ", median "
                        + Console.time(latencies[latencies.length / 2]);
    }
}
