package dev.longhaul.chaos.client.application;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.text.Durations;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How a client library treats failures. Times are in nanoseconds.
 *
 * @param timeout for a request with all its retries
 * @param lifetime the age at which a connection is replaced
 * @param sendOnce the operations that are retried only if they cannot have reached a node
 * @param waitForNode whether an attempt that finds no connection is free, as with gRPC's wait-for-ready
 * @param renewAfter the share of its TTL after which a lease is renewed
 * @param retryOn the HTTP statuses that are retried even as refusals, and whose Retry-After replaces the backoff
 */
public record ClientPolicy(long timeout, long attemptTimeout, int retries, Backoff backoff, long lifetime,
        Set<String> sendOnce,
        boolean waitForNode, double renewAfter, Set<Integer> retryOn) {

    public static final long UNLIMITED = Long.MAX_VALUE;
    public static final long MAX_TIMEOUT = 300_000_000_000L;
    public static final int MAX_RETRIES = 1000;
    private static final int TOO_MANY_REQUESTS = 429;
    public static final ClientPolicy DEFAULT = new ClientPolicy(10_000_000_000L, UNLIMITED, 2, Backoff.parse("1s"),
            UNLIMITED,
            Set.of(), false, 0.5, Set.of());
    static final ClientPolicy ONCE = of(DEFAULT.timeout, 0);

    /** How the pause changes from one retry to the next. */
    public enum Growth {
        CONSTANT,
        LINEAR,
        EXPONENTIAL
    }

    /** The pause before the first retry is drawn between {@code min} and {@code max}. */
    public record Backoff(long min, long max, Growth growth) {

        private static final Pattern FORM = Pattern.compile("(?s)(?:(constant|linear|exponential):)?(.*)");

        /** Parses "1s" or "linear:1s..1.5s", or throws an {@link IllegalArgumentException}. */
        public static Backoff parse(String text) {
            MatchResult parts = FORM.matcher(text).results().findFirst().orElseThrow();
            List<Long> range = parts.group(2).contains(":") ? List.of(0L, 0L) : Durations.span(parts.group(2), "");
            if (range.get(0) < 1e6 || range.get(0) > range.get(1) || range.get(1) > 60e9) {
                throw new IllegalArgumentException("invalid backoff. Use a pause or a range from 1ms to 60s, such as"
                        + " 1s, linear:1s..1.5s or exponential:100ms.");
            }
            return new Backoff(range.get(0), range.get(1),
                    parts.group(1) == null ? Growth.CONSTANT : Growth.valueOf(parts.group(1).toUpperCase(Locale.ROOT)));
        }

        /** Returns the pause before a retry, counted from 1, for a draw between 0 and 1. */
        long pause(int retry, double draw) {
            return (long) ((min + draw * (max - min)) * switch (growth) {
                case CONSTANT -> 1;
                case LINEAR -> retry;
                case EXPONENTIAL -> Math.scalb(1.0, retry - 1);
            });
        }

        /** Returns the number of retries whose shortest pauses span a time. */
        int retriesFor(long nanos) {
            int retries = 0;
            long left = nanos;
            while (left > 0) {
                left -= pause(++retries, 0);
            }
            return retries;
        }
    }

    /** Returns a policy for Longhaul's own requests, which wait for a rate limit if they have retries. */
    static ClientPolicy of(long timeout, int retries) {
        return new ClientPolicy(timeout, UNLIMITED, retries, DEFAULT.backoff, UNLIMITED, Set.of(), false,
                DEFAULT.renewAfter, Set.of(TOO_MANY_REQUESTS));
    }

    ClientPolicy onNewConnections() {
        return new ClientPolicy(timeout, attemptTimeout, retries, backoff, 0, sendOnce, waitForNode, renewAfter,
                retryOn);
    }

    /** Describes the policy for a report. */
    String text() {
        return "timeout " + Numbers.duration(timeout)
                + (attemptTimeout == UNLIMITED ? "" : " (" + Numbers.duration(attemptTimeout) + " per attempt)") + ", "
                + retries + (retries == 1 ? " retry, " : " retries, ")
                + backoff.growth.name().toLowerCase(Locale.ROOT) + " backoff of " + Numbers.duration(backoff.min)
                + (backoff.min == backoff.max ? "" : " to " + Numbers.duration(backoff.max))
                + (lifetime == UNLIMITED ? "" : ", connection lifetime " + Numbers.duration(lifetime))
                + (retryOn.isEmpty()
                        ? ""
                        : retryOn.stream().sorted().map(String::valueOf)
                                .collect(Collectors.joining("/", ", also after status ", "")))
                + sendOnce.stream().sorted().map(name -> ", no retry of a sent " + name).collect(Collectors.joining());
    }
}
