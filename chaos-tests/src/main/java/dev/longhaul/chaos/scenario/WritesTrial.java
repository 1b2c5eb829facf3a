package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Load;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.RunEvent;

/** Open-loop writes from a client in each region while one node leads; the leader is placed before. */
final class WritesTrial implements Trial {
    /** Attempts for each node that may win in place of the one that is wanted. */
    private static final int PLACEMENTS = 3;

    private final TrialLimits limits;
    private final Workload warmUp;
    private final long warmUpLength;
    private final Workload load;
    private final long length;
    private final int leader;
    private final long until;

    /**
     * @param leader the node that should lead; where it cannot be placed nothing is measured. {@link RunEvent#NO_LEADER} where nobody ever leads
     * @param until when attempts to place it end, ns since the run's origin
     */
    WritesTrial(TrialLimits limits, Workload warmUp, long warmUpLength, Workload load, long length, int leader,
            long until) {
        this.limits = limits;
        this.warmUp = warmUp;
        this.warmUpLength = warmUpLength;
        this.load = load;
        this.length = length;
        this.leader = leader;
        this.until = until;
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = new TrialSteps(cluster, limits);
        course.calibrateBefore();
        if (!course.stillServes()) {
            return course.result();
        }
        if (place(cluster, course)) {
            write(cluster, course);
        }
        course.calibrateAfter();
        return course.result();
    }

    private void write(Cluster cluster, TrialSteps course) {
        Load warming = cluster.start(warmUp);
        cluster.advanceTo(cluster.now() + warmUpLength);
        warming.stop();
        Load running = cluster.start(load);
        try {
            if (course.warm(running)) {
                course.begin();
                cluster.advanceTo(cluster.now() + length);
                course.end();
                if (!leads(cluster)) {
                    course.invalid("node " + leader + " lost leadership during the measurement");
                }
            }
        } finally {
            running.stop();
        }
    }

    private boolean leads(Cluster cluster) {
        return cluster.view().leader() == leader;
    }

    /**
     * Has the leadership handed over; where that is not to be had, cuts the present leader off until the one that is wanted leads. Each cut is
     * healed before the next, and before anything is measured.
     */
    private boolean place(Cluster cluster, TrialSteps course) {
        if (!leads(cluster) && cluster.handOver(leader)) {
            cluster.await(Math.min(until, cluster.now() + limits.cap()), view -> leads(cluster));
        }
        int most = PLACEMENTS * (cluster.world().nodesWith(NodeRole.VOTER).size() - 1);
        int attempts = 0;
        while (attempts < most && cluster.now() < until && !leads(cluster)) {
            attempts++;
            if (await(cluster, 0) && !leads(cluster) && !replace(cluster, course)) {
                return false;
            }
        }
        if (!leads(cluster)) {
            course.reason("not measured: node " + leader + " could not be made leader in " + attempts + " of "
                    + most + " attempts" + (attempts < most ? " before the time ran out" : ""));
            return false;
        }
        return true;
    }

    /** False if the present leader could not be cut off, or the cluster not be healed. */
    private boolean replace(Cluster cluster, TrialSteps course) {
        int present = cluster.view().leader();
        long term = cluster.view().recognisedTerm();
        if (present == RunEvent.NO_LEADER) {
            return true;
        }
        boolean cut = course.tookEffect(course.apply(new Fault.CutOff(Target.node(present)), cluster.now()));
        if (cut) {
            await(cluster, term);
        }
        return course.heal() && cut;
    }

    private boolean await(Cluster cluster, long term) {
        return cluster.await(Math.min(until, cluster.now() + limits.cap()),
                view -> view.recognisedLeader().isPresent() && view.recognisedTerm() > term);
    }
}
