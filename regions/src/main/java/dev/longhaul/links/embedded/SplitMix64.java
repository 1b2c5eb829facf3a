package dev.longhaul.links.embedded;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/**
 * Steele, Lea and Flood's SplitMix64 ("Fast splittable pseudorandom number generators", OOPSLA 2014), with streams told apart by name
 * so that one connection's draws do not depend on what another one drew.
 */
final class SplitMix64 {

    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    private final SplittableRandom random;

    SplitMix64(long seed) {
        random = new SplittableRandom(seed);
    }

    /** The stream of one toxic on one link: seed, proxy, number of the connection, direction and toxic name it. */
    static SplitMix64 stream(long seed, String proxy, long connection, Direction direction, String toxic) {
        long key = mix(seed + GOLDEN_GAMMA);
        key = mix(key ^ hash(proxy));
        key = mix(key + connection * GOLDEN_GAMMA);
        key = mix(key + direction.ordinal() + 1);
        return new SplitMix64(mix(key ^ hash(toxic)));
    }

    long nextLong() {
        return random.nextLong();
    }

    /** Uniform in [0, 1), 53 bits. */
    double nextDouble() {
        return random.nextDouble();
    }

    /** Standard normal, by Box and Muller; always two draws. */
    double nextGaussian() {
        double radius = Math.sqrt(-2 * Math.log(1 - nextDouble()));
        return radius * Math.cos(2 * Math.PI * nextDouble());
    }

    /** Uniform in 0..bound-1. */
    int nextInt(int bound) {
        return (int) (nextDouble() * bound);
    }

    /** Scrambles a key. The generator adds the gamma before it scrambles its state. */
    private static long mix(long key) {
        return new SplittableRandom(key - GOLDEN_GAMMA).nextLong();
    }

    /** FNV-1a, 64 bits: {@code String.hashCode} has only 32. */
    private static long hash(String text) {
        long hash = 0xCBF29CE484222325L;
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (b & 0xFF)) * 0x100000001B3L;
        }
        return hash;
    }
}
