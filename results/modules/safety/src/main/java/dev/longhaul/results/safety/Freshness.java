package dev.longhaul.results.safety;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.answer.Violation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether reads know what was acknowledged before they began.
 *
 * <p>An acknowledged write is <b>lost</b> if the last successful read of its key began after the acknowledgement and found something
 * certainly older, or if another acknowledged write of the cluster carries its version (one log index was acknowledged twice); other systems may count
 * the versions of each key apart, and then another write of the key. A successful read is
 * <b>stale</b> if it found something certainly older than a write acknowledged before the read began, and is not the last read of the key. What is
 * older is told by {@link Age}, of appended elements and sums by {@link Contents}. Reads of local state ({@code stale_get}) prove nothing; the stale ones among
 * them are listed apart.
 */
final class Freshness {
    private final CheckTally lost = new CheckTally(Safety.NOTHING_LOST);
    private final CheckTally stale = new CheckTally(Safety.NOTHING_STALE);
    private final List<Violation> staleLocal = new ArrayList<>();
    private final Map<Index, Operation> indices = new HashMap<>();

    private final Predicate<String> others;
    private final ProbeWrites probes;

    /** A place of the cluster's log; of another system's cluster perhaps one of this key's changes. */
    private record Index(String cluster, String key, long version) {}

    /** @param others whether a cluster is of another system than Longhaul's own node */
    Freshness(Predicate<String> others, ProbeWrites probes) {
        this.probes = probes;
        probes.addTo(lost);
        probes.staleReads().forEach(stale::examinedViolation);
        this.others = others;
    }

    void accept(KeyHistory key) {
        new Key(key).examine();
    }

    CheckResult writes() {
        return lost.result();
    }

    CheckResult reads() {
        return stale.result();
    }

    List<Violation> staleLocalReads() {
        staleLocal.sort(Comparator.comparingLong(Violation::t));
        return staleLocal;
    }

    /** One key: its acknowledged writes in the order of their acknowledgements, with the newest place of all up to each. */
    private final class Key {
        private final KeyHistory key;
        private final Age age;
        private final Contents contents;
        private final List<Operation> acknowledged;
        private final long[] highest;
        /** From when on it cannot be told whether a read is stale: there are changes, but which is older is not known. */
        private final long unorderedFrom;

        Key(KeyHistory key) {
            this.key = key;
            age = new Age(key);
            contents = Contents.of(key);
            List<Operation> changes = key.acknowledged();
            boolean ordered = age.known() || contents != null;
            acknowledged = ordered ? changes : List.of();
            unorderedFrom = ordered || changes.isEmpty() ? Long.MAX_VALUE : changes.get(0).end();
            highest = new long[acknowledged.size()];
            long high = Long.MIN_VALUE;
            for (int i = 0; i < highest.length; i++) {
                high = Math.max(high, age.oldest(acknowledged.get(i)));
                highest[i] = high;
            }
        }

        void examine() {
            unprobed(acknowledged).forEach(lost::examined);
            acknowledged.forEach(this::sameIndex);
            List<Operation> reads = key.reads();
            Operation last = reads.isEmpty() ? null : reads.get(reads.size() - 1);
            // The probes show that the last read may only be early, so it can be stale but proves no loss.
            boolean lags = !acknowledged.isEmpty() && probes.of(acknowledged.get(acknowledged.size() - 1)).lagged();
            for (Operation read : reads) {
                if (before(read) > 0) {
                    stale.examined(read);
                    if (!age.known() && !contents.readable(read)) {
                        stale.undecided(read);
                    } else if (read != last || lags) {
                        stale(read, last);
                    }
                } else if (read.invoked() > unorderedFrom) {
                    stale.examined(read);
                    stale.undecided(read);
                }
            }
            key.localReads().forEach(this::local);
            if (last == null || lags) {
                unprobed(acknowledged).forEach(lost::undecided);
            } else {
                unprobed(acknowledged.subList(before(last), acknowledged.size())).forEach(lost::undecided);
                lost(last);
            }
        }

        /** How many writes were acknowledged before the read began. */
        private int before(Operation read) {
            int low = 0;
            int high = acknowledged.size();
            while (low < high) {
                int middle = low + high >>> 1;
                if (acknowledged.get(middle).end() < read.invoked()) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        /** The first write acknowledged before the read that is newer than what it found, null if none is. */
        private Operation missed(Operation read) {
            long found = age.newest(read);
            int low = 0;
            int high = before(read);
            if (high == 0 || highest[high - 1] <= found) {
                return null;
            }
            while (low < high) {
                int middle = low + high >>> 1;
                if (highest[middle] <= found) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return acknowledged.get(low);
        }

        private void stale(Operation read, Operation last) {
            Operation missed = missed(read);
            if (missed != null) {
                stale.violation(Violation.of(Kind.STALE_READ, text(read, missed), missed, read));
            } else if (contents != null) {
                List<Operation> some = contents.missing(read, acknowledged.subList(0, before(read)));
                List<Operation> gone = some.isEmpty() ? List.of() : contents.missing(last, some);
                some.stream().filter(write -> !gone.contains(write)).findFirst()
                        .ifPresent(write -> stale.violation(Violation.of(Kind.STALE_READ,
                                "a read of key " + read.key() + " missed the " + write.op() + " of " + write.value()
                                        + ", which was acknowledged before the read began",
                                write, read)));
            }
        }

        private void local(Operation read) {
            Operation missed = missed(read);
            if (missed != null) {
                staleLocal.add(Violation.of(Kind.STALE_LOCAL_READ, text(read, missed), missed, read));
            }
        }

        private String text(Operation read, Operation missed) {
            return age.byVersion()
                    ? "a read of key " + read.key() + " returned version " + read.version() + " after version "
                            + highest[before(read) - 1] + " had been acknowledged"
                    : "a read of key " + read.key() + " returned " + found(read) + " after the newer value '"
                            + Age.value(missed)
                            + "' had been acknowledged";
        }

        private void lost(Operation last) {
            List<Operation> known = acknowledged.subList(0, before(last));
            long found = age.newest(last);
            boolean any = false;
            for (Operation write : known) {
                if (age.oldest(write) > found) {
                    any = true;
                    lost(write, last, age.byVersion()
                            ? "version " + write.version() + " of key " + write.key()
                                    + " was acknowledged, but the final read of the key returned version "
                                    + last.version()
                            : "the write of '" + Age.value(write) + "' to key " + write.key()
                                    + " was acknowledged, but the final read of the key returned the older value "
                                    + found(last));
                }
            }
            if (!any && contents != null) {
                contents.missing(last, known).forEach(write -> lost(write, last, "the " + write.op() + " of "
                        + write.value() + " to key " + write.key()
                        + " was acknowledged, but is missing from the final read of the key"));
            }
        }

        private void lost(Operation write, Operation read, String text) {
            reportLoss(write,
                    new Violation(write.invoked(), write.end(), write.cluster(), write.trial(), Kind.LOST_WRITE, text,
                            List.of(write, read)));
        }

        private void sameIndex(Operation write) {
            String apart = others.test(write.cluster()) ? write.key() : "";
            Operation other = write.version() > 0
                    ? indices.putIfAbsent(new Index(write.cluster(), apart, write.version()), write)
                    : null;
            if (other != null) {
                String detail = apart.isEmpty()
                        ? "log index " + write.version() + " was acknowledged twice: for key " + other.key()
                                + " and for key " + write.key()
                        : "version " + write.version() + " of key " + apart + " was acknowledged for both '"
                                + Age.value(other) + "' and '" + Age.value(write) + "', so one of these writes is lost";
                reportLoss(write, Violation.of(Kind.LOST_WRITE, detail, other, write));
            }
        }
    }

    /** Overwrites hide most losses of the workload, so its writes count as checked only in trials without probes. */
    private Stream<Operation> unprobed(List<Operation> writes) {
        return writes.stream().filter(write -> !probes.of(write).complete());
    }

    /** The probes' count is exact, and stands alone. A loss that they missed is still reported. */
    private void reportLoss(Operation write, Violation loss) {
        if (!probes.of(write).complete()) {
            lost.violation(loss);
        } else if (loss.evidence().stream().filter(Operation::writes).noneMatch(probes.of(write)::covers)) {
            lost.examinedViolation(loss);
        }
    }

    private static String found(Operation read) {
        return read.value().isEmpty() ? "nothing" : "'" + read.value() + "'";
    }
}
