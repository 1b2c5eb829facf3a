package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.NodeRest;
import java.util.List;
import java.util.Optional;

/** Calibrates a cluster's links before and after each trial. The calibration after one trial also serves the next. */
final class TrialCalibrations {
    private static final long MAX_DURATION = 3_000_000_000L;
    private static final long MAX_AGE = 1_000_000_000L;

    private final Calibrator calibrator;
    private final boolean sendsEchoes;
    private final List<ClusterNode> nodes;
    private final ElectionQuiet quiet;
    private final Journal journal;
    /** Null if a fault or a heal has changed the links since. */
    private Calibration latest;
    private long calibrated;
    private String lastTrial = "";

    TrialCalibrations(EmulatedLinks links, Optional<NodeRest> rest, List<ClusterNode> nodes, ElectionQuiet quiet,
            Journal journal) {
        this.calibrator = new Calibrator(links, rest, nodes);
        this.sendsEchoes = rest.isPresent();
        this.nodes = nodes;
        this.quiet = quiet;
        this.journal = journal;
    }

    void expire() {
        latest = null;
    }

    Calibration current() {
        journal.check();
        String trial = journal.trial();
        if (latest == null || !latest.valid() || System.nanoTime() - calibrated > MAX_AGE || trial.equals(lastTrial)) {
            latest = probe();
            calibrated = System.nanoTime();
        }
        lastTrial = trial;
        return latest;
    }

    private Calibration probe() {
        if (sendsEchoes) {
            quiet.forEchoes(MAX_DURATION);
        }
        try {
            nodes.forEach(ClusterNode::compareClocks);
            return calibrator.calibrate(journal.view());
        } finally {
            quiet.end();
        }
    }
}
