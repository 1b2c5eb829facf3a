package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.Sensor;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a configuration is judged by. Of several that give the same status, the first one is the reason for it. A
 * constant with a {@link Figure} is a whole objective: its property, verdict and text follow from it.
 */
public enum Criterion {
    SAFETY("safety", Role.SAFETY, Metric.VIOLATIONS),
    STEADY_STATE("steadyState", Role.REQUIREMENT, Metric.QUIET_TIME),
    KEEPS_LEADER("keepsLeader", Role.REQUIREMENT, Metric.LEADERLESS_SHARE),
    ELECTS_LEADER("electsLeader", Role.REQUIREMENT, Metric.LEADER_FOUND),
    WRITES_RESUME("writesResume", Role.REQUIREMENT, Metric.WRITES_GO_ON),
    REGIONS_SERVED("regionsServed", Role.REQUIREMENT, Metric.SERVED_AGAIN),
    SINGLE_POINTS("singlePoints", Role.REQUIREMENT, Metric.SINGLE_POINTS),
    /** The schedules ran as planned, and the cluster recovered from each. */
    SCHEDULES("schedules", Role.REQUIREMENT, null),
    /** The cluster served again after each heal, and its nodes rejoined. Only a miss is listed. */
    RECOVERS("recovers", Role.REQUIREMENT, null),
    /** Longhaul did not give up on the configuration. Only a doubt is listed. */
    TESTED("tested", Role.REQUIREMENT, null),
    /** Few requests fail while no fault is active. Only a doubt is listed, because Longhaul's load may be the cause. */
    SERVES("serves", Role.REQUIREMENT, null),
    /** A kill, or the schedule of a scenario, was observed for long enough to judge it by the RTO. */
    DOWNTIME_OBSERVED("downtimeObserved", Role.REQUIREMENT, null),
    /** Every acknowledged probe write could be read back. Only a doubt is listed. */
    WRITES_CHECKED("writesChecked", Role.REQUIREMENT, null),
    /** Each site was lost, as an enforced RTO requires. Only a doubt is listed. */
    SITES_TESTED("sitesTested", Role.REQUIREMENT, null),
    /** The topology has the valid failover trials that the run planned. Only a doubt is listed. */
    TOPOLOGY_MEASURED("topologyMeasured", Role.REQUIREMENT, null),
    RTO("rto", Role.SERVICE_OBJECTIVE, null, Needs.FAULTS),
    RPO("rpo", Role.SERVICE_OBJECTIVE, null, Needs.FAULTS),
    REVOCATION("revocation", Role.SERVICE_OBJECTIVE, null,
            new Needs(TrialKind.WITHDRAWAL::equals, "the Revocation suite")),
    /** Like a service objective, it is enforced only with {@code -Dobjective.enforce=on}. */
    LOAD("load", Role.TUNING_OBJECTIVE, Metric.SERVED_LOAD),
    /** The user states the number of clients, and the limit is the RTO. It is enforced like the load. */
    BURST("burst", Role.TUNING_OBJECTIVE, Metric.BURST_RECOVERY,
            new Needs(TrialKind.BURST::equals, "a product in containers")),
    SPURIOUS_ELECTIONS("spuriousPerDay", Role.TUNING_OBJECTIVE, Metric.SPURIOUS_PER_DAY,
            new Needs(kind -> kind != TrialKind.COLD_START && kind != TrialKind.BURST && !kind.movesData()
                    && !kind.measuresApplication(),
                    "the ElectionFrequency suite")),
    TIME_TO_FIRST_WRITE("timeToFirstWrite", Role.TUNING_OBJECTIVE, Metric.TIME_TO_FIRST_WRITE, Needs.FAILOVERS),
    WRITE_FACTOR("writeFactor", Role.TUNING_OBJECTIVE, Metric.WRITE_FACTOR,
            new Needs(TrialKind.WRITES::equals, "the WriteLatency suite")),
    TIME_TO_LEADER("timeToLeader", Role.TUNING_OBJECTIVE, Metric.TIME_TO_LEADER, Needs.FAILOVERS),
    THROUGHPUT("throughput", Role.TUNING_OBJECTIVE, Metric.THROUGHPUT,
            new Needs(TrialKind.THROUGHPUT::equals, "the Throughput suite")),
    LATENCY("latency", Role.TUNING_OBJECTIVE, Metric.OPERATION_LATENCY,
            new Needs(TrialKind.OPERATIONS::equals, "the Operations or Throughput suite")),
    DEGRADED("degraded", Figures.DEGRADED_LATENCY, Needs.FAULTS);

    /** What a miss means. */
    public enum Role {
        /** The configuration is unsafe. */
        SAFETY,
        /** The configuration does not work. */
        REQUIREMENT,
        /** A single trial can miss it. It is enforced with {@code -Dobjective.enforce=on}. */
        SERVICE_OBJECTIVE,
        /** It limits a statistic of all trials, and is enforced whenever the user sets it. */
        TUNING_OBJECTIVE
    }

    /** The trials that can measure an objective, and their name in a message. */
    record Needs(Predicate<TrialKind> trials, String text) {
        static final Needs FAULTS = new Needs(Downtime::measures, "a failover or a schedule");
        static final Needs FAILOVERS = new Needs(kind -> kind == TrialKind.KILL || kind == TrialKind.CUT_OFF,
                "the kills or partitions of the TimeToLeader suite");
    }

    final Needs needs;
    private final String key;
    private final Role role;
    private final Metric metric;
    private final Figure figure;

    Criterion(String key, Role role, Metric metric) {
        this(key, role, metric, null);
    }

    Criterion(String key, Role role, Metric metric, Needs needs) {
        this(key, role, metric, needs, null);
    }

    /** An upper limit on a time or a count. The figure's statistic says whether one trial can miss it. */
    Criterion(String key, Figure figure, Needs needs) {
        this(key, Role.TUNING_OBJECTIVE, null, needs, figure);
    }

    Criterion(String key, Role role, Metric metric, Needs needs, Figure figure) {
        this.key = key;
        this.role = role;
        this.metric = metric;
        this.needs = needs;
        this.figure = figure;
    }

    /** Returns the figure that this objective limits, unless a finding or a claim decides it. */
    public Optional<Figure> figure() {
        return Optional.ofNullable(figure);
    }

    /** Returns the evidence without which an objective is not measured. */
    public Sensor sensor() {
        return switch (this) {
            case SPURIOUS_ELECTIONS, TIME_TO_LEADER -> Sensor.LEADER;
            case RPO -> Sensor.READ_BACK;
            case REVOCATION -> Sensor.ACCESSES;
            case THROUGHPUT, LATENCY -> Sensor.APPLICATION;
            default -> figure().map(Figure::sensor).orElse(Sensor.REQUESTS);
        };
    }

    static Criterion of(Metric metric) {
        return Stream.of(values()).filter(one -> one.metric == metric).findFirst().orElseThrow();
    }

    /** Returns the objectives that the user set for a run. */
    public static List<Criterion> chosen(RunHeader run) {
        return Stream.of(values()).filter(one -> one.isObjective() && run.objectives().containsKey(one.key)).toList();
    }

    /** Returns the name in exports. For an objective, it is the NAME of {@code -Dobjective.NAME}. */
    public String key() {
        return key;
    }

    public Role role() {
        return role;
    }

    /** Returns the metric of the finding that decides this criterion, if a finding does. */
    public Optional<Metric> metric() {
        return Optional.ofNullable(metric);
    }

    public boolean isObjective() {
        return role == Role.SERVICE_OBJECTIVE || role == Role.TUNING_OBJECTIVE;
    }
}
