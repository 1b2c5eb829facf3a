package dev.longhaul.chaos.trial;

import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells from the probes of a fault whether a queue is building up. A series of probes has a <i>step</i> wherever all
 * later successes waited clearly longer. A slower route or one late answer gives one step, and a growing queue many.
 */
final class WaitGrowth {
    private static final long MIN_STEP = 50_000_000;
    private static final int STEPS_TO_SUSPECT = 3;
    private static final int STEPS_TO_PROVE = 4;
    private static final long RISE_TO_PROVE = 500_000_000;
    private static final double NEAR_TIMEOUT = 0.75;

    private final List<Probe> served;
    /** The steps of each series, the latest first. */
    private final List<List<Probe>> steps;

    private record Series(String client, boolean writes) {}

    /** Takes the probes of the connected regions since the fault. */
    WaitGrowth(Stream<Probe> probes) {
        served = probes.filter(probe -> probe.result() == Probe.Result.OK).toList();
        steps = served.stream().collect(Collectors.groupingBy(one -> new Series(one.client(), one.writes()))).values()
                .stream().map(WaitGrowth::steps).toList();
    }

    private static List<Probe> steps(List<Probe> served) {
        List<Probe> found = new ArrayList<>();
        for (Probe probe : served.stream().sorted(Comparator.comparingLong(Probe::t).reversed()).toList()) {
            if (found.isEmpty() || waitOf(probe) <= waitOf(found.getLast()) - MIN_STEP) {
                found.add(probe);
            }
        }
        return found;
    }

    private static long waitOf(Probe probe) {
        return probe.end() - probe.t();
    }

    /** Returns whether the waits have risen in several steps since an instant. */
    boolean isRising(long since) {
        return steps.stream().anyMatch(one -> one.size() > STEPS_TO_SUSPECT
                && one.get(STEPS_TO_SUSPECT).end() >= since);
    }

    /** Returns whether the waits have risen too far and too evenly for chance, and have not come down again. */
    boolean hasRisen() {
        // The latest step may be only the handshake of a new connection.
        return steps.stream().anyMatch(one -> one.size() > STEPS_TO_PROVE
                && waitOf(one.get(1)) - waitOf(one.getLast()) >= RISE_TO_PROVE);
    }

    /** A heavy overload reaches the timeout within a few intervals, so that only all series together show its steps. */
    boolean hasRisenTo(long timeout) {
        List<Probe> all = steps(served);
        return all.size() > STEPS_TO_PROVE && waitOf(all.getFirst()) > NEAR_TIMEOUT * timeout
                && waitOf(all.get(1)) - waitOf(all.getLast()) >= RISE_TO_PROVE;
    }
}
