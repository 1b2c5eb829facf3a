package dev.longhaul.chaos.product.descriptor;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/** The user's folder for files that a run fetches or unpacks; the installation may be read-only. */
public final class UserCache {
    private static final int DIGEST_BYTES = 8;

    private UserCache() {
    }

    /** {@code $XDG_CACHE_HOME/longhaul}, by default {@code ~/.cache/longhaul}. It may not exist yet. */
    public static Path folder() {
        return variable("XDG_CACHE_HOME").orElseGet(
                () -> variable("HOME").orElseGet(() -> Path.of(System.getProperty("user.home"))).resolve(".cache"))
                .resolve("longhaul").toAbsolutePath();
    }

    private static Optional<Path> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).map(Path::of).filter(Path::isAbsolute);
    }

    /** A short name for an entry with this content. */
    public static String digest(String content) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8)), 0,
                    DIGEST_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The error for a cache that cannot be written. */
    public static String unwritable(Path folder, Exception cause) {
        return "cannot write to the cache " + folder + " (" + cause + "). Set XDG_CACHE_HOME to a writable folder";
    }
}
