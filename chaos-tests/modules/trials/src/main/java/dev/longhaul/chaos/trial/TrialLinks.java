package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.util.ArrayList;
import java.util.List;

/** Measures the links of one trial: their latency before and after it, and their traffic in its window. */
final class TrialLinks {
    private final Cluster cluster;
    private final TrialOutcome outcome;
    private List<PairProbe> before = List.of();
    private List<PairProbe> after = List.of();
    private List<Traffic> atBegin = List.of();
    private List<Traffic> traffic = List.of();

    TrialLinks(Cluster cluster, TrialOutcome outcome) {
        this.cluster = cluster;
        this.outcome = outcome;
    }

    void probeBefore() {
        before = probe("before");
    }

    void probeAfter() {
        after = probe("after");
    }

    /** A link's deviation is the error of the trial's figures, so a link that does not answer invalidates them. */
    private List<PairProbe> probe(String when) {
        Calibration calibration = cluster.calibrate();
        if (!calibration.silent().isEmpty()) {
            outcome.invalid(TrialCause.PROBE_FAILED,
                    Reason.own("the latency probe " + when + " the trial got no response between nodes "
                            + calibration.silent()));
        }
        return calibration.pairs();
    }

    void beginWindow() {
        atBegin = cluster.traffic();
    }

    void endWindow() {
        List<Traffic> atEnd = cluster.traffic();
        traffic = new ArrayList<>();
        if (!atBegin.isEmpty()) {
            atEnd.forEach(pair -> traffic.add(sinceBegin(pair)));
        }
    }

    private Traffic sinceBegin(Traffic pair) {
        long messages = pair.messages();
        long bytes = pair.bytes();
        for (Traffic old : atBegin) {
            if (old.from() == pair.from() && old.to() == pair.to()) {
                messages -= old.messages();
                bytes -= old.bytes();
            }
        }
        return new Traffic(pair.from(), pair.to(), pair.fromRegion(), pair.toRegion(), messages, bytes);
    }

    List<PairProbe> before() {
        return before;
    }

    List<PairProbe> after() {
        return after;
    }

    /** Empty if the counters were unknown at either end of the window. */
    List<Traffic> traffic() {
        return traffic;
    }
}
