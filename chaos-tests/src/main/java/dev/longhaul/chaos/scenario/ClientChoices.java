package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.workload.KeyDistribution;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.text.NumberText;
import java.util.Map;
import java.util.OptionalLong;

/** What {@code -Dworkload} and {@code -Dclient.*} take: the clients of trials that do not say it themselves. */
final class ClientChoices {
    static final String KIND = "workload";
    static final String RATE = "client.rate";
    static final String KEYS = "client.keys";
    /** Of {@link #KEYS}: each region has the usual number of its own. */
    static final String OWN_KEYS = "own";
    static final String TIMEOUT = "client.timeout";
    /** Operations a second. */
    private static final double USUAL_RATE = 20;
    private static final int USUAL_KEYS = 4;
    /** Where a system of the run needs them. */
    static final int MANY_KEYS = 100;
    private static final int MOST_KEYS = 1000;
    private static final long SECOND = 1_000_000_000L;
    private static final long USUAL_TIMEOUT = 2 * SECOND;
    private static final double LEAST_RATE = 0.1;
    private static final double MOST_RATE = 1000;
    private static final long MOST_TIMEOUT = 60 * SECOND;
    /** What clients do unless somebody wants it otherwise. */
    static final Workload USUAL = usual(Workload.Kind.MIXED);

    private ClientChoices() {
    }

    /**
     * Reads the choice.
     *
     * @param given all properties
     * @throws BadChoice naming the property, the value and what would be right
     */
    static Workload of(Map<String, String> given) {
        Workload shared = workload(kind(given),
                given.containsKey(RATE) ? rate(given.get(RATE).strip()) : USUAL_RATE,
                given.containsKey(KEYS) && !areOwn(given) ? keys(given.get(KEYS).strip()) : USUAL_KEYS,
                given.containsKey(TIMEOUT) ? timeout(given.get(TIMEOUT).strip()) : USUAL_TIMEOUT);
        return areOwn(given) ? shared.spread(new KeyDistribution.Own()) : shared;
    }

    private static boolean areOwn(Map<String, String> given) {
        return given.getOrDefault(KEYS, "").strip().equals(OWN_KEYS);
    }

    /** The workload's name. */
    static Workload.Kind kind(Map<String, String> given) {
        return given.containsKey(KIND)
                ? Workload.Kind.of(Choices.oneOf(KIND, given.get(KIND).strip(), Workload.Kind.names()))
                : Workload.Kind.MIXED;
    }

    /** The same with another workload. */
    static Workload usual(Workload.Kind kind) {
        return workload(kind, USUAL_RATE, USUAL_KEYS, USUAL_TIMEOUT);
    }

    private static Workload workload(Workload.Kind kind, double rate, int keys, long timeout) {
        return Workload.of(kind, rate, "").onKeys(keys).withOpTimeout(timeout);
    }

    private static double rate(String value) {
        double rate = NumberText.decimal(value).orElse(0);
        if (rate < LEAST_RATE || rate > MOST_RATE) {
            throw new BadChoice(RATE, value, "invalid rate. Use 0.1 to 1000 requests per second.");
        }
        return rate;
    }

    private static int keys(String value) {
        OptionalLong keys = NumberText.whole(value);
        if (keys.isEmpty() || keys.getAsLong() < 1 || keys.getAsLong() > MOST_KEYS) {
            throw new BadChoice(KEYS, value,
                    "invalid number of keys. Use a whole number from 1 to 1000, or '" + OWN_KEYS + "'.");
        }
        return (int) keys.getAsLong();
    }

    private static long timeout(String value) {
        long nanos = GivenProperties.duration(TIMEOUT, value);
        if (nanos > MOST_TIMEOUT) {
            throw new BadChoice(TIMEOUT, value, "the client timeout can be at most 60s.");
        }
        return nanos;
    }
}
