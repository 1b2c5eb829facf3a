package dev.longhaul.results.figure;

import dev.longhaul.results.figure.Figure.Scope;
import dev.longhaul.results.figure.Figure.Statistic;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.SlowPeriod;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every figure, in the order of the columns. To add one, declare a constant after the others. It then appears in
 * {@code summary.csv}, {@code metrics.json}, {@code longhaul compare} and the report's list of figures. A headline
 * figure also appears in the summary tables of the console and the pages.
 */
public final class Figures {
    /** The note of a figure that no trial could have shown. */
    public static final String NOT_TESTED = "not tested";

    private static final List<Figure> ALL = new ArrayList<>();
    private static final List<Figure> HEADLINE = new ArrayList<>();
    private static final List<TrialKind> FAULTS = List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS);

    public static final Figure TIME_TO_LEADER = headline(new Figure("time-to-leader", "Time to leader",
            "median time until a quorum follows a new leader, over all kills and partitions of the leader",
            Statistic.MEDIAN, Sensor.LEADER, Scope.of("kill or partition"),
            set -> set.ofLeader(FigureValue.of(set.timeToLeader()))));
    /** After a kill, a partition and a region loss. */
    public static final List<Figure> WRITE_DOWNTIME = FAULTS.stream().map(fault -> headline(downtime(fault, true)))
            .toList();
    public static final List<Figure> READ_DOWNTIME = FAULTS.stream().map(fault -> headline(downtime(fault, false)))
            .toList();
    public static final Figure SCHEDULE_DOWNTIME = detail(new Figure("write-downtime-schedule", "Write downtime",
            "longest time for which connected clients cannot write during a schedule", Statistic.MAXIMUM,
            Sensor.REQUESTS,
            Scope.of("during a schedule"), set -> FigureValue.of(set.scheduleDowntime(true))));
    public static final Figure SERVICE_RECOVERY = headline(new Figure("recovery-service", "Recovery of service",
            "median time from the heal until the affected nodes serve clients again", Statistic.MEDIAN, Sensor.REJOIN,
            Scope.ALL,
            set -> set.recoveryTime(Stage.SERVICE)));
    public static final Figure REDUNDANCY_RECOVERY = headline(new Figure("recovery-redundancy",
            "Recovery of redundancy", "median time from the heal until the cluster can survive another failure",
            Statistic.MEDIAN, Sensor.REJOIN, Scope.ALL, set -> set.recoveryTime(Stage.REDUNDANCY)));
    public static final Figure CATCH_UP = headline(new Figure("catch-up", "Catch-up",
            "median time that a follower needs to catch up from a snapshot", Statistic.MEDIAN, Sensor.TRANSFER,
            Scope.of("of a follower"), set -> set.transfers().stream().filter(one -> one.kind() == TrialKind.CATCH_UP)
                    .findFirst().map(one -> FigureValue.of(one.times())).orElse(FigureValue.NONE)));
    public static final Figure WRITE_LATENCY = headline(new Figure("write-latency", "Write latency",
            "median time that a write takes, for the client region and leader region where writes are slowest",
            Statistic.MEDIAN, Sensor.REQUESTS, Scope.of("slowest region"), set -> FigureValue.of(set.writeLatency())
                    .with(FailedWrites.of(set.result()).map(FailedWrites::note).orElse(""))));
    public static final Figure SPURIOUS_ELECTIONS = headline(new Figure("spurious-elections", "Spurious elections",
            "elections in steady state that Longhaul did not cause", Statistic.EVENTS, Sensor.LEADER, Scope.ALL,
            set -> set.spuriousElections().map(found -> FigureValue.of(found.rate(), found.simulated()))
                    .orElse(FigureValue.NONE)));
    public static final Figure SPLIT_BRAIN = headline(new Figure("split-brain", "Split-brain",
            "longest time for which an old leader served requests after a new leader was elected", Statistic.MAXIMUM,
            Sensor.LEADER,
            Scope.ALL, FigureSet::splitBrain));
    public static final Figure LOST_WRITES = headline(new Figure("lost-writes", "Lost writes",
            "acknowledged writes that a later read did not find, of those that were checked", Statistic.TOTAL,
            Sensor.READ_BACK,
            Scope.ALL,
            set -> FigureValue.counted(set.lostWrites().lost(), set.lostWrites().checked()).with(set.lossCaveat())));
    public static final Figure REVOCATION_DELAY = detail(new Figure("revocation-delay", "Revocation delay",
            "longest time for which a revoked token or a replaced secret still worked", Statistic.MAXIMUM,
            Sensor.ACCESSES, Scope.ALL,
            set -> FigureValue.of(set.revocationDelay())));
    /** No headline, because it depends on the client timeout and on how long the trial keeps the node down. */
    public static final Figure FAILED_REQUESTS = detail(new Figure("failed-requests", "Failed requests",
            "share of requests that were refused or timed out, from a leader kill until the restart",
            Statistic.PROPORTION, Sensor.REQUESTS, Scope.after(TrialKind.KILL),
            set -> set.disruptions().failedAfterKill()));
    public static final Figure SCHEDULE_READ_DOWNTIME = detail(new Figure("read-downtime-schedule", "Read downtime",
            "longest time for which connected clients cannot read during a schedule", Statistic.MAXIMUM,
            Sensor.REQUESTS,
            Scope.of("during a schedule"), set -> FigureValue.of(set.scheduleDowntime(false))));
    public static final Figure PARTIAL_OUTAGE = detail(new Figure("partial-outage", "Partial outage",
            "longest time for which some probes kept failing while others succeeded; it counts as downtime",
            Statistic.MAXIMUM, Sensor.PROBES, Scope.ALL, set -> set.disruptions()
                    .ofProbes(set.disruptions().partialOutages().stream().map(outage -> outage.length().sample()))));
    public static final Figure THROUGHPUT = headline(new Figure("throughput", "Throughput",
            "highest rate of the application's mix within the latency and error limits", Statistic.RATE,
            Sensor.APPLICATION, Scope.ALL,
            set -> set.application().throughput()));
    public static final Figure OPERATION_LATENCY = headline(new Figure("operation-latency", "Operation p99",
            "p99 latency of the slowest operation from the slowest region, under a light load", Statistic.MAXIMUM,
            Sensor.APPLICATION,
            Scope.ALL, set -> set.application().slowestP99()));
    public static final Figure FAILED_DESPITE_RETRIES = detail(
            new Figure("failed-despite-retries", "Failed despite retries",
                    "the application's requests that failed with all their retries", Statistic.TOTAL,
                    Sensor.APPLICATION,
                    Scope.ALL, set -> set.application().impacts().failed()));
    public static final Figure EXPIRED_LEASES = detail(new Figure("expired-leases", "Expired leases",
            "leases and tokens that expired although the application renewed them", Statistic.TOTAL, Sensor.APPLICATION,
            Scope.ALL, set -> set.application().impacts().expired()));
    public static final Figure WATCH_SILENCE = detail(new Figure("watch-silence", "Watch silence",
            "longest time between two events of a watch", Statistic.MAXIMUM, Sensor.APPLICATION,
            Scope.ALL, set -> set.application().impacts().watchSilence()));
    public static final Figure BACKLOG = detail(new Figure("backlog", "Backlog cleared after",
            "longest time for which the application's requests kept failing or waiting", Statistic.MAXIMUM,
            Sensor.APPLICATION,
            Scope.ALL, set -> set.application().impacts().backlog()));
    public static final Figure RETRY_BUDGET = detail(new Figure("retry-budget", "Retry budget",
            "longest time for which an operation had to be retried", Statistic.MAXIMUM, Sensor.APPLICATION,
            Scope.ALL, set -> set.application().impacts().retryBudget()));
    public static final Figure MINIMUM_TTL = detail(new Figure("minimum-ttl", "Minimum TTL",
            "TTL with which every lease would have survived every fault", Statistic.MAXIMUM, Sensor.APPLICATION,
            Scope.ALL, set -> set.application().impacts().minimumTtl()));

    public static final Figure PLANNED_DOWNTIME = headline(new Figure("planned-downtime", "Planned downtime",
            "longest time for which a step of planned maintenance kept clients from writing", Statistic.MAXIMUM,
            Sensor.REQUESTS,
            Scope.ALL, set -> FigureValue.of(ProcedureRun.downtime(set.procedures(), true))));

    public static final Figure BACKGROUND_ERRORS = detail(new Figure("background-errors", "Background errors",
            "share of probes that failed outside all outages", Statistic.PROPORTION, Sensor.PROBES, Scope.ALL,
            set -> set.disruptions().backgroundErrors()));

    public static final Figure DEGRADED_LATENCY = detail(new Figure("degraded-latency", "Degraded latency",
            "longest time for which requests succeeded, but far more slowly than usual", Statistic.MAXIMUM,
            Sensor.PROBES, Scope.ALL,
            set -> set.disruptions().ofProbes(set.disruptions().slowPeriods().stream().limit(1)
                    .map(SlowPeriod::length))));

    public static final Figure UNEXPLAINED_OUTAGE = detail(new Figure("unexplained-outage", "Unexplained outage",
            "longest outage that no fault, heal, operator step or overload of the host explains", Statistic.MAXIMUM,
            Sensor.PROBES,
            Scope.ALL, set -> set.disruptions().ofProbes(set.disruptions().outages(Cause.Type.UNKNOWN).stream()
                    .limit(1).map(outage -> outage.length().upperBound()))));

    public static final Figure TOLERANCE = beside(WRITE_DOWNTIME, new Figure("tolerance", "Tolerance",
            "length at which a silence of the leader's links starts to cause elections", Statistic.THRESHOLD,
            Sensor.INJECTIONS,
            Scope.of("leader silence"), FigureSet::toleratedSilence));
    public static final Figure EXPECTED_ELECTIONS = headline(new Figure("expected-elections", "Expected elections",
            "spurious elections a month that the topology's disturbances would cause", Statistic.EXPECTED_COUNT,
            Sensor.EXPOSURE,
            Scope.of("a month"), set -> set.forecast()
                    .map(one -> FigureValue.of(one.elections(Forecast.MONTH), one.simulated()))
                    .orElse(FigureValue.NONE)));
    public static final Figure EXPECTED_DOWNTIME = headline(new Figure("expected-downtime", "Expected downtime",
            "write downtime a year that the topology's disturbances and failures would cause", Statistic.EXPECTED_TIME,
            Sensor.EXPOSURE,
            Scope.of("a year"), set -> set.forecast().filter(Forecast::hasDowntime)
                    .map(one -> FigureValue.of(one.downtime(), one.simulated())
                            .with(one.isBalanced() ? "" : "without real failures"))
                    .orElse(FigureValue.NONE)));

    public static final Figure LOGIN_DOWNTIME = detail(new Figure("login-downtime", "Login downtime",
            "longest time for which the probes prove that clients could not log in", Statistic.MAXIMUM, Sensor.PROBES,
            Scope.ALL, set -> FigureValue.of(set.disruptions().withLogins().flatMap(trial -> trial.logins().stream())
                    .map(Wait::sample).reduce(Sample.EMPTY, Sample::plus))));
    public static final Figure STALE_READ_AGE = detail(new Figure("stale-read-age", "Stale read age",
            "longest time for which an ordinary read missed an acknowledged write", Statistic.MAXIMUM,
            Sensor.REQUESTS, Scope.ALL, StaleReadAge::of));

    /** Has the trials of {@link #TIME_TO_LEADER}, beside which the summary shows it. */
    public static final Figure FAILOVER_DOWNTIME = beside(List.of(TIME_TO_LEADER), new Figure("write-downtime-failover",
            "Write downtime", "median time for which clients cannot write, over all kills and partitions of the leader",
            Statistic.MEDIAN, Sensor.REQUESTS, TIME_TO_LEADER.scope(),
            set -> FigureValue.of(FigureSet.LEADER_FAILURES.stream().map(set::writeDowntime).reduce(Sample.EMPTY,
                    Sample::plus))));

    public static final Figure READ_LATENCY = detail(new Figure("read-latency", "Read latency",
            "median time that a read takes without a fault, for the slowest measured pair of client and leader region",
            Statistic.MEDIAN, Sensor.REQUESTS, Scope.of("slowest region"), ReadLatency::of));
    public static final Figure LOGIN_LATENCY = detail(new Figure("login-latency", "Login latency",
            "median time that a login takes without a fault, for the slowest measured pair of client and leader region",
            Statistic.MEDIAN, Sensor.PROBES, Scope.of("slowest region"), ReadLatency::ofLogins));

    private Figures() {
    }

    public static List<Figure> all() {
        return List.copyOf(ALL);
    }

    /** Returns whether the summary tables show a figure. */
    public static boolean isHeadline(Figure figure) {
        return HEADLINE.contains(figure);
    }

    /**
     * Returns the columns of a summary table: the headline figures that some row has, each for its first fault.
     *
     * @param elsewhere figures to leave out, for every fault
     */
    public static List<Figure> columns(List<FigureSet> rows, Figure... elsewhere) {
        Set<String> labels = Stream.of(elsewhere).map(Figure::label).collect(Collectors.toCollection(HashSet::new));
        List<Figure> columns = new ArrayList<>();
        for (Figure figure : HEADLINE) {
            if (rows.stream().anyMatch(row -> isShown(figure, row)) && labels.add(figure.label())) {
                columns.add(figure);
            }
        }
        return columns;
    }

    /** After a partition, a missing column would suggest that there was no split-brain. */
    private static boolean isShown(Figure figure, FigureSet row) {
        FigureValue value = row.get(figure);
        return value.measured() || value.note().equals(NOT_TESTED) && row.result().splitBrain().stream()
                .anyMatch(split -> split.kind() == TrialKind.CUT_OFF && split.trials() > 0);
    }

    /** Returns the write downtime after any fault, registered or not. */
    public static Figure writeDowntime(TrialKind fault) {
        return FAULTS.contains(fault) ? WRITE_DOWNTIME.get(FAULTS.indexOf(fault)) : downtime(fault, true);
    }

    /** Returns the time to leader after one kind of fault. */
    public static Figure timeToLeader(TrialKind fault) {
        return new Figure(key(TIME_TO_LEADER.key(), fault), TIME_TO_LEADER.label(),
                "median time until a quorum follows a new leader", Statistic.MEDIAN, Sensor.LEADER, Scope.after(fault),
                set -> FigureValue.of(set.timeToLeader(fault)));
    }

    private static Figure downtime(TrialKind fault, boolean writes) {
        String verb = writes ? "write" : "read";
        return new Figure(key(verb + "-downtime", fault), writes ? "Write downtime" : "Read downtime",
                "median time for which clients cannot " + verb + " after a " + fault.label(), Statistic.MEDIAN,
                Sensor.REQUESTS,
                Scope.after(fault), set -> set.downtime(fault, writes));
    }

    private static String key(String figure, TrialKind fault) {
        return figure + "-" + fault.name().toLowerCase(Locale.ROOT);
    }

    private static Figure headline(Figure figure) {
        HEADLINE.add(figure);
        return detail(figure);
    }

    /** Adds a headline figure whose column follows those of some others. */
    private static Figure beside(List<Figure> others, Figure figure) {
        HEADLINE.add(HEADLINE.indexOf(others.get(others.size() - 1)) + 1, figure);
        return detail(figure);
    }

    private static Figure detail(Figure figure) {
        ALL.add(figure);
        return figure;
    }
}
