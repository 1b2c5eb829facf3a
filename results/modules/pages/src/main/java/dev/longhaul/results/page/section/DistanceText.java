package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.WriteStop;
import dev.longhaul.results.figure.WriteStop.ShortLease;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.DistanceCharts.Candidate;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.DistanceCurve;
import dev.longhaul.results.verdict.DistanceCurve.Reach;
import dev.longhaul.results.verdict.DistanceRule.Judged;
import dev.longhaul.results.verdict.DistanceRule.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** Returns the summary as a table, for several candidates. */
    Grid table() {
        Grid grid = new Grid(List.of(Value.of("Candidate"), Value.of("Holds up to"), Value.of("First miss"))).compact()
                .styled("consequences");
        candidates.forEach(one -> grid.row(List.of(Value.of(one.name()), limit(one.curve()), firstMiss(one.curve()))));
        return grid;
    }

    boolean hasSeveral() {
        return candidates.size() > 1;
    }

    private static Value limit(DistanceCurve curve) {
        Reach reach = curve.reach();
        if (reach.holds().isEmpty()) {
            return Value.missing(reach.broken().isPresent() ? "–" : "No result");
        }
        long holds = reach.holds().getAsLong();
        boolean longest = curve.points().getLast().point().rtt() == holds;
        return Value.of(rtt(holds) + (reach.holdsInTrials() ? "" : SIMULATED))
                .note(longest ? "the longest tested" : "");
    }

    private static Value firstMiss(DistanceCurve curve) {
        Reach reach = curve.reach();
        if (reach.broken().isEmpty()) {
            return Value
                    .missing(reach.open().map(open -> "None found, but it " + undecided(open)).orElse("None found"));
        }
        Judged broken = reach.broken().get();
        DistancePoint point = broken.point();
        String where = point.rtt() == curve.ownRtt() ? "at your own RTTs" + source(point) : at(point);
        return Value.of(Words.sentence(miss(broken.missed().getFirst())) + " " + where);
    }

    private static String reach(DistanceCurve curve) {
        Reach reach = curve.reach();
        if (reach.broken().isPresent()) {
            return breaks(curve, reach);
        }
        List<String> parts = new ArrayList<>();
        if (isTested(curve, reach)) {
            parts.add(holds(reach));
        }
        reach.open().ifPresent(open -> parts.add(undecided(open)));
        if (!parts.isEmpty()) {
            return String.join(" and ", parts);
        }
        boolean onlyTimers = !curve.cell().yardstick() && curve.points(false).isEmpty();
        return onlyTimers ? "has no trials, and its simulated timers show no break" : UNTESTED;
    }

    private static String holds(Reach reach) {
        return "holds up to " + rtt(reach.holds().getAsLong()) + (reach.holdsInTrials() ? "" : SIMULATED);
    }

    private static String breaks(DistanceCurve curve, Reach reach) {
        DistancePoint broken = reach.broken().orElseThrow().point();
        if (reach.holds().isEmpty()) {
            return (broken.rtt() == curve.ownRtt() ? "breaks without any added distance, " : "breaks ") + at(broken);
        }
        if (!reach.holdsInTrials() && !broken.simulated()) {
            return holds(reach) + " and breaks " + at(broken);
        }
        return "breaks between " + Numbers.significant(reach.holds().getAsLong() / 1e6) + " and " + rtt(broken.rtt())
                + source(broken);
    }

    private static String undecided(Judged open) {
        DistancePoint point = open.point();
        List<String> reasons = new ArrayList<>();
        if (!point.simulated()) {
            if (open.doubted().contains(Topic.ELECTIONS)) {
                reasons.add(Words.count(point.elections().events(), "election", "elections") + " without a fault");
            }
            if (open.doubted().contains(Topic.SPLIT_BRAIN)) {
                reasons.add("some writes were not read back");
            }
            point.stop().ifPresent(stop -> reasons.add(noWrite(stop)));
            point.untestedSite().ifPresent(site -> reasons.add("its worst site, " + site + ", was not partitioned"));
        }
        return "is undecided " + at(point) + (reasons.isEmpty() ? "" : " (" + Words.list(reasons) + ")");
    }

    private static String noWrite(WriteStop stop) {
        LostRegion site = stop.site();
        return "no write after " + site.unserved() + " of " + Words.count(site.losses(), "loss", "losses") + " of "
                + site.region();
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

    /** Returns the sentences about one chart; empty if it has no objective that breaks or holds, and no elections. */
    String of(Topic topic) {
        return (objectives(topic) + " " + observations(topic)).strip();
    }

    /** Returns what {@link #table()} does not say about one chart. */
    String observations(Topic topic) {
        List<String> sentences = new ArrayList<>();
        if (topic == Topic.ELECTIONS) {
            sentences.add(elections());
        } else if (topic == Topic.FAILOVER) {
            candidates.forEach(one -> one.curve().simulatedStop().ifPresent(at -> sentences.add(stop(one, at))));
        }
        return String.join(" ", sentences).strip();
    }

    private String objectives(Topic topic) {
        List<String> clauses = new ArrayList<>();
        List<Reach> holding = new ArrayList<>();
        List<String> open = new ArrayList<>();
        List<String> untested = new ArrayList<>();
        for (Candidate one : candidates) {
            Reach reach = one.curve().reach(topic);
            if (reach.broken().isPresent()) {
                Judged broken = reach.broken().get();
                clauses.add(one.name() + " " + miss(broken.missed(topic).orElseThrow()) + " " + at(broken.point()));
            } else if (reach.open().isPresent()) {
                open.add(one.name() + " is undecided " + at(reach.open().get().point()));
            } else if (isTested(one.curve(), reach)) {
                holding.add(reach);
            } else if (isNews(one.curve(), topic)) {
                untested.add(one.name());
            }
        }
        clauses.addAll(open);
        // Few runs limit the latency, so it would say nothing that no objective breaks.
        boolean holds = !holding.isEmpty() && topic != Topic.WRITE_LATENCY;
        if (clauses.isEmpty() && !holds) {
            return "";
        }
        untested.forEach(name -> clauses.add(name + " " + UNTESTED));
        if (holds) {
            clauses.add((clauses.isEmpty() ? "This figure breaks no objective " : "no other breaks ") + range(holding));
        }
        return sentence(clauses);
    }

    /** Returns whether a chart must say that it has no result. The summary names those without any. */
    private static boolean isNews(DistanceCurve curve, Topic topic) {
        boolean counted = topic == Topic.ELECTIONS && !observed(curve).isEmpty();
        return !counted && !curve.points(false).isEmpty() && !reach(curve).equals(UNTESTED);
    }

    private static String range(List<Reach> holding) {
        List<Long> rtts = holding.stream().map(reach -> reach.holds().getAsLong()).distinct().toList();
        return (rtts.size() == 1 ? "up to " + rtt(rtts.getFirst()) : "as far as it was tested")
                + (holding.stream().allMatch(Reach::holdsInTrials) ? "" : SIMULATED);
    }

    /** Counts the elections that the trials saw, with the time observed. */
    private String elections() {
        List<String> counts = new ArrayList<>();
        List<Long> calm = new ArrayList<>();
        for (Candidate one : candidates) {
            List<String> own = new ArrayList<>();
            for (DistancePoint point : observed(one.curve())) {
                Rate seen = point.elections();
                if (seen.events() == 0) {
                    calm.add(seen.nanos());
                } else {
                    own.add(Numbers.count(seen.events()) + " in " + Numbers.duration(seen.nanos()) + " " + at(point));
                }
            }
            if (!own.isEmpty()) {
                counts.add(one.name() + " had " + Words.list(own));
            }
        }
        if (calm.isEmpty()) {
            return counts.isEmpty() ? "" : "Elections without a fault: " + sentence(counts);
        }
        String time = Stream.of(Collections.min(calm), Collections.max(calm)).map(Numbers::duration).distinct()
                .collect(Collectors.joining(" to "));
        String none = "none in " + time + " for each candidate and RTT tested";
        return counts.isEmpty()
                ? "Elections without a fault: the trials saw " + none + ", too short to show rare ones."
                : "Elections without a fault: " + String.join("; ", counts) + "; otherwise " + none + ".";
    }

    private static List<DistancePoint> observed(DistanceCurve curve) {
        return curve.points(false).stream().filter(point -> point.elections().nanos() > 0).toList();
    }

    private static String stop(Candidate candidate, Judged judged) {
        WriteStop stop = judged.point().stop().orElseThrow();
        String cause = stop.lease().map(DistanceText::cause).orElse("");
        String refuted = judged.missed(Topic.FAILOVER).isPresent() ? "" : " In its trials, writes did resume.";
        return "Simulated at " + rtt(judged.point().rtt()) + ", " + candidate.name() + " takes " + noWrite(stop) + cause
                + "." + refuted;
    }

    private static String cause(ShortLease lease) {
        String name = lease.timer() == FollowerTimer.LAST_CONTACT ? "leader lease" : "CheckQuorum timeout";
        return ": its " + name + ", " + rtt(lease.length()) + ", is shorter than the RTT to the remaining quorum, "
                + rtt(lease.quorumRtt());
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
