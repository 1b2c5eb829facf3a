package dev.longhaul.chaos.input;

import dev.longhaul.results.record.Shard;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Parses {@code -Dwatch}, {@code -Dpartitions} and {@code -Dshard}. */
public final class TrialOptions {
    public static final String DEFAULT_LENGTHS = "10s,30s,60s,120s";
    private static final int MAX_LENGTHS = 100;
    /** All shards of a plan need the same seed, so it cannot be random. */
    static final long SHARD_SEED = 1;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    public static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private TrialOptions() {
    }

    static Setting<Long> watch(String group) {
        return Setting.of(group, "watch", "TIME", (name, text) -> {
            long nanos = Parsers.durationOrZero(name, text);
            if (nanos > HOUR) {
                throw new BadChoice(name, text, "too long. Use at most 1h.");
            }
            return nanos;
        }).shownDefault("30s").help("How long the probes [watch](../explanation/probes.md#when-probes-run) after the "
                + "rejoin, in the first trial of each fault. By default, a fault that causes no failover gets 10 s."
                + " Built-in Raft nodes and simulations are watched only if "
                + "you set it.");
    }

    /** Parses {@code -Dpartitions} into nanoseconds. */
    public static List<Long> partitions(String name, String text) {
        List<Long> lengths = Parsers.words(name, text).stream().map(word -> Parsers.duration(name, word)).toList();
        if (lengths.isEmpty() || lengths.size() > MAX_LENGTHS
                || lengths.stream().anyMatch(length -> length < SECOND || length > HOUR)) {
            throw new BadChoice(name, text, "invalid partition lengths. List 1 to " + MAX_LENGTHS
                    + " durations between 1s and 1h, such as 10s,30s.");
        }
        return lengths;
    }

    static Setting<Shard> shard(String group, Setting<?> untilConfident, Setting<?> add) {
        return Setting.of(group, Shard.SETTING, "I/N", TrialOptions::parseShard)
                .refusedIn(Mode.EXISTING_CLUSTER, "shards would inject faults into the existing cluster at the same"
                        + " time. Test it from one host, without shards.")
                .refusedIn(Mode.CHAOS, "chaos mode has no plan to divide. Run it with another seed on each host.")
                .conflictsWith(untilConfident, "cannot be combined with --until-confident, because a shard does not"
                        + " see the results of the others. Use -Dtrials=59 instead.")
                .conflictsWith(add, "cannot be combined with -Dadd, because every shard would repeat the earlier"
                        + " trials. Pass the earlier run to 'longhaul merge' instead.")
                .help("Runs [one part of the plan](../guides/many-machines.md), such as `2/8`. `longhaul merge`"
                        + " combines the parts. The default seed of a shard is " + SHARD_SEED + ".");
    }

    private static Shard parseShard(String name, String text) {
        return Shard.parse(text).orElseThrow(() -> new BadChoice(name, text, "invalid shard. Use I/N, such as 2/8,"
                + " with I from 1 to N and N at most " + Shard.MAX_COUNT + "."));
    }
}
