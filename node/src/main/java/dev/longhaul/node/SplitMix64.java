package dev.longhaul.node;

import dev.longhaul.raft.RandomSource;
import java.util.SplittableRandom;

/** A seeded stream of numbers: SplitMix64 (Steele, Lea and Flood 2014, "Fast splittable pseudorandom number generators"). */
final class SplitMix64 implements RandomSource {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    private final SplittableRandom random;

    /** Streams of one seed differ by their {@code stream}, so that the nodes of a cluster may share the seed. */
    SplitMix64(long seed, int stream) {
        random = new SplittableRandom(new SplittableRandom(seed + GOLDEN_GAMMA * stream).nextLong());
    }

    /** The library's own method would draw other values for a power of two, and the JDK may change it. */
    @Override
    public long nextLong(long bound) {
        long draw;
        long value;
        do {
            draw = random.nextLong() >>> 1;
            value = draw % bound;
        } while (draw - value + (bound - 1) < 0);
        return value;
    }
}
