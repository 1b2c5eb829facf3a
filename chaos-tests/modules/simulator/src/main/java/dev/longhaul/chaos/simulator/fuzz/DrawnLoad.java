package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.workload.KeyDistribution;
import dev.longhaul.chaos.workload.Mix;
import dev.longhaul.chaos.workload.Mix.Share;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.chaos.workload.Workload.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;

/** What the clients of a case do: each key is one kind of object, so that an order of its operations can be looked for. */
final class DrawnLoad {
    private static final long SECOND = 1_000_000_000;
    private static final List<Kind> KINDS = List.of(Kind.MIXED, Kind.MIXED, Kind.REGISTER, Kind.APPEND, Kind.COUNTER,
            Kind.LOCK);
    /** The last is more than goes with the heartbeats. */
    private static final int[] BYTES = {0, 0, 0, 100, 6000};

    private DrawnLoad() {
    }

    static Workload draw(RandomGenerator random) {
        Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        Mix mix = (kind == Kind.MIXED || kind == Kind.REGISTER) && random.nextBoolean()
                ? withDeletes(kind.mix())
                : kind.mix();
        int bytes = BYTES[random.nextInt(BYTES.length)];
        return new Workload(mix, 3 + random.nextInt(40), 2 + random.nextInt(6), KeyDistribution.UNIFORM,
                kind == Kind.APPEND ? 0 : bytes, SECOND, "k");
    }

    private static Mix withDeletes(Mix mix) {
        Map<Share, Double> shares = new EnumMap<>(mix.shares());
        shares.put(Share.DELETE, 0.1);
        return new Mix(shares);
    }

    /** For people. */
    static String text(Workload load) {
        return String.format(Locale.ROOT, "%.0f op/s per client on %d keys %s, values of %d bytes", load.rate(),
                load.keys(), load.mix().shares(), load.valueBytes());
    }

    /** The same at a pace that any cluster keeps up with. Locks are others: nobody is left who would release the old ones. */
    static Workload gentle(Workload load, double rate) {
        return new Workload(load.mix(), rate, load.keys(), load.distribution(), load.valueBytes(), load.opTimeout(),
                load.mix().share(Share.LOCK) > 0 ? "g" : load.keyPrefix());
    }
}
