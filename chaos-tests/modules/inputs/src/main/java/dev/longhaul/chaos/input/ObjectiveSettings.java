package dev.longhaul.chaos.input;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.verdict.Criterion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The properties {@code -Dobjective.NAME}, which {@link Settings} registers. */
public final class ObjectiveSettings {

    static final long MAX_OBJECTIVE = 1_000_000;
    public static final Setting<Long> THROUGHPUT = objective("throughput", "N",
            Parsers.whole(1, ApplicationSettings.MAX))
            .help("Minimum requests per second of the application's mix, in the Throughput suite.");
    static final Setting<Long> LATENCY = objective("latency", "TIME", Parsers::duration)
            .help("Maximum p99 latency of each operation from each region, in the Operations or Throughput suite.");
    public static final Setting<Long> LOAD = objective("load", "N", Parsers.whole(1, MAX_OBJECTIVE))
            .help("Requests per second, from all sites together, that a product must "
                    + "[carry](../explanation/probes.md#stated-load). A study's `load` sets it.");

    /** A site can open 2,048 connections to one node. */
    static final int MAX_BURST = 2000;
    public static final Setting<Long> BURST = objective("burst", "N", Parsers.whole(1, MAX_BURST))
            .refusedIn(Mode.EXISTING_CLUSTER, "a burst can hang a cluster. Test a copy with -Dsystems.")
            .help("How many clients read at once in a [burst](../explanation/probes.md#bursts), after which a product "
                    + "must serve again within the RTO. A study's `load.burst` sets it.");
    private static final String TUNING_DEFAULT = " The default applies only to built-in or simulated nodes, and"
            + " only without `-Dobjective.rto`.";
    static final List<Setting<Long>> ALL = withFigures(
            objective("timeToLeader", "TIME", Parsers::duration)
                    .spelled("objective.timeToLeader", "objective.failover")
                    .help("Maximum median time to leader, such as `2s`."),
            objective("timeToFirstWrite", "TIME", Parsers::duration).shownDefault("10s")
                    .help("Maximum time from a leader failure to the next successful write, at p99. If the run has too "
                            + "few trials for a p99 (under 299), every trial must meet the limit. A single slower "
                            + "trial leaves the objective undecided." + TUNING_DEFAULT),
            objective("spuriousPerDay", "N", Parsers.whole(1, MAX_OBJECTIVE)).shownDefault("1")
                    .help("Maximum number of spurious elections per day."),
            objective("writeFactor", "N", Parsers.whole(1, MAX_OBJECTIVE)).shownDefault("3")
                    .help("Maximum write latency, relative to the fastest write that the network allows. For example, "
                            + "`3` lets writes take three times that long." + TUNING_DEFAULT),
            THROUGHPUT, LATENCY, LOAD, BURST,
            objective("rto", "TIME", Parsers::durationOrZero).shownDefault("60s")
                    .help("Recovery time objective: the longest acceptable downtime."),
            objective("rpo", "TIME", Parsers::durationOrZero).shownDefault("0")
                    .help("Recovery point objective: `5s` allows the loss of 5 seconds of "
                            + "acknowledged writes."),
            objective("revocation", "TIME", Parsers::durationOrZero).shownDefault("30s")
                    .help("How long a revoked token or a replaced secret may still be accepted."),
            objective("enforce", "on/off", (name, text) -> Choices.isOn(name, text) ? 1L : 0L)
                    .shownDefault("off")
                    .help("With `on`, the RTO, RPO, revocation, load and burst objectives decide the exit code, and "
                            + "the RTO must hold for the loss of each site."));

    private ObjectiveSettings() {
    }

    /** Returns the properties, in the order of the help. */
    public static List<Setting<?>> properties() {
        return List.copyOf(Settings.OBJECTIVES);
    }

    /** Returns the objectives that the user set, as {@code run.json} stores them. */
    public static Map<String, Long> chosen(SettingValues values) {
        Map<String, Long> objectives = new TreeMap<>();
        for (Setting<Long> objective : Settings.OBJECTIVES) {
            values.find(objective).ifPresent(
                    limit -> objectives.put(objective.name().substring(Settings.OBJECTIVE_PREFIX.length()), limit));
        }
        return objectives;
    }

    /** Adds a property for each objective that is declared with its figure. */
    @SafeVarargs
    private static List<Setting<Long>> withFigures(Setting<Long>... others) {
        List<Setting<Long>> all = new ArrayList<>();
        for (Setting<Long> other : others) {
            all.add(other);
        }
        for (Criterion criterion : Criterion.values()) {
            criterion.figure().map(figure -> (figure.unit() == Figure.Unit.NANOSECONDS
                    ? objective(criterion.key(), "TIME", Parsers::durationOrZero)
                    : objective(criterion.key(), "N", Parsers.whole(0, MAX_OBJECTIVE)))
                    .help("Limits the " + figure.definition() + ".")).ifPresent(all::add);
        }
        return List.copyOf(all);
    }

    private static Setting<Long> objective(String name, String label, Setting.Parser<Long> parser) {
        return Setting.of("Objectives", Settings.OBJECTIVE_PREFIX + name, label, parser);
    }
}
