package dev.longhaul.chaos.trial;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.SplittableRandom;

/** Derives the keys and values of a fill from its seed, so that Longhaul never has to keep them. */
record FillValues(long seed, int valueBytes) {

    String key(long index) {
        return "fill-" + index;
    }

    /** Returns random text from 64 characters, which any protocol can carry and no compressor shrinks below 75%. */
    String value(long index) {
        byte[] random = new byte[valueBytes * 3 / 4 + 3];
        new SplittableRandom(seed + index).split().nextBytes(random);
        return new String(Base64.getUrlEncoder().encode(random), 0, valueBytes, StandardCharsets.ISO_8859_1);
    }
}
