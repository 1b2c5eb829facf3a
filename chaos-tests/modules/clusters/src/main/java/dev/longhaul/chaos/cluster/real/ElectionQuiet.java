package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.regions.World;
import java.util.function.LongSupplier;

/** Keeps other clusters from starting processes while one of them could shake this cluster's election. */
final class ElectionQuiet {
    /** Quiet sections last this many longest timeouts at most. */
    private static final int TIMEOUTS = 10;
    /** With longer timeouts, ns, a process that starts makes no difference to be seen. */
    private static final long SHAKEN_UP_TO = 300_000_000L;

    /** From this round trip on, ns, links may be off by more than a process that starts adds to them, and elections take many times that. */
    private static final long FAR = 50_000_000L;

    private final StartGate gate;
    private final String cluster;
    private final NodeOptions options;
    private final boolean far;
    /** The term in which the leader was lost; negative while there is no need. */
    private volatile long since = -1;

    ElectionQuiet(StartGate gate, String cluster, NodeOptions options, World world) {
        this.far = world.nodeLinks().stream().allMatch(link -> world.roundTrip(link) >= FAR);
        this.gate = gate;
        this.cluster = cluster;
        this.options = options;
    }

    /**
     * From a fault on the leader until the next one is recognised.
     *
     * @param term the last in which one was
     */
    void before(Fault fault, LongSupplier term) {
        boolean startsOne = fault instanceof Fault.Restart || fault instanceof Fault.KillAll;
        long most = TIMEOUTS * options.timeouts().max();
        if (options.sensitive() && !startsOne) {
            begin(most);
            since = term.getAsLong();
        } else if (options.timeouts().max() <= SHAKEN_UP_TO && !startsOne && !far) {
            begin(() -> gate.election(cluster, most));
            since = term.getAsLong();
        }
    }

    /** While echoes are timed, which would be late beside a process that starts; at most so many nanoseconds. */
    void forEchoes(long length) {
        if (!far) {
            begin(length);
        }
    }

    void withoutSpares(long length) {
        begin(() -> gate.election(cluster, length));
    }

    private void begin(long length) {
        begin(() -> gate.quiet(cluster, length));
    }

    private interface Section {
        void begin() throws InterruptedException;
    }

    private static void begin(Section section) {
        try {
            section.begin();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while waiting for other clusters to finish starting nodes",
                    interrupted);
        }
    }

    void seen(ClusterView view) {
        if (since >= 0 && view.recognisedTerm() > since) {
            end();
        }
    }

    void end() {
        since = -1;
        gate.loud(cluster);
    }
}
