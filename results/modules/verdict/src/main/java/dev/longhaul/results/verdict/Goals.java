package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.downtime.Downtime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the reader can live with, in nanoseconds; 0 is none at all.
 *
 * @param service how long nobody may be served after a failure (RTO)
 * @param loss how far back acknowledged writes may be gone (RPO)
 * @param revocation how long a withdrawn secret may go on being honoured
 * @param enforced whether missing one of them fails the run
 */
public record Goals(long service, long loss, long revocation, boolean enforced) {
    /** Name of the objective of {@link #service()}. */
    public static final String RTO = Objectives.OF_THE_DECISION.get(0);
    /** Name of the objective of {@link #loss()}. */
    public static final String RPO = Objectives.OF_THE_DECISION.get(1);
    /** Name of the objective of {@link #revocation()}. */
    public static final String REVOCATION = Objectives.OF_THE_DECISION.get(2);
    /** Name of the switch {@link #enforced()}: 1 or 0. */
    public static final String ENFORCE = Objectives.OF_THE_DECISION.get(3);
    private static final long SECOND = 1_000_000_000L;
    private static final Map<String, Long> DEFAULTS = defaults();

    private static Map<String, Long> defaults() {
        Map<String, Long> defaults = new LinkedHashMap<>();
        defaults.put(RTO, Downtime.DEFAULT_RTO);
        defaults.put(RPO, 0L);
        defaults.put(REVOCATION, 30 * SECOND);
        defaults.put(ENFORCE, 0L);
        return defaults;
    }

    /** The names of the objectives that are of this kind, the switch included. */
    public static List<String> names() {
        return List.copyOf(DEFAULTS.keySet());
    }

    /** The defaults with what the user chose; objectives of other kinds are passed over. */
    public static Goals of(Map<String, Long> chosen) {
        Map<String, Long> all = new LinkedHashMap<>(DEFAULTS);
        chosen.forEach((name, limit) -> all.computeIfPresent(name, (same, before) -> limit));
        return new Goals(all.get(RTO), all.get(RPO), all.get(REVOCATION), all.get(ENFORCE) > 0);
    }
}
