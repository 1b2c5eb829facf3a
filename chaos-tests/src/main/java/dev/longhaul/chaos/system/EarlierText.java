package dev.longhaul.chaos.system;

import java.util.List;
import java.util.Map;

/** Pieces of shipped descriptors as released versions had them, so that a {@code change} that quotes one loads. */
final class EarlierText {
    /** The present text, and the released one. */
    private static final List<Map.Entry<String, String>> PIECES = List.of(
            Map.entry("[bao, server,", "[/bin/bao, server,"),
            Map.entry(" bao server -config=", " /bin/bao server -config="),
            Map.entry("exec vault server", "exec /bin/vault server"),
            Map.entry("[\"mariadb:10.11\", \"longhaul/galera:10.11\"]", "[\"longhaul/galera:10.11\"]"));

    private EarlierText() {
    }

    /** The descriptor with the released pieces if it then contains the quotation; otherwise unchanged. */
    static String containing(String quotation, String descriptor) {
        String earlier = descriptor;
        for (Map.Entry<String, String> piece : PIECES) {
            earlier = earlier.replace(piece.getKey(), piece.getValue());
        }
        return earlier.contains(quotation) ? earlier : descriptor;
    }
}
