package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.log.LogReader;
import dev.longhaul.chaos.product.log.Sign;
import dev.longhaul.results.record.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines that PostgreSQL 15 has printed, as the descriptors read them. */
class PostgresLogTest {
    private static final List<String> PROMOTED = List.of(
            "2026-12-21 02:46:20.958 UTC [17659] LOG:  received promote request",
            "2026-12-21 02:46:20.963 UTC [17659] LOG:  selected new timeline ID: 2",
            "2026-12-21 02:46:21.064 UTC [17659] LOG:  archive recovery complete",
            "2026-12-21 02:46:21.080 UTC [17637] LOG:  database system is ready to accept connections",
            "2026-12-21 02:46:30.413 UTC [18951] LOG:  received immediate shutdown request",
            "2026-12-21 02:46:41.294 UTC [19147] LOG:  database system is ready to accept read-only connections");

    @ParameterizedTest
    @ValueSource(strings = {"postgres-standby", "patroni"})
    void aPromotedStandbyLeadsItsTimelineUntilItIsShutDown(String name) {
        LogReader log = new LogReader(SystemFiles.load(name).roles().log().orElseThrow(), 1, new HashMap<>(),
                ClusterNames::nodeIn);
        List<String> read = new ArrayList<>();
        for (String line : PROMOTED) {
            for (Sign sign : log.read(line)) {
                read.add((sign.term().isPresent() ? "term " + sign.term().getAsLong() + " " : "")
                        + sign.role().map(Role::name).orElse("") + sign.active().map(now -> now ? " active" : "")
                                .orElse("")
                        + " " + sign.at() % 60_000_000_000L / 1_000_000);
            }
        }
        assertEquals(List.of("term 2  20963", "Leader active 21080", "Follower 30413", "Follower 41294"), read);
    }
}
