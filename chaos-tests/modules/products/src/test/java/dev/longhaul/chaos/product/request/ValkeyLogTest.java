package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.log.LogReader;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lines that Valkey 9.1.0 has printed, as its descriptor reads them. */
class ValkeyLogTest {
    private static final String LOG = """
            7:M 2026-12-27T04:28:43.004+00:00 * Ready to accept connections tcp
            22:C 2026-12-27T04:28:48.068+00:00 * Fork CoW for RDB: current 0 MB, peak 0 MB, average 0 MB
            7:S 2026-12-27T04:28:50.944+00:00 * REPLICAOF 127.0.0.1:7001 enabled (user request from 'id=5')
            8:S 2026-12-27T04:28:53.003+00:00 * Ready to accept connections tcp
            8:M 2026-12-27T04:28:55.913+00:00 * Connection with primary lost.
            8:M 2026-12-27T04:28:55.914+00:00 * PRIMARY MODE enabled (user request from 'id=5')
            """;

    /** A former primary that restarts must not outrank its successor. */
    @Test
    void onlyAPromotionStartsANewTerm() {
        LogReader log = new LogReader(SystemFiles.load("valkey").roles().log().orElseThrow(), 0, new HashMap<>(),
                ClusterNames::nodeIn);

        List<String> read = LOG.lines().flatMap(line -> log.read(line).stream())
                .map(sign -> sign.role().orElseThrow() + " " + sign.at() % 60_000_000_000L / 1_000_000
                        + (sign.term().isPresent() ? " in a new term" : ""))
                .toList();

        assertEquals(List.of("Leader 43004", "Follower 50944", "Follower 53003", "Leader 55914 in a new term"), read);
    }
}
