package dev.longhaul.results.safety;

import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

/** Election Safety (Raft paper, figure 3): at most one leader can be elected in a given term; here of one cluster, ever. */
final class ElectionSafetyCheck {
    private static final Comparator<RoleChanged> ORDER = (a, b) -> a.t() == b.t()
            ? Integer.compare(a.node(), b.node())
            : Long.compare(a.t(), b.t());

    /** Compared by hand, which Java 17 does many times as fast as for other records; asked at each candidacy of a simulation. */
    private record Term(String cluster, int life, long term) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Term that && term == that.term && life == that.life
                    && cluster.equals(that.cluster);
        }

        @Override
        public int hashCode() {
            return 31 * cluster.hashCode() + Long.hashCode(term);
        }
    }

    private ElectionSafetyCheck() {
    }

    /** Terms in which somebody stood are examined: one that elected nobody keeps the invariant. */
    static CheckResult check(List<RunEvent> events, ToIntFunction<RunEvent> lives) {
        Set<Term> stood = new HashSet<>();
        Map<Term, Integer> leaders = new HashMap<>();
        CheckTally tally = new CheckTally(CheckResult.ONE_LEADER);
        List<RoleChanged> roles = new ArrayList<>();
        for (RunEvent event : events) {
            if (event instanceof RoleChanged change
                    && (change.role() == Role.Candidate || change.role() == Role.Leader)) {
                roles.add(change);
            }
        }
        roles.sort(ORDER);
        for (RoleChanged event : roles) {
            Term term = new Term(event.cluster(), lives.applyAsInt(event), event.term());
            if (stood.add(term)) {
                tally.examined(event);
            }
            Integer first = event.role() == Role.Leader ? leaders.putIfAbsent(term, event.node()) : null;
            if (first != null && first != event.node()) {
                tally.violation(new Violation(event.t(), event.t(), event.cluster(), event.trial(),
                        Violation.Kind.SAME_TERM_LEADERS,
                        "nodes " + first + " and " + event.node() + " were both leader in term " + event.term()));
            }
        }
        return tally.result();
    }
}
