package dev.longhaul.results.verdict;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The limits behind the verdicts. Violations of safety are no objective: there is no limit to change. */
public final class Objectives {
    /** Names as the user writes them. */
    private static final Map<String, Metric> NAMES = names();
    /** The service objectives and their switch. They do not affect a {@link Verdict}. */
    public static final List<String> OF_THE_DECISION = List.of("rto", "rpo", "revocation", "enforce");

    private static final double DAY_SPURIOUS = 1;
    private static final double FIRST_WRITE = 10e9;
    private static final double WRITE_FACTOR = 3;

    private Objectives() {
    }

    /**
     * The defaults with what the user chose.
     *
     * @param chosen name to limit; those {@link #OF_THE_DECISION} are passed over: {@code timeToLeader} and {@code timeToFirstWrite} in ns, {@code spuriousPerDay} elections,
     *            {@code writeFactor} times the lower bound
     * @throws IllegalArgumentException for another name, or a limit that is not positive
     */
    public static List<Objective> of(Map<String, Long> chosen) {
        Map<Metric, Objective> result = new LinkedHashMap<>();
        result.put(Metric.SPURIOUS_PER_DAY, new Objective(Metric.SPURIOUS_PER_DAY, DAY_SPURIOUS, false));
        // The user's RTO replaces the default limits on downtime and latency.
        if (!chosen.containsKey(Goals.RTO)) {
            result.put(Metric.TIME_TO_FIRST_WRITE, new Objective(Metric.TIME_TO_FIRST_WRITE, FIRST_WRITE, false));
            result.put(Metric.WRITE_FACTOR, new Objective(Metric.WRITE_FACTOR, WRITE_FACTOR, false));
        }
        chosen.forEach((name, limit) -> {
            if (OF_THE_DECISION.contains(name) || !NAMES.containsKey(name)
                    && Stream.of(Criterion.values()).anyMatch(one -> one.isObjective() && one.key().equals(name))) {
                return;
            }
            Metric metric = NAMES.get(name);
            if (metric == null) {
                throw new IllegalArgumentException(
                        "unknown objective '" + name + "'. Use one of " + NAMES.keySet());
            }
            if (limit <= 0) {
                throw new IllegalArgumentException(
                        "objective " + name + " is " + limit + ", but must be greater than 0");
            }
            result.put(metric, new Objective(metric, limit, true));
        });
        return List.copyOf(result.values());
    }

    private static Map<String, Metric> names() {
        Map<String, Metric> names = new LinkedHashMap<>();
        names.put("timeToLeader", Metric.TIME_TO_LEADER);
        names.put("timeToFirstWrite", Metric.TIME_TO_FIRST_WRITE);
        names.put("spuriousPerDay", Metric.SPURIOUS_PER_DAY);
        names.put("writeFactor", Metric.WRITE_FACTOR);
        return names;
    }
}
