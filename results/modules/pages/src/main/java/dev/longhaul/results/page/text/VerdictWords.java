package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Finding;
import dev.longhaul.results.verdict.Metric;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes verdicts, objectives and the findings behind them. Each description is a clause without a period. */
public final class VerdictWords {
    private VerdictWords() {
    }

    /** Returns the verdict with its symbol: "✓ Pass", "✕ Fail (simulated)". */
    public static String signed(Evaluation evaluation) {
        return evaluation.status().text() + simulated(evaluation);
    }

    /** Marks a verdict that the real trials alone could not give. */
    public static String simulated(Evaluation evaluation) {
        return evaluation.simulated() ? " (simulated)" : "";
    }

    /** Returns the name of a metric. */
    public static String metric(Metric metric) {
        return switch (metric) {
            case VIOLATIONS -> "safety violations";
            case LEADERLESS_SHARE -> "share of steady state without a leader";
            case TIME_TO_LEADER -> "median time to leader";
            case LEADER_FOUND -> "share of trials that elected a leader";
            case WRITES_GO_ON -> "share of leader failures after which writes resumed";
            case SERVED_AGAIN -> "share of trials in which writes resumed in every region";
            case SPURIOUS_PER_DAY -> "spurious elections";
            case TIME_TO_FIRST_WRITE -> "time to first write";
            case WRITE_FACTOR -> "write latency relative to its network and disk minimum";
            case QUIET_TIME -> "steady state observed";
            case SINGLE_POINTS -> "single points of failure";
            case THROUGHPUT -> "throughput";
            case SERVED_LOAD -> "load served";
            case BURST_RECOVERY -> "recovery after a burst";
            case OPERATION_LATENCY -> "p99 latency";
        };
    }

    private static String value(Metric metric, double value) {
        return switch (metric) {
            case VIOLATIONS, SINGLE_POINTS -> Numbers.count(Math.round(value));
            case LEADERLESS_SHARE, LEADER_FOUND, WRITES_GO_ON, SERVED_AGAIN -> Numbers.percent(value);
            case TIME_TO_LEADER, TIME_TO_FIRST_WRITE, QUIET_TIME, OPERATION_LATENCY, BURST_RECOVERY ->
                Numbers.duration(value);
            case THROUGHPUT, SERVED_LOAD -> Numbers.count(Math.round(value)) + "/s";
            case SPURIOUS_PER_DAY -> Numbers.significant(value) + " per day";
            case WRITE_FACTOR -> Numbers.times(value);
        };
    }

    /** Returns an objective: "time to first write ≤ 10 s". */
    public static String limit(Metric metric, double limit) {
        return switch (metric) {
            case VIOLATIONS -> "no safety violation";
            case SINGLE_POINTS -> "no single point of failure";
            case LEADER_FOUND, WRITES_GO_ON, SERVED_AGAIN, QUIET_TIME, THROUGHPUT, SERVED_LOAD ->
                metric(metric) + " ≥ " + value(metric, limit);
            case SPURIOUS_PER_DAY -> "fewer than " + Numbers.significant(limit)
                    + (limit == 1 ? " spurious election per day" : " spurious elections per day");
            case WRITE_FACTOR ->
                "median write latency ≤ " + value(metric, limit) + " the network and disk minimum, plus 2 ms";
            default -> metric(metric) + " ≤ " + value(metric, limit);
        };
    }

    /** Returns a finding with its value, confidence interval and n. */
    public static String finding(Finding finding) {
        if (Double.isNaN(finding.value())) {
            return metric(finding.metric()) + ": not measured" + details(finding.about());
        }
        String value = value(finding);
        String source = finding.simulated() ? Finding.SIMULATED : "";
        String subject = subject(finding);
        long hits = Math.round(finding.value() * finding.n());
        return switch (finding.metric()) {
            case VIOLATIONS -> (finding.value() == 0
                    ? "no safety violation"
                    : Words.count(Math.round(finding.value()), "safety violation", "safety violations"))
                    + details(source);
            case LEADERLESS_SHARE -> "no leader for " + value + " of steady state" + details(source);
            case LEADER_FOUND -> "a leader was elected in " + outOf(hits, finding.n(), "trial")
                    + details(subject.replace("leader deaf", Words.kind(TrialKind.DEAF)).replace("leader mute",
                            Words.kind(TrialKind.MUTE)), source);
            case WRITES_GO_ON -> "writes did not resume after "
                    + outOf(finding.n() - hits, finding.n(), "leader failure") + " in " + subject + details(source);
            case SERVED_AGAIN -> "writes resumed in every region in " + outOf(hits, finding.n(), "trial")
                    + (subject.isEmpty() ? "" : " that hit " + subject) + details(source);
            case QUIET_TIME -> value + " of steady state observed" + details(source);
            default -> metric(finding.metric()) + ": " + value
                    + details(subject, interval(finding), "n = " + Numbers.count(finding.n()), source);
        };
    }

    private static String value(Finding finding) {
        if (finding.beyond() && finding.metric() == Metric.SPURIOUS_PER_DAY) {
            return FigureText.minimum(finding.interval().low(), rate -> value(finding.metric(), rate));
        }
        return (finding.beyond() ? "over " : "") + value(finding.metric(), finding.value());
    }

    /** Returns what a finding is about, such as a region, without the mark of the simulation. */
    private static String subject(Finding finding) {
        return finding.about().replaceFirst("(^|, )" + Finding.SIMULATED + "$", "");
    }

    private static String outOf(long hits, long n, String noun) {
        return Numbers.count(hits) + " of " + Words.count(n, noun, noun + "s");
    }

    private static String interval(Finding finding) {
        Interval interval = finding.interval();
        return finding.beyond() || !interval.bounded() || interval.high() <= 0
                ? ""
                : "95% CI " + value(finding.metric(), interval.low()).replace(" per day", "") + " to "
                        + value(finding.metric(), interval.high());
    }

    private static String details(String... parts) {
        String all = Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
        return all.isEmpty() ? "" : " (" + all + ")";
    }

    /** Returns the reason for a verdict in a few words, for a tile. {@link #decided} gives the evidence. */
    public static String reason(Facts facts, CellResult result) {
        Evaluation evaluation = facts.evaluation(result);
        Status status = evaluation.status();
        if (status == Status.FRAGILE) {
            return "a " + Numbers.duration(result.toleratedPause()) + " pause risks an election";
        }
        if (status.passes() || status == Status.CONTROL) {
            return result.timeToLeader().isEmpty()
                    ? "no objective missed"
                    : "new leader in " + Words.middle(result.timeToLeader());
        }
        CriterionResult deciding = evaluation.deciding().orElseThrow();
        if (!explains(deciding)) {
            return decided(evaluation);
        }
        Finding finding = deciding.finding().orElseThrow();
        return switch (status) {
            case UNKNOWN -> finding.metric() == Metric.QUIET_TIME
                    || finding.metric() == Metric.LEADERLESS_SHARE
                            ? "steady state too short"
                            : "too few failure trials";
            case MISSES_OBJECTIVE -> (finding.metric() == Metric.WRITE_FACTOR
                    ? "write latency over its minimum"
                    : metric(finding.metric())) + ": " + value(finding) + " (limit "
                    + value(finding.metric(), finding.limit()).replace(" per day", "") + ")";
            default -> failure(facts, result, finding);
        };
    }

    private static String failure(Facts facts, CellResult result, Finding finding) {
        String topology = result.cell().world();
        return switch (finding.metric()) {
            case LEADERLESS_SHARE -> "no leader " + Numbers.percent(finding.value()) + " of the time";
            case LEADER_FOUND -> facts.world(topology).filter(world -> world.votingNodes().size() == 2)
                    .map(world -> "no quorum when one of two " + (world.nonVoters().isEmpty() ? "" : "voting ")
                            + "nodes fails")
                    .orElseGet(() -> finding(finding));
            case WRITES_GO_ON -> facts.stretched(topology)
                    ? "writes stop while " + subject(finding) + " is down"
                    : "writes stop after a leader failure";
            case SERVED_AGAIN -> "writes stop in some regions after a node failure";
            default -> finding(finding);
        };
    }

    /** Returns the evidence for a verdict. For a configuration that passes, that is the cost of a failover. */
    public static String decided(Evaluation evaluation) {
        if (evaluation.deciding().isEmpty()) {
            List<String> open = evaluation.objectives().stream().filter(CriterionResult::open).map(ObjectiveText::name)
                    .toList();
            return (evaluation.result(Criterion.STEADY_STATE).isPresent()
                    ? failover(evaluation)
                    : evaluation.result(Criterion.REGIONS_SERVED).flatMap(CriterionResult::finding)
                            .map(VerdictWords::finding).orElse("no objective missed"))
                    + (open.isEmpty() ? "" : "; not confirmed: " + Words.list(open))
                    + condition(evaluation).map(text -> "; " + text).orElse("");
        }
        return evidence(evaluation, evaluation.deciding().get());
    }

    /** Returns the evidence for a result that keeps a configuration from passing. */
    public static String evidence(Evaluation evaluation, CriterionResult deciding) {
        CellResult result = evaluation.configuration();
        if (explains(deciding)) {
            Finding finding = deciding.finding().orElseThrow();
            return finding(finding) + (deciding.missed()
                    ? simulatedFailures(result, finding)
                    : Double.isNaN(finding.value()) ? "" : ": too little for a verdict");
        }
        return switch (deciding.criterion()) {
            case SAFETY -> "a safety check failed";
            case SINGLE_POINTS -> deciding.missed() || !result.targets().required().isEmpty()
                    ? ServiceText.singlePoints(result.targets().byRole())
                    : ServiceText.untested(result.targets());
            case SCHEDULES -> deciding.missed() ? "no recovery after a schedule" : "a schedule did not run as planned";
            case RECOVERS -> "the cluster did not recover: " + deciding.obstacle();
            case TESTED -> "Longhaul stopped testing: " + deciding.obstacle().split(" \\| ")[0]
                    .replaceFirst("\\.$", "");
            case SERVES -> Numbers.percent(deciding.value()) + " of requests failed while no fault was active";
            case DOWNTIME_OBSERVED -> "too little downtime data to judge the RTO";
            case SITES_TESTED -> "an enforced RTO needs the loss of each site, but " + deciding.obstacle();
            case TOPOLOGY_MEASURED -> "required trials were skipped or discarded";
            case WRITES_CHECKED -> "some acknowledged writes could not be read back";
            default -> ObjectiveText.result(deciding);
        };
    }

    /** Returns "spurious elections ≤ 1 per day: met if ...", if a configuration that works has such a condition. */
    public static Optional<String> condition(Evaluation evaluation) {
        return evaluation.result(Criterion.SPURIOUS_ELECTIONS).filter(any -> !evaluation.status().rejects()).flatMap(
                limit -> ObjectiveText.condition(limit).map(text -> ObjectiveText.name(limit) + ": " + text));
    }

    /** Returns whether a result's finding is all that a reader needs. */
    private static boolean explains(CriterionResult result) {
        return result.finding().isPresent() && result.criterion() != Criterion.SINGLE_POINTS
                && !(result.open() && result.criterion().isObjective());
    }

    private static String failover(Evaluation evaluation) {
        CellResult result = evaluation.configuration();
        Sample failovers = result.timeToLeader();
        return (failovers.isEmpty()
                ? "time to leader was not measured"
                : "median time to leader " + Words.middle(failovers) + " (n = " + Words.n(failovers)
                        + Words.errors(result, failovers) + ")")
                + "; " + finding(steadyState(evaluation))
                + (result.twin().filter(Twin::disagrees).isPresent() ? "; the simulation disagrees" : "")
                + (result.quiet().excused()
                        ? "; host stalls left the cluster without a leader for "
                                + Numbers.percent(result.quiet().leaderlessShare()) + " of steady state"
                        : "");
    }

    /** Returns the election rate if a long simulation bounds it, and otherwise how long the steady state was. */
    private static Finding steadyState(Evaluation evaluation) {
        Optional<Finding> rate = evaluation.result(Criterion.SPURIOUS_ELECTIONS).flatMap(CriterionResult::finding);
        if (evaluation.thorough() && rate.isPresent() && rate.get().simulated()) {
            return rate.get();
        }
        return evaluation.result(Criterion.STEADY_STATE).flatMap(CriterionResult::finding).orElseThrow();
    }

    /** Adds the simulation's count where a few real failures decide the verdict. */
    private static String simulatedFailures(CellResult result, Finding finding) {
        return result.twin().stream().flatMap(twin -> twin.lostRegions().stream())
                .filter(lost -> finding.metric() == Metric.WRITES_GO_ON
                        && lost.region().equals(finding.about()))
                .findFirst().map(lost -> ", and after " + outOf(lost.unserved(), lost.losses(), "simulated failure"))
                .orElse("");
    }
}
