package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.run.CellClients;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the clients and operators of one configuration saw, apart from downtime. It is a part of the configuration's
 * {@code FigureSet}.
 *
 * @param withdrawn the revocation delays, for each kind of credential and client region
 * @param contradictions the safety violations other than lost writes
 * @param seenToLead whether any node reported that it was leader; if not, nothing is known about leaders
 */
public record ClientResults(Effort effort, Lost lost, List<Withdrawn> withdrawn, long contradictions,
        boolean seenToLead) {
    public ClientResults {
        withdrawn = List.copyOf(withdrawn);
    }

    /** Returns the revocation delays without those of local reads, which a client gets only if it asks for them. */
    public List<Withdrawn> judged() {
        return withdrawn.stream().filter(one -> !one.optional()).toList();
    }

    /** Returns one sample for each situation that was tried, with the longest revocation delay of each trial. */
    public List<Sample> revocations() {
        List<Sample> revocations = new ArrayList<>();
        for (Withdrawn.Meanwhile situation : Withdrawn.Meanwhile.values()) {
            Sample delays = judged().stream().filter(one -> one.meanwhile() == situation).map(Withdrawn::honoured)
                    .reduce(Sample.EMPTY, Sample::plus);
            if (!delays.isEmpty()) {
                revocations.add(delays.longestOfEachTrial());
            }
        }
        return revocations;
    }

    /** Returns the number of revocation trials in the situation that was tried least often. */
    public int withdrawals() {
        return revocations().stream().mapToInt(Sample::n).min().orElse(0);
    }

    /** Measures the configurations of one run. */
    public static final class Measures {
        private final RunFigures figures;
        private final Run run;
        private final long notableDelay;
        private final Timelines timelines;
        private final ProbeWrites probeWrites;
        private final Map<String, TrialResult> trialsByName = new HashMap<>();

        /** @param notableDelay the revocation delay above which discarded trials and stale reads count too, in ns */
        public Measures(RunFigures figures, long notableDelay) {
            this.figures = figures;
            this.notableDelay = notableDelay;
            run = figures.run();
            timelines = Timelines.of(run);
            probeWrites = new ProbeWrites(run.probes(), run.faults());
            figures.trials().forEach(result -> trialsByName.put(result.trial().trial(), result));
        }

        public ClientResults of(CellResult result, WorldRecord topology) {
            Cell cell = result.cell();
            List<TrialResult> trials = figures.trials().stream().filter(one -> one.trial().cell().equals(cell))
                    .toList();
            Optional<Safety> safety = figures.clients(cell).map(CellClients::safety);

            Effort effort = new Effort(topology.nodes().size(), ManualWork.of(run.steps(), trials),
                    RegionTraffic.of(result, acknowledgedWrites(trials)));
            List<Withdrawn> withdrawn = Withdrawn.of(topology, accesses(cell), trialsByName, run,
                    OwnState.staleReads(figures, cell), notableDelay);
            long contradictions = safety.stream().flatMap(checked -> checked.violations().stream())
                    .filter(violation -> violation.kind() != Violation.Kind.LOST_WRITE).count();
            return new ClientResults(effort, lost(safety, trials), withdrawn, contradictions, seenToLead(trials));
        }

        private Lost lost(Optional<Safety> safety, List<TrialResult> trials) {
            Optional<CheckResult> check = safety.stream().flatMap(checked -> checked.checks().stream())
                    .filter(one -> one.name().equals(Safety.NOTHING_LOST)).findFirst();
            if (check.isEmpty()) {
                return Lost.UNKNOWN;
            }
            Map<String, ProbeWrites.Tally> tested = new HashMap<>();
            for (TrialResult result : trials) {
                if (wouldShowLostWrite(result)) {
                    tested.put(result.trial().trial(), probeWrites.of(result.trial()));
                }
            }
            return Lost.of(check.get(), trialsByName, tested);
        }

        private boolean wouldShowLostWrite(TrialResult result) {
            TrialRecord trial = result.trial();
            if (!trial.valid() || !Downtime.measures(trial.kind())) {
                return false;
            }
            boolean probesWrote = probeWrites.of(trial).written() > 0;
            if (result.fault().isEmpty()) {
                return probesWrote && trial.ranProcedure();
            }
            return probesWrote || workloadReadsBack(trial, result.fault().get().inEffect());
        }

        private boolean workloadReadsBack(TrialRecord trial, long fault) {
            List<Operation> served = servedRequests(trial);
            boolean wrote = served.stream().anyMatch(Operation::writes);
            return wrote && served.stream().anyMatch(request -> request.op().equals("get") && request.end() > fault);
        }

        /** Counts those of the valid write latency trials. */
        private long acknowledgedWrites(List<TrialResult> trials) {
            long writes = 0;
            for (TrialResult result : trials) {
                TrialRecord trial = result.trial();
                if (trial.valid() && trial.kind() == TrialKind.WRITES) {
                    writes += servedRequests(trial).stream().filter(Operation::writes)
                            .filter(write -> write.t() >= trial.phases().from() && write.t() < trial.phases().to())
                            .count();
                }
            }
            return writes;
        }

        private List<Operation> servedRequests(TrialRecord trial) {
            return timelines.workload(trial).stream().filter(one -> one.outcome() == Operation.Outcome.OK).toList();
        }

        private List<Access> accesses(Cell cell) {
            return run.accesses().stream().filter(access -> trialsByName.containsKey(access.trial()))
                    .filter(access -> trialsByName.get(access.trial()).trial().cell().equals(cell)).toList();
        }

        private boolean seenToLead(List<TrialResult> trials) {
            Set<String> clusters = trials.stream().map(one -> one.trial().cluster()).collect(Collectors.toSet());
            return run.events().stream().anyMatch(event -> event instanceof RunEvent.RoleChanged change
                    && change.role() == Role.Leader && clusters.contains(event.cluster()));
        }
    }
}
