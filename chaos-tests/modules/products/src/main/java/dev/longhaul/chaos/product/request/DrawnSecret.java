package dev.longhaul.chaos.product.request;

import java.security.SecureRandom;
import java.util.Base64;

/**
 * A secret made by chance, in base64 without {@code +} and {@code /}: it stands in addresses of databases, and drivers do not agree whether those are
 * decoded.
 */
final class DrawnSecret {
    /** So many bytes are four letters. */
    private static final int GROUP = 3;

    private DrawnSecret() {
    }

    /** @param length in bytes; a multiple of 3 needs no {@code =} either */
    static String of(int length, SecureRandom random) {
        StringBuilder secret = new StringBuilder();
        for (int drawn = 0; drawn < length; drawn += GROUP) {
            secret.append(group(Math.min(GROUP, length - drawn), random));
        }
        return secret.toString();
    }

    private static String group(int length, SecureRandom random) {
        byte[] bytes = new byte[length];
        String letters;
        do {
            random.nextBytes(bytes);
            letters = Base64.getEncoder().encodeToString(bytes);
        } while (letters.contains("+") || letters.contains("/"));
        return letters;
    }
}
