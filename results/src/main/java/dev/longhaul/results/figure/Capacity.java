package dev.longhaul.results.figure;

import dev.longhaul.results.record.Measurement.LoadStep;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The result of one search for the highest sustained rate.
 *
 * @param rate in requests per second; 0 if no step passed
 */
@API(status = API.Status.INTERNAL)
public record Capacity(String load, long rate, Limit limit, List<LoadStep> steps) {

    /** Failed steps up to this factor above the result show what limited it. */
    private static final double NEARBY = 1.25;

    /** What kept the rate from being higher. */
    public enum Limit {
        /** The host had room, and the same system was clearly faster with shorter RTTs. */
        NETWORK,
        /** The host had room, so it was the network, the disks or the product itself. */
        CLUSTER,
        HOST,
        CLIENT,
        RATE_CAP,
        /** The load of the host could not be read. */
        UNKNOWN
    }

    /** @param stalled whether the harness or the links stalled during a step */
    static Capacity of(List<LoadStep> steps, Predicate<LoadStep> stalled) {
        long rate = steps.stream().filter(LoadStep::passed).mapToLong(LoadStep::rate).max().orElse(0);
        List<LoadStep> above = steps.stream().filter(step -> step.rate() > rate).toList();
        double last = NEARBY * above.stream().mapToLong(LoadStep::rate).min().orElse(0);
        List<Limit> causes = above.stream().filter(step -> step.rate() <= last).map(step -> limit(step, stalled))
                .toList();
        return new Capacity(steps.get(0).load(), rate, Stream.of(Limit.HOST, Limit.CLIENT, Limit.UNKNOWN, Limit.CLUSTER)
                .filter(causes::contains).findFirst().orElse(Limit.RATE_CAP), steps);
    }

    private static Limit limit(LoadStep step, Predicate<LoadStep> stalled) {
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
        return limit != Limit.NETWORK && limit != Limit.CLUSTER;
    }

    /** Returns the number of requests at the reported rate. */
    public long requests() {
        return steps.stream().filter(step -> step.passed() && step.rate() == rate)
                .mapToLong(step -> step.requests().total()).sum();
    }
}
