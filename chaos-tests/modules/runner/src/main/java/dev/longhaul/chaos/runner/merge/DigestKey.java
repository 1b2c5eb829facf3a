package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.product.descriptor.UserCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Stores digests as {@code KEY-ID:OUTLINE:CONTENT:RELEASED}, and compares them. The last two fields are HMACs whose key
 * is in no run directory, so a reader cannot test a guess against them. A public input has no key.
 */
final class DigestKey {
    private static final String HMAC = "HmacSHA256";
    private static final int BYTES = 8;
    private static final String FRESH = UUID.randomUUID().toString();

    private final SecretKeySpec key;

    enum Match {
        SAME,
        DIFFERENT,
        /** No difference shows, but the digests cannot be compared in full. */
        UNVERIFIED
    }

    DigestKey(String key) {
        this.key = new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), HMAC);
    }

    /** Reads or creates the user's key. Without a usable cache, the key lasts only as long as this process. */
    static DigestKey ofUser() {
        Path file = UserCache.folder().resolve("digest-key");
        try {
            if (Files.notExists(file)) {
                // Only its owner can read a temporary file.
                Files.move(Files.writeString(Files.createTempFile(Files.createDirectories(file.getParent()), "key", ""),
                        FRESH), file);
            }
            String key = Files.readString(file).strip();
            return new DigestKey(key.isEmpty() ? FRESH : key);
        } catch (IOException unusable) {
            return new DigestKey(FRESH);
        }
    }

    static String plain(Digest digest) {
        return String.join(":", "", digest.outline(), digest.content(), digest.released());
    }

    /** Applies this key to a stored digest that has none. */
    String keyed(String stored) {
        String[] fields = fields(stored);
        return fields[0].isEmpty() ? String.join(":", mac("id"), fields[1], mac(fields[2]), mac(fields[3])) : stored;
    }

    Match compare(String first, String second) {
        String[] one = fields(keyed(first));
        String[] other = fields(keyed(second));
        for (int field = 2; field < one.length && one[0].equals(other[0]); field++) {
            if (!one[field].isEmpty() && !other[field].isEmpty()) {
                return Collections.disjoint(List.of(one[field].split(",")), List.of(other[field].split(",")))
                        ? Match.DIFFERENT
                        : Match.SAME;
            }
        }
        return one[1].isEmpty() || other[1].isEmpty() || one[1].equals(other[1]) ? Match.UNVERIFIED : Match.DIFFERENT;
    }

    /** Earlier releases stored only the last field. */
    private static String[] fields(String stored) {
        String[] fields = stored.split(":", -1);
        return fields.length == 4 ? fields : new String[]{"", "", "", stored};
    }

    private String mac(String hashes) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return Stream.of(hashes.split(",")).filter(hash -> !hash.isEmpty())
                    .map(hash -> HexFormat.of().formatHex(mac.doFinal(hash.getBytes(StandardCharsets.UTF_8)), 0, BYTES))
                    .collect(Collectors.joining(","));
        } catch (GeneralSecurityException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
