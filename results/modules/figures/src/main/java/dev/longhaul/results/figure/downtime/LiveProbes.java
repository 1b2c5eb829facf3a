package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the latest probes of a running cluster show, without its background errors. */
public final class LiveProbes {
    /** The end of a probe that has no answer yet. Such a probe counts as failed. */
    public static final long OPEN = Long.MAX_VALUE;
    /** With a tenth of the keys down, the chance of this many successes in a row is 1%. */
    private static final int CONFIRMING_PROBES = 44;
    private static final int FAILURES_TO_BE_DOWN = 5;

    private final Periods changes;
    private final List<Region> regions;

    /** @param answered ends before the first probe that is open after a success */
    private record Region(List<Operation> answered, boolean hangs) {}

    /**
     * @param probes those of one series, from any regions
     * @param earlier the source of the background rates
     */
    public LiveProbes(Stream<Probe> probes, List<FaultRecord> faults, Optional<Timeline> earlier) {
        changes = new Periods(Causes.changes(faults));
        List<Probe> all = probes.toList();
        regions = Requests.byClient(all.stream().map(Probe::request)).values().stream().map(own -> {
            List<Operation> known = answered(own);
            // If a probe has been open for much longer than the last success took, a new outage may have begun.
            Operation last = known.get(known.size() - 1);
            boolean hangs = known.size() < own.size() && own.get(own.size() - 1).t()
                    - own.get(known.size()).t() > Wait.IN_FLIGHT + 2 * (last.end() - last.t());
            List<Operation> unusual = Background.without(known,
                    earlier.map(timeline -> timeline.rate(last.client(), all.get(0).kind().series())).orElse(0.0),
                    changes);
            return new Region(unusual.isEmpty() ? known : unusual, hangs);
        }).toList();
    }

    /** Open probes before the first success hang at a failed node. */
    private static List<Operation> answered(List<Operation> probes) {
        int end = (int) probes.stream().takeWhile(Operation::failed).count();
        while (end < probes.size() && probes.get(end).end() != OPEN) {
            end++;
        }
        return probes.subList(0, end);
    }

    /** Returns the number of regions whose latest probe succeeded, outside a partial outage. */
    public long served() {
        return regions.stream().filter(region -> !region.answered.get(region.answered.size() - 1).failed()
                && !region.hangs && open(region).findAny().isEmpty()).count();
    }

    /** Returns whether that is true of every region that has a probe. */
    public boolean allServed() {
        return served() == regions.size();
    }

    /** Returns the number of regions whose latest probe succeeded. */
    public long lastSucceeded() {
        return regions.stream().filter(region -> !region.answered.get(region.answered.size() - 1).failed()
                && !region.hangs).count();
    }

    /** Returns whether enough probes of all regions together have succeeded since the last failure. */
    public boolean confirmed() {
        List<List<Operation>> known = regions.stream().map(Region::answered).toList();
        long lastFailure = known.stream().flatMap(List::stream).filter(Operation::failed).mapToLong(Operation::t).max()
                .orElse(0);
        long knownUntil = known.stream().mapToLong(probes -> probes.get(probes.size() - 1).t()).min().orElse(0);
        // A lone failure between successes suggests a partial outage.
        boolean suspect = known.stream().anyMatch(probes -> IntStream.range(1, probes.size() - 1).anyMatch(
                at -> probes.get(at).failed() && !probes.get(at - 1).failed() && !probes.get(at + 1).failed()));
        return known.stream().flatMap(List::stream).filter(probe -> probe.t() > lastFailure && probe.t() <= knownUntil)
                .count() >= (suspect ? PartialOutage.MAX_GAP : CONFIRMING_PROBES);
    }

    /** Returns whether every region is served, and has been for long enough to separate one outage from the next. */
    public boolean isSteady() {
        return allServed() && regions.stream().allMatch(region -> region.answered.stream()
                .skip(Math.max(0, region.answered.size() - PartialOutage.MIN_GAP)).noneMatch(Operation::failed));
    }

    /** Returns whether every region has had enough probes to separate two outages, and the latest ones succeeded. */
    public boolean endsWithSuccesses() {
        return regions.stream().allMatch(region -> region.answered.reversed().stream()
                .takeWhile(probe -> !probe.failed()).count() >= PartialOutage.MIN_GAP);
    }

    /** Returns whether some region is certainly in an outage. */
    public boolean isDown() {
        return regions.stream().anyMatch(region -> open(region).findAny().isPresent() || region.answered.stream()
                .skip(Math.max(0, region.answered.size() - FAILURES_TO_BE_DOWN)).allMatch(Operation::failed));
    }

    /** Returns the time of the latest failure in a partial outage that may not be over. */
    public OptionalLong lastOpenFailure() {
        return regions.stream().flatMap(this::open).mapToLong(PartialOutage::to).max();
    }

    private Stream<PartialOutage> open(Region region) {
        return PartialOutage.find(region.answered, changes, OPEN).stream().filter(outage -> !outage.over());
    }
}
