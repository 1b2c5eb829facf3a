package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.Safety;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the results that rule a system out while its cluster still runs, so that the user can stop there. */
public final class LiveFindings {
    /** The keys whose latest read-back showed damage, and that have not been reported. */
    private final Set<String> damaged = new HashSet<>();
    /** A cluster's last read-back finds these keys again, which says nothing about its latest trial. */
    private final Set<String> reported = new HashSet<>();
    private final List<Finding> pending = new ArrayList<>();
    /** What the ruling on a loss needs. It stays empty with an RPO of 0, which allows none. */
    private final List<Probe> probes = new ArrayList<>();
    private final List<FaultRecord> faults = new ArrayList<>();
    private final List<TrialRecord> trials = new ArrayList<>();
    private final RunHeader header;
    private boolean readBack;
    private String latestFault = "";
    private TrialKind latestKind = TrialKind.QUIET;

    /** @param subject equal for findings that repeat each other */
    public record Finding(String subject, String text) {}

    public LiveFindings(RunHeader header) {
        this.header = header;
    }

    public synchronized void accept(Probe probe) {
        if (Safety.rpo(header) > 0 && ProbeWrites.needs(probe)) {
            probes.add(probe);
        }
        if (probe.kind() == Probe.Kind.READ_BACK && probe.result() != Probe.Result.FAILED) {
            readBack = true;
            if (ProbeWrites.showsDamage(probe)) {
                damaged.add(probe.key());
            } else {
                damaged.remove(probe.key());
            }
        }
    }

    /**
     * Takes a trial that has ended.
     *
     * @param fault what it hit, if it was one of several targets
     */
    public synchronized void accept(TrialRecord trial, List<FaultRecord> injected, Optional<FaultRow> fault) {
        if (Safety.rpo(header) > 0) {
            trials.add(trial);
            faults.addAll(injected);
        }
        latestKind = trial.kind();
        latestFault = " after the " + fault.map(ServiceText::fault).orElse(trial.kind().label()) + " (trial "
                + trial.trial() + ")";
        // A cut link counts only against the RTO.
        Optional<FaultRow> onProcess = fault.filter(row -> !row.target().isLink());
        onProcess.filter(FaultRow::stoppedWrites).ifPresent(stopped -> pending.add(new Finding(stopped.target().name(),
                (stopped.partial().isPresent() ? "a lasting partial outage: " : "a single point of failure: ")
                        + ServiceText.worstCase(stopped) + " (trial " + trial.trial() + ")")));
        if (fault.isEmpty() && trial.valid() && trial.outcome() == TrialRecord.Outcome.CENSORED
                && trial.kind().takesTheLeader() && !trial.cell().yardstick()) {
            pending.add(new Finding("outage " + trial.kind(), "an outage that lasted until the heal, "
                    + Console.time(trial.phases().to() - trial.phases().from()) + latestFault));
        }
    }

    /** Returns ", none lost" or ", 3 lost" for the writes that were read back since {@link #take}, if any were. */
    public synchronized String losses() {
        long lost = damaged.stream().filter(key -> !reported.contains(key)).count();
        boolean allowed = lost > 0 && unsafeKeys().isEmpty();
        return readBack ? ", " + (lost == 0 ? "none" : lost) + " lost" + (allowed ? " within the RPO" : "") : "";
    }

    /** Returns the damaged keys that have not been reported, without those whose loss the RPO allows. */
    private Set<String> unsafeKeys() {
        Set<String> keys = new HashSet<>(damaged);
        keys.removeAll(reported);
        if (!keys.isEmpty() && !probes.isEmpty()) {
            Run run = Run.of(Path.of(""), header).withTrials(trials).withFaults(faults).withProbes(probes);
            Safety.quick(run).allowed().forEach(lost -> keys.remove(lost.evidence().getFirst().key()));
        }
        return keys;
    }

    /** Returns the findings since the last call. */
    public synchronized List<Finding> take() {
        Set<String> unsafe = unsafeKeys();
        reported.addAll(damaged);
        if (!unsafe.isEmpty()) {
            pending.add(new Finding("loss " + latestKind,
                    TrialWords.count(unsafe.size(), "acknowledged write") + " lost or damaged" + latestFault));
        }
        List<Finding> found = List.copyOf(pending);
        pending.clear();
        damaged.clear();
        readBack = false;
        return found;
    }
}
