package dev.longhaul.results.figure;

import java.util.Map;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.LoadStep;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The result of one search for the highest sustained rate.
 *
 * @param rate in requests per second; 0 if no step passed
 */
public record Capacity(String load, long rate, Limit limit, List<LoadStep> steps) {

    /** Failed steps up to this factor above the result show what limited it. */
    private static final double NEARBY = 1.25;
    private static final double NEARLY_ALL = 0.9;

    /** What kept the rate from being higher. */
    public enum Limit {
        /** The host had room, and the same system was clearly faster with shorter RTTs. */
        NETWORK,
        /** The host had room, so it was the network, the disks or the product itself. */
        CLUSTER,
        /** The product refused requests at once, as a rate limit does. */
        REJECTIONS,
        HOST,
        CLIENT,
        RATE_CAP,
        /** The load of the host could not be read. */
        UNKNOWN
    }

    /** @param stalled whether the harness or the links stalled during a step */
    static Capacity of(List<LoadStep> steps, Predicate<LoadStep> stalled) {
        long rate = rate(steps);
        List<LoadStep> above = steps.stream().filter(step -> step.rate() > rate && !step.passed()).toList();
        double last = NEARBY * above.stream().mapToLong(LoadStep::rate).min().orElse(0);
        List<Limit> causes = above.stream().filter(step -> step.rate() <= last).map(step -> limit(step, stalled))
                .toList();
        return new Capacity(steps.get(0).load(), rate,
                Stream.of(Limit.REJECTIONS, Limit.HOST, Limit.CLIENT, Limit.UNKNOWN, Limit.CLUSTER)
                        .filter(causes::contains).findFirst().orElse(Limit.RATE_CAP),
                steps);
    }

    /** Returns the highest rate that passed, unless a later step failed at that rate or a lower one. */
    public static long rate(List<LoadStep> steps) {
        long best = 0;
        long failed = Long.MAX_VALUE;
        for (int i = steps.size() - 1; i >= 0; i--) {
            LoadStep step = steps.get(i);
            failed = step.passed() ? failed : Math.min(failed, step.rate());
            best = step.rate() < failed ? Math.max(best, step.rate()) : best;
        }
        return best;
    }

    /** Returns whether quick refusals failed a step. A busy host can cause a 503 too, but then the rest is slow. */
    public static boolean isRejected(LoadStep step) {
        boolean quick = step.requests().succeeded() > 0 && step.requests().p99() <= step.p99Limit() / 2;
        long refused = step.statuses().entrySet().stream()
                .filter(status -> status.getKey().startsWith("4") || status.getKey().equals(Measurement.REFUSED)
                        || quick && status.getKey().equals("503"))
                .mapToLong(Map.Entry::getValue).sum();
        return step.result() == LoadStep.Result.ERRORS && refused > NEARLY_ALL * step.requests().failed();
    }

    /** Returns the failed requests of all steps by their status. */
    public Map<String, Long> statuses() {
        return Impacts.sum(steps.stream().map(LoadStep::statuses));
    }

    private static Limit limit(LoadStep step, Predicate<LoadStep> stalled) {
        if (isRejected(step)) {
            return Limit.REJECTIONS;
        }
        if (step.hostCpu() > LoadStep.SATURATED || stalled.test(step)) {
            return Limit.HOST;
        }
        if (step.result() == LoadStep.Result.CLIENT) {
            return Limit.CLIENT;
        }
        return step.hostCpu() < 0 ? Limit.UNKNOWN : Limit.CLUSTER;
    }

    /** Blames the network if the same load went clearly further without it. */
    Capacity beside(Capacity local) {
        return limit == Limit.CLUSTER && local.rate > NEARBY * rate
                ? new Capacity(load, rate, Limit.NETWORK, steps)
                : this;
    }

    /** Returns whether the system may sustain more. Such a result ranks nothing, and misses no objective. */
    public boolean lowerBound() {
        return limit != Limit.NETWORK && limit != Limit.CLUSTER && limit != Limit.REJECTIONS;
    }

    /** Returns the number of requests at the reported rate. */
    public long requests() {
        return steps.stream().filter(step -> step.passed() && step.rate() == rate)
                .mapToLong(step -> step.requests().total()).sum();
    }
}
