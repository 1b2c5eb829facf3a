package dev.longhaul.chaos.input;

import dev.longhaul.chaos.client.application.Application;
import dev.longhaul.chaos.client.application.ClientPolicy;
import dev.longhaul.text.NumberText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The properties {@code -Dapp.NAME}, which {@link Settings} registers. A run without them has no application. */
public final class ApplicationSettings {

    /** Requests per second. */
    static final long MAX = 100_000;
    static final String FROM_SYSTEM = "the system's";

    public static final Setting<List<String>> OPERATIONS = of("operations", "NAMES", Parsers::words)
            .ignoredIn(Mode.SCENARIO)
            .help("The [operations](application.md) to measure one by one, or `mix`. By default, Longhaul measures the"
                    + " latency of every operation, and the throughput of the mix.");
    static final Setting<Map<String, Double>> MIX = of("mix", "WEIGHTS", ApplicationSettings::mix)
            .shownDefault(FROM_SYSTEM)
            .help("The weight of each operation, such as `read=9,login=1` or `read=90%,login=10%`. 0 leaves it out.");
    public static final Setting<Rate> RATE = of("rate", "RATE", ApplicationSettings::rate)
            .help("Runs failovers, partitions and schedules "
                    + "[under the application's load](../guides/measure-applications.md): requests per"
                    + " second from all regions together, or a share of the measured capacity, such as `50%`.");
    static final Setting<Long> MAX_RATE = of("max-rate", "N", Parsers.whole(1, MAX))
            .help("The most requests per second that the application sends, retries included. An existing cluster"
                    + " needs this property.");
    public static final Setting<Long> P99 = of("p99", "TIME", duration("1ms", "60s")).shownDefault("1s")
            .help("A rate counts as sustained if its p99 latency is within this limit.");
    public static final Setting<Double> ERRORS = of("errors", "SHARE", ApplicationSettings::share).shownDefault("1%")
            .help("A rate counts as sustained if at most this share of its requests fails.");
    public static final Setting<Long> STEP = of("step", "TIME", duration("1s", "10m")).shownDefault("3s")
            .help("How long the Throughput suite measures each rate.");
    public static final Setting<Long> TTL = of("ttl", "TIME", duration("1s", "5m")).shownDefault("10s")
            .help("The TTL of the leases or tokens that the application keeps renewing, in whole seconds.");
    static final Setting<Long> TIMEOUT = of("timeout", "TIME", duration("1ms", "5m")).shownDefault(FROM_SYSTEM)
            .help("The time limit of a request with all its retries.");
    static final Setting<Long> ATTEMPT_TIMEOUT = of("attempt-timeout", "TIME", duration("1ms", "5m"))
            .shownDefault(FROM_SYSTEM).help("The time after which an attempt that hangs is retried.");
    static final Setting<Long> RETRIES = of("retries", "N", Parsers.whole(0, ClientPolicy.MAX_RETRIES))
            .shownDefault(FROM_SYSTEM).help("How often a request is retried during a fault.");
    static final Setting<ClientPolicy.Backoff> BACKOFF = of("backoff", "PAUSE", ApplicationSettings::backoff)
            .shownDefault(FROM_SYSTEM)
            .help("The pause before a retry, such as `1s`, `linear:1s..1.5s` or `exponential:100ms`.");
    static final Setting<Long> LIFETIME = of("connection-lifetime", "TIME", Parsers::durationOrZero)
            .shownDefault(FROM_SYSTEM)
            .help("The age at which an HTTP connection is replaced. With `0`, each request opens a new one.");

    static final List<Setting<?>> ALL = List.of(OPERATIONS, MIX, RATE, MAX_RATE, P99, ERRORS, STEP, TTL, TIMEOUT,
            ATTEMPT_TIMEOUT,
            RETRIES, BACKOFF, LIFETIME);

    /** Either requests per second or a share of the capacity. The other is 0. */
    public record Rate(long perSecond, double share) {}

    private ApplicationSettings() {
    }

    private static <T> Setting<T> of(String name, String label, Setting.Parser<T> parser) {
        return Setting.of("Application", "app." + name, label, parser)
                .refusedIn(Mode.CHAOS, "chaos mode runs no application. Use 'longhaul run'.");
    }

    private static Setting.Parser<Long> duration(String min, String max) {
        return (name, text) -> {
            long nanos = Parsers.duration(name, text);
            if (nanos < Parsers.duration(name, min) || nanos > Parsers.duration(name, max)) {
                throw new BadChoice(name, text, "out of range. Use " + min + " to " + max + ".");
            }
            return nanos;
        };
    }

    private static double share(String name, String text) {
        double percent = text.endsWith("%") ? NumberText.decimal(text.replaceFirst(" ?%$", "")).orElse(-1) : -1;
        if (percent < 0 || percent > 100) {
            throw new BadChoice(name, text, "invalid share. Use a percentage of at most 100%.");
        }
        return percent / 100;
    }

    private static Rate rate(String name, String text) {
        Rate rate = text.endsWith("%") ? new Rate(0, share(name, text)) : new Rate(NumberText.whole(text).orElse(0), 0);
        if (rate.share == 0 && (rate.perSecond < 1 || rate.perSecond > MAX)) {
            throw new BadChoice(name, text, "invalid rate. Use 1 to " + MAX + " requests per second, or a share of the"
                    + " capacity, such as 50%.");
        }
        return rate;
    }

    private static Map<String, Double> mix(String name, String text) {
        Map<String, String> weights = new TreeMap<>();
        for (String word : Parsers.words(name, text)) {
            String[] sides = word.split("=", 2);
            if (weights.put(sides[0].strip(), sides.length == 1 ? "1" : sides[1].strip()) != null) {
                throw new BadChoice(name, word, "this operation has two weights. Keep only one.");
            }
        }
        try {
            return Application.weights(weights);
        } catch (IllegalArgumentException invalid) {
            throw new BadChoice(name, text, invalid.getMessage());
        }
    }

    private static ClientPolicy.Backoff backoff(String name, String text) {
        try {
            return ClientPolicy.Backoff.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw new BadChoice(name, text, invalid.getMessage());
        }
    }
}
