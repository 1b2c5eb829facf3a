package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.section.DistanceCharts.Candidate;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.DistanceCurve;
import dev.longhaul.results.verdict.DistanceCurve.Reach;
import dev.longhaul.results.verdict.DistanceRule.Judged;
import dev.longhaul.results.verdict.DistanceRule.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Says at which RTT each candidate breaks. The controls are left out, because they are meant to. */
public final class DistanceText {

    private static final String SIMULATED = " (simulated)";
    private static final String UNTESTED = "has no result at a longer RTT";

    private final List<Candidate> candidates;

    public DistanceText(List<Candidate> all) {
        candidates = all.stream().filter(one -> !one.control()).toList();
    }

    /** Returns one sentence about all objectives; empty without candidates. */
    public String summary() {
        List<String> reaches = candidates.stream().map(one -> reach(one.curve())).toList();
        if (reaches.size() > 1 && Set.copyOf(reaches).size() == 1) {
            return "Each candidate " + reaches.getFirst() + ".";
        }
        return sentence(candidates.stream().map(one -> one.name() + " " + reach(one.curve())).toList());
    }

    private static String reach(DistanceCurve curve) {
        Reach reach = curve.reach();
        if (reach.broken().isEmpty()) {
            return isTested(curve, reach)
                    ? "holds up to " + rtt(reach.holds().getAsLong()) + (reach.holdsInTrials() ? "" : SIMULATED)
                    : UNTESTED;
        }
        DistancePoint broken = reach.broken().get().point();
        if (reach.holds().isEmpty()) {
            return (broken.rtt() == curve.ownRtt() ? "breaks without any added distance, " : "breaks ") + at(broken);
        }
        return "breaks between " + Numbers.significant(reach.holds().getAsLong() / 1e6) + " and " + rtt(broken.rtt())
                + source(broken);
    }

    /** Returns whether the candidate holds at some RTT, and has a point other than its own. */
    private static boolean isTested(DistanceCurve curve, Reach reach) {
        boolean nearer = curve.points().getFirst().point().rtt() < curve.ownRtt();
        return reach.holds().isPresent() && (nearer || reach.holds().getAsLong() > curve.ownRtt());
    }

    private static String at(DistancePoint point) {
        return "at " + rtt(point.rtt()) + source(point);
    }

    private static String source(DistancePoint point) {
        return point.simulated() ? SIMULATED : "";
    }

    /** Returns one sentence about the objectives of one chart; empty if the chart has none that breaks or holds. */
    String of(Topic topic) {
        List<String> clauses = new ArrayList<>();
        List<Reach> holding = new ArrayList<>();
        List<String> untested = new ArrayList<>();
        for (Candidate one : candidates) {
            Reach reach = one.curve().reach(topic);
            if (reach.broken().isPresent()) {
                Judged broken = reach.broken().get();
                clauses.add(one.name() + " " + miss(broken.missed(topic).orElseThrow()) + " "
                        + at(broken.point()));
            } else if (isTested(one.curve(), reach)) {
                holding.add(reach);
            } else if (!reach(one.curve()).equals(UNTESTED)) {
                // The summary has named those without any result at a longer RTT.
                untested.add(one.name());
            }
        }
        // Few runs limit the latency, so it would say nothing that no objective breaks.
        if (!holding.isEmpty() && topic != Topic.WRITE_LATENCY) {
            List<Long> rtts = holding.stream().map(reach -> reach.holds().getAsLong()).distinct().toList();
            clauses.add((clauses.isEmpty() ? "This figure breaks no objective " : "no other breaks ")
                    + (rtts.size() == 1 ? "up to " + rtt(rtts.getFirst()) : "at the RTTs shown")
                    + (holding.stream().anyMatch(Reach::holdsInTrials) ? "" : SIMULATED));
        }
        if (clauses.isEmpty()) {
            return "";
        }
        untested.forEach(name -> clauses.add(name + " " + UNTESTED));
        return sentence(clauses);
    }

    private static String miss(Criterion criterion) {
        return switch (criterion) {
            case SAFETY -> "is unsafe";
            case KEEPS_LEADER -> "cannot keep a leader";
            case ELECTS_LEADER -> "elects no leader";
            case WRITES_RESUME, REGIONS_SERVED, SINGLE_POINTS -> "does not resume writes";
            case RECOVERS, SCHEDULES -> "does not recover";
            case RTO -> "misses the RTO";
            case RPO -> "misses the RPO";
            case SPURIOUS_ELECTIONS -> "has too many elections";
            case TIME_TO_FIRST_WRITE -> "resumes writes too late";
            case TIME_TO_LEADER -> "elects a leader too late";
            case WRITE_FACTOR, LATENCY -> "is too slow";
            case LOAD -> "cannot carry the load";
            default -> "misses the objective " + criterion.key();
        };
    }

    private static String sentence(List<String> clauses) {
        if (clauses.size() > 1 && clauses.stream().allMatch(clause -> clause.endsWith(SIMULATED))) {
            return "Simulated: " + sentence(clauses.stream()
                    .map(clause -> clause.substring(0, clause.length() - SIMULATED.length())).toList());
        }
        return clauses.isEmpty() ? "" : String.join("; ", clauses) + ".";
    }

    static String rtt(long nanos) {
        return Numbers.significant(nanos / 1e6) + " ms";
    }
}
