package dev.longhaul.results.figure.election;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;

/** The fold over one cluster, in one piece or part by part: what a part is found to hold goes into findings of its own. */
public final class Fold {
    public final ElectionObserver observer;
    public final boolean leaderless;
    public final FollowerTimer timer;
    private Findings found = new Findings();

    public Fold(RunHeader header, String cluster, WorldRecord world, Cell cell) {
        int members = world.nodes().size();
        leaderless = header.leaderless(cell);
        timer = FollowerTimer.of(header, cell);
        boolean alone = header.system(cell).filter(SystemRecord::alone).isPresent();
        observer = new ElectionObserver(cluster, members, alone ? 1 : world.quorum(), cell.timeouts(), timer,
                oneWay(world),
                this::keep);
        observer.roles(world.votingNodes(), world.witnesses());
    }

    /** Where nobody ever leads, that nobody does is no finding. */
    private void keep(Observation observation) {
        if (!leaderless) {
            found.accept(observation);
        }
    }

    /** Findings for what comes now; they begin with the leader that was recognised last. */
    public Findings next() {
        Findings next = new Findings();
        if (!found.recognised.isEmpty()) {
            next.recognised.add(found.recognised.get(found.recognised.size() - 1));
        }
        found = next;
        return next;
    }

    /** Configured one-way delays by from and to, ns; 0 where the world has no such link. */
    private static long[][] oneWay(WorldRecord world) {
        int n = world.nodes().size();
        long[][] delays = new long[n][n];
        for (LinkRecord link : world.links()) {
            delays[link.from()][link.to()] = link.delay();
        }
        return delays;
    }
}
