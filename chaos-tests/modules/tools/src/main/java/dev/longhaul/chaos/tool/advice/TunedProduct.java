package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A product whose election timers can be set. Longhaul's simulated nodes go by its rule of timers, and are like it in nothing else.
 *
 * @param name for people
 * @param rule how its followers wait, for people
 * @param choices what it can be set to, the quickest first
 */
public record TunedProduct(String name, String rule, List<Choice> choices) {
    private static final long MILLISECOND = 1_000_000;
    /** Of etcd, in milliseconds. */
    private static final long[] TIMEOUTS = {100, 250, 500, 1000, 1500, 2000, 3000, 5000, 10_000};
    /** Of all that rest on hashicorp/raft. */
    private static final int MOST_MULTIPLIER = 10;

    /**
     * One setting.
     *
     * @param words as they are written into the product's configuration
     * @param timeouts of a node that waits as the product does
     * @param timer by which it does
     */
    public record Choice(String words, Timeouts timeouts, ElectionTimer timer) {
        /** @param set a setting that the product can have */
        public static Choice of(Timing timing, Timeouts set) {
            return new Choice(timing.words(set), timing.builtInTimeouts(set), timing.builtInTimer());
        }
    }

    /** Those that there are. */
    public static List<TunedProduct> all() {
        TunedProduct openbao = openBao();
        return List.of(etcd(), openbao,
                new TunedProduct("Consul", openbao.rule(),
                        openbao.choices().stream().map(same -> new Choice(
                                same.words().replace("performance_multiplier", "raft_multiplier"), same.timeouts(),
                                same.timer())).toList()));
    }

    static TunedProduct etcd() {
        Timing timing = SystemFiles.load("etcd").timing().orElseThrow();
        return new TunedProduct("etcd", "each heartbeat resets the election timer",
                LongStream.of(TIMEOUTS).mapToObj(min -> choice("etcd", timing, min)).toList());
    }

    static TunedProduct openBao() {
        Timing timing = SystemFiles.load("openbao").timing().orElseThrow();
        return new TunedProduct("OpenBao and Vault", "heartbeats do not reset the election timer", IntStream
                .rangeClosed(1, MOST_MULTIPLIER).mapToObj(times -> choice("openbao", timing, times * 1000L)).toList());
    }

    /** @param min milliseconds */
    private static Choice choice(String system, Timing timing, long min) {
        return Choice.of(timing, timing.of(system,
                new Timeouts(min * MILLISECOND, 2 * min * MILLISECOND, min * MILLISECOND / 2)));
    }
}
