package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.log.LogReader;
import dev.longhaul.chaos.product.log.Sign;
import dev.longhaul.results.record.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Lines that NATS 2.15.3 has printed, as its descriptor reads them. */
class NatsLogTest {
    private static final String BUCKET = " [DBG] RAFT [fjFyEjc1 - S-R3F-vGHgwzvf] ";
    /** The leader of the bucket was killed, and this server became the next one, until it was asked to leave. */
    private static final List<String> LIFE = List.of(
            "[17885] 2026/12/22 21:44:45.818014" + BUCKET + "Started (cluster size 3, quorum 2)",
            "[17885] 2026/12/22 21:44:45.880971" + BUCKET
                    + "Received a voteRequest &{term:1 lastTerm:0 lastIndex:0 candidate:6DVFpukC reply:$NRG.R.VQo3vhsp}",
            "[17885] 2026/12/22 21:44:45.887603" + BUCKET + "AppendEntry updating leader to \"6DVFpukC\"",
            "[17885] 2026/12/22 21:44:51.204117 [DBG] RAFT [fjFyEjc1 - _meta_] Switching to leader",
            "[17885] 2026/12/22 21:44:52.375499" + BUCKET + "Switching to candidate",
            "[17885] 2026/12/22 21:44:52.403236" + BUCKET
                    + "Sending out voteRequest {term:2 lastTerm:1 lastIndex:4 candidate:fjFyEjc1 reply:}",
            "[17885] 2026/12/22 21:44:52.409832" + BUCKET + "Switching to leader",
            "[17885] 2026/12/22 21:44:52.954241" + BUCKET + "Stepping down",
            "[17885] 2026/12/22 21:44:52.954245" + BUCKET + "Switching to follower");

    @Test
    void theBucketsOwnGroupSaysWhoLeadsIt() {
        LogReader log = new LogReader(SystemFiles.load("clients/nats.yaml").roles().log().orElseThrow(), 1,
                new HashMap<>(), ClusterNames::nodeIn);
        List<String> read = new ArrayList<>();
        for (String line : LIFE) {
            for (Sign sign : log.read(line)) {
                read.add(sign.role().map(Role::name).orElse("") + " " + sign.term().orElse(0) + " "
                        + sign.at() % 60_000_000_000L / 1000);
                assertEquals(1000, sign.error());
            }
        }
        assertEquals(List.of("Candidate 2 52403236", "Leader 0 52409832", "Follower 0 52954245"), read);
    }
}
