package dev.longhaul.results.safety;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Result;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What became of each acknowledged probe write. Its key is written only once, so the latest read-back decides. A lost
 * write counts for the trial that lost it, which can be later than the one that wrote it.
 */
public final class ProbeWrites {
    private static final long LONGEST_INTERVAL = 2_000_000_000;
    private static final Set<Result> DAMAGED = Set.of(Result.MISSING, Result.CORRUPTED, Result.RETURNED,
            Result.UNREADABLE);

    private final Map<List<String>, Tally> trials = new HashMap<>();
    private final List<Violation> staleReads = new ArrayList<>();
    private final List<Write> writes;
    private final List<FaultRecord> faults;

    /** The probe writes of one trial. */
    public static final class Tally {
        private long written;
        private long unchecked;
        private long firstLost = Long.MAX_VALUE;
        private long lastLost = Long.MIN_VALUE;
        private boolean lagged;
        private boolean capped;
        private boolean lostOldest;

        public long written() {
            return written;
        }

        public long unchecked() {
            return unchecked;
        }

        /** Returns whether probes that can show a loss ran for the whole trial. */
        public boolean complete() {
            return written > 0 && !capped;
        }

        /** Returns whether the trial lost its first write, so that the loss may reach further back than it shows. */
        public boolean lostOldest() {
            return lostOldest;
        }

        /** Returns whether lost probes already show the loss of this write. A counter cannot tell which add it lost. */
        boolean covers(Operation lost) {
            return firstLost <= lastLost && (lost.op().equals("add")
                    || firstLost <= lost.end() + LONGEST_INTERVAL && lastLost >= lost.end() - LONGEST_INTERVAL);
        }

        /** Returns whether reads were seen to lag behind writes. */
        boolean lagged() {
            return lagged;
        }
    }

    /** @param lastFound when the latest read-back that found the write began; 0 if none did */
    record Acknowledged(Operation write, long lastFound) {}

    private static final class Write {
        private final Probe probe;
        private Probe lastFound;
        /** The first read-back that missed the key since it was last found. */
        private Probe missed;
        /** The latest inconclusive read-back since the key was last found. */
        private Probe failed;

        Write(Probe probe) {
            this.probe = probe;
        }
    }

    public ProbeWrites(List<Probe> probes, List<FaultRecord> faults) {
        this.faults = faults;
        Map<List<String>, Write> byKey = new LinkedHashMap<>();
        probes.stream().filter(ProbeWrites::needs).sorted(Comparator.comparingLong(Probe::end))
                .forEach(probe -> accept(probe, byKey));
        Map<String, Probe> lastReadBacks = lastReadBacks(probes);
        writes = byKey.values().stream().filter(write -> !isAfterLastReadBack(write, lastReadBacks)).toList();
        for (Write write : writes) {
            if (write.probe.kind() == Probe.Kind.DELETE) {
                continue;
            }
            Tally own = tally(write.probe.cluster(), write.probe.trial());
            if (write.missed != null) {
                Tally loser = tally(write.probe.cluster(), losingTrial(write));
                loser.lostOldest |= own.written == 0 && !write.probe.trial().isEmpty();
                loser.firstLost = Math.min(loser.firstLost, write.probe.end());
                loser.lastLost = Math.max(loser.lastLost, write.probe.end());
            } else {
                uncheckedIn(write).ifPresent(line -> of(line).unchecked++);
            }
            own.written++;
        }
    }

    /** Returns whether a probe can bear on a loss. */
    public static boolean needs(Probe probe) {
        return probe.writes() || probe.kind() == Probe.Kind.DELETE || probe.kind() == Probe.Kind.READ_BACK
                || probe.kind().staysWithOldLeader();
    }

    /** Returns for each cluster the first read-back of the last trial that had any. */
    private static Map<String, Probe> lastReadBacks(List<Probe> probes) {
        Map<String, Probe> first = new HashMap<>();
        probes.stream().filter(probe -> probe.kind() == Probe.Kind.READ_BACK).sorted(Comparator.comparingLong(Probe::t))
                .forEach(probe -> first.merge(probe.cluster(), probe,
                        (earlier, later) -> earlier.trial().equals(later.trial()) ? earlier : later));
        return first;
    }

    /**
     * The probes go on while a trial reads its writes back, and leave those last writes to the next read-back. If the
     * deadline or Ctrl-C comes first, nobody asked for them, and they say nothing about the trial's fault.
     */
    private static boolean isAfterLastReadBack(Write write, Map<String, Probe> lastReadBacks) {
        Probe readBack = lastReadBacks.get(write.probe.cluster());
        boolean neverRead = write.lastFound == null && write.missed == null && write.failed == null;
        return neverRead && readBack != null && readBack.trial().equals(write.probe.trial())
                && write.probe.end() > readBack.t();
    }

    private void accept(Probe probe, Map<List<String>, Write> byKey) {
        List<String> key = List.of(probe.cluster(), probe.key());
        Write write = byKey.get(key);
        if (probe.kind() == Probe.Kind.OVERWRITE) {
            tally(probe.cluster(), probe.trial()).capped = true;
        } else if (probe.kind() == Probe.Kind.OLD_LEADER_READ) {
            checkFreshness(probe, write);
        } else if (probe.kind() != Probe.Kind.READ_BACK && probe.result() == Result.OK) {
            byKey.put(key, new Write(probe));
        } else if (write != null && DAMAGED.contains(probe.result())) {
            write.missed = write.missed == null ? probe : write.missed;
        } else if (write != null && probe.result() == Result.FAILED) {
            write.failed = probe;
        } else if (write != null) {
            tally(probe.cluster(), write.probe.trial()).lagged |= probe.result() == Result.LAGGED
                    || write.missed != null;
            write.lastFound = probe;
            write.missed = null;
            write.failed = null;
        }
    }

    private void checkFreshness(Probe read, Write write) {
        boolean missed = read.result() == Result.OK && read.reason().equals(Probe.NOT_FOUND);
        if (missed && write != null && write.probe.end() < read.t()) {
            staleReads.add(Violation.of(Violation.Kind.STALE_READ, "a partitioned leader did not find key " + read.key()
                    + " after its write had been acknowledged", write.probe.request(), read.request()));
        }
    }

    /** Returns the linearizable reads at a partitioned leader that missed an acknowledged write. */
    List<Violation> staleReads() {
        return staleReads;
    }

    /** If only the cluster's last read-back shows a loss, the earliest fault that can have caused it gets the blame. */
    private String losingTrial(Write write) {
        if (write.lastFound != null && !write.missed.trial().isEmpty()) {
            return write.missed.trial();
        }
        Probe present = write.lastFound == null ? write.probe : write.lastFound;
        // A write after the heal of its own trial's fault can be lost by the next fault, or by that heal.
        List<FaultRecord> before = faults.stream()
                .filter(fault -> fault.cluster().equals(present.cluster()) && fault.inEffect() < write.missed.t())
                .sorted(Comparator.comparingLong(FaultRecord::inEffect)).toList();
        return before.stream().filter(fault -> fault.inEffect() > present.end()
                || write.lastFound == null && fault.trial().equals(write.missed.trial())).findFirst()
                .or(() -> before.stream().reduce((earlier, later) -> later)).map(FaultRecord::trial)
                .orElse(write.probe.trial());
    }

    /** Returns a line of the trial whose effect on a write is unknown: its own, or that of a later fault. */
    private Optional<RunLine> uncheckedIn(Write write) {
        if (write.lastFound == null) {
            return Optional.of(write.probe);
        }
        return Optional.ofNullable(write.failed)
                .map(failed -> faults.stream()
                        .filter(fault -> fault.cluster().equals(failed.cluster()) && fault.inEffect() < failed.t())
                        .max(Comparator.comparingLong(FaultRecord::inEffect)).map(RunLine.class::cast)
                        .orElse(write.probe));
    }

    private Tally tally(String cluster, String trial) {
        return trials.computeIfAbsent(List.of(cluster, trial), name -> new Tally());
    }

    /** Returns the tally of the trial that a line belongs to. */
    public Tally of(RunLine line) {
        return tally(line.cluster(), line.trial());
    }

    /** Returns the writes of a cluster. Deletes are left out, because a lost key looks like a deleted one. */
    List<Acknowledged> acknowledged(String cluster) {
        return writes.stream()
                .filter(write -> write.probe.cluster().equals(cluster) && write.probe.kind() != Probe.Kind.DELETE)
                .map(write -> new Acknowledged(write.probe.request(),
                        write.lastFound == null ? 0 : write.lastFound.t()))
                .toList();
    }

    /** Returns whether a read-back found an acknowledged write lost, corrupted or unreadable, or a delete undone. */
    public static boolean showsDamage(Probe readBack) {
        return DAMAGED.contains(readBack.result());
    }

    /** Returns whether a violation is the loss or the corruption of a probe write, or the return of a deleted key. */
    public static boolean isLost(Violation violation) {
        return (violation.losesWrite() || violation.kind() == Violation.Kind.DELETE_UNDONE)
                && !violation.evidence().isEmpty()
                && violation.evidence().get(0).process() == Probe.PROCESS;
    }

    /** Examines only the deletes that were undone. */
    CheckResult returnedDeletes() {
        CheckTally check = new CheckTally(Safety.DELETES_KEPT);
        writes.stream().filter(write -> write.probe.kind() == Probe.Kind.DELETE && write.missed != null)
                .forEach(write -> check.examinedViolation(new Violation(write.probe.t(), write.probe.end(),
                        write.probe.cluster(), losingTrial(write), Violation.Kind.DELETE_UNDONE,
                        "the delete of key " + write.probe.key()
                                + " was acknowledged, but later reads found the key again",
                        List.of(write.probe.request(), write.missed.request()))));
        return check.result();
    }

    void addTo(CheckTally check) {
        for (Write write : writes) {
            Probe probe = write.probe;
            if (write.missed == null) {
                Optional<RunLine> unchecked = uncheckedIn(write);
                check.examined(unchecked.orElse(probe), 1, unchecked.isPresent() ? 1 : 0);
            } else if (write.missed.result() == Result.UNREADABLE) {
                check.examinedViolation(new Violation(probe.t(), probe.end(), probe.cluster(), losingTrial(write),
                        Violation.Kind.UNREADABLE_VALUE, "key " + probe.key() + " was acknowledged, but its reads kept "
                                + "failing (" + write.missed.reason() + ") while newer keys were readable",
                        List.of(probe.request(), write.missed.request())));
            } else if (probe.kind() != Probe.Kind.DELETE) {
                boolean corrupted = write.missed.result() == Result.CORRUPTED;
                check.examinedViolation(new Violation(probe.t(), probe.end(), probe.cluster(), losingTrial(write),
                        corrupted ? Violation.Kind.CORRUPTED_VALUE : Violation.Kind.LOST_WRITE, corrupted
                                ? "key " + probe.key() + " was written with the value “" + probe.key()
                                        + "”, but reads kept returning “" + write.missed.value() + "”"
                                : "the only write of key " + probe.key()
                                        + " was acknowledged, but later reads did not find its value",
                        List.of(probe.request(), write.missed.request())));
            }
        }
    }
}
