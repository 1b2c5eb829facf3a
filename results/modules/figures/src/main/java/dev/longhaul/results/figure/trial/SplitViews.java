package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.ClientView.Outcomes;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.RunHeader.ClientLinkRecord;
import dev.longhaul.results.safety.answer.Violation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What nodes answered while two of them were leaders, and what they left unanswered. */
public final class SplitViews {
    private final ClusterRun run;
    private final List<Violation> violations;

    /** @param violations of the cluster, stale reads of local state included */
    public SplitViews(ClusterRun run, List<Violation> violations) {
        this.run = run;
        this.violations = violations;
    }

    /** Of all these times together, each operation once. */
    public ClientView of(List<DualLeader> duals) {
        if (duals.isEmpty()) {
            return ClientView.NOTHING;
        }
        long[] all = new long[Outcome.values().length];
        long[] old = new long[all.length];
        long local = 0;
        long writes = 0;
        for (Operation operation : run.underWay(new Span(duals.get(0).from(), duals.get(duals.size() - 1).to()))) {
            boolean inside = false;
            boolean atOld = false;
            for (DualLeader dual : duals) {
                if (inside(dual, operation)) {
                    inside = true;
                    atOld |= old(dual).contains(operation.node());
                }
            }
            all[operation.outcome().ordinal()] += inside ? 1 : 0;
            boolean asksLocally = operation.op().equals("stale_get");
            old[operation.outcome().ordinal()] += atOld && !asksLocally ? 1 : 0;
            local += atOld && asksLocally && operation.outcome() == Outcome.OK ? 1 : 0;
            writes += atOld && operation.writes() && operation.outcome() == Outcome.OK ? 1 : 0;
        }
        long stale = count(duals, Violation.Kind.STALE_READ);
        long staleLocal = count(duals, Violation.Kind.STALE_LOCAL_READ);
        int ok = Outcome.OK.ordinal();
        int refused = Outcome.REFUSED.ordinal();
        int unknown = Outcome.UNKNOWN.ordinal();
        return new ClientView(all[ok], all[refused], all[unknown], stale + staleLocal,
                count(duals, Violation.Kind.LOST_WRITE), staleLocal,
                new Outcomes(old[ok], old[refused], old[unknown], local, writes));
    }

    /**
     * An answer counts where the node gave it inside the window: a request that merely waited through the window may have been answered by a
     * follower afterwards. A request without an answer counts where it waited in the window.
     */
    private boolean inside(DualLeader dual, Operation operation) {
        if (operation.outcome() == Outcome.UNKNOWN) {
            return overlap(dual, operation.t(), operation.end());
        }
        long back = run.world.clientLinks().stream()
                .filter(link -> link.client().equals(operation.client()) && link.node() == operation.node())
                .mapToLong(ClientLinkRecord::back).findFirst().orElse(0);
        long answered = Math.max(operation.invoked(), operation.end() - back);
        return answered >= dual.from() && answered < dual.to();
    }

    /** The nodes that led, but not in the highest term. */
    static Set<Integer> old(DualLeader dual) {
        long newest = dual.leaders().stream().mapToLong(DualLeader.NodeTerm::term).max().orElse(0);
        Set<Integer> old = new TreeSet<>();
        dual.leaders().stream().filter(l -> l.term() < newest).forEach(l -> old.add(l.node()));
        dual.leaders().stream().filter(l -> l.term() == newest).forEach(l -> old.remove(l.node()));
        return old;
    }

    private long count(List<DualLeader> duals, Violation.Kind kind) {
        return violations.stream().filter(v -> v.kind() == kind && v.cluster().equals(run.cluster))
                .filter(v -> duals.stream().anyMatch(dual -> overlap(dual, v.t(), v.end()))).count();
    }

    public static boolean overlap(DualLeader dual, long from, long to) {
        return from < dual.to() && to > dual.from();
    }
}
