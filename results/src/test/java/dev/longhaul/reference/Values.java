package dev.longhaul.reference;

import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/** The values of several trials or requests. */
public record Values(List<Value> all) {
    /** Returns how many of the values a figure must count. */
    int required() {
        return (int) all.stream().filter(value -> !value.omissible()).count();
    }

    /** Returns the median of all values. */
    public Value median() {
        return median(all.size());
    }

    /** Returns the possible medians of the required values and of enough others to make {@code n}. */
    Value median(int n) {
        long[] lows = choose(n, Value::low, 1);
        long[] highs = choose(n, Value::high, -1);
        boolean certainly = all.stream().filter(value -> n == all.size() || !value.omissible())
                .anyMatch(value -> value.censored() && value.high() <= lows[n / 2]);
        boolean possibly = all.stream().anyMatch(value -> value.mayBeCensored() && value.low() <= highs[n / 2]);
        return new Value(middle(lows), middle(highs), certainly, possibly, false);
    }

    /** Returns the highest value, or 0 without any. */
    public Value max() {
        return all.stream().reduce(Value.exactly(0), Value::max);
    }

    /** @param direction 1 takes the lowest of the omissible values, and -1 the highest */
    private long[] choose(int n, ToLongFunction<Value> bound, int direction) {
        LongStream required = all.stream().filter(value -> !value.omissible()).mapToLong(bound);
        LongStream others = all.stream().filter(Value::omissible).mapToLong(bound).map(time -> direction * time)
                .sorted().limit(n - required()).map(time -> direction * time);
        return LongStream.concat(required, others).sorted().toArray();
    }

    private static long middle(long[] sorted) {
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
