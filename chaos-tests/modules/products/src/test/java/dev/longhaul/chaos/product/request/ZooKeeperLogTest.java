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

/** Lines that ZooKeeper 3.9.5 has printed, as its descriptor reads them. */
class ZooKeeperLogTest {
    private static final String PEER = " [QuorumPeer[myid=1](plain=[0:0:0:0:0:0:0:0]:21821)(secure=disabled):o.a.z.s.q.";
    /** Its leader was killed, and it became the next one; then it was killed itself, and found another one when it started. */
    private static final List<String> LIVES = List.of(
            "2026-12-22T18:13:46.415Z WARN " + PEER + "QuorumPeer@1601] - PeerState set to LOOKING",
            "2026-12-22T18:13:46.415Z INFO " + PEER + "QuorumPeer@1470] - LOOKING",
            "2026-12-22T18:13:46.631Z INFO " + PEER + "QuorumPeer@1565] - LEADING",
            "2026-12-22T18:13:46.657Z INFO " + PEER + "QuorumPeer@920] - Peer state changed: leading - discovery",
            "2026-12-22T18:13:46.768Z INFO " + PEER + "QuorumPeer@920] - Peer state changed: leading - broadcast",
            "2026-12-22T18:13:55.639Z INFO " + PEER + "QuorumPeer@1470] - LOOKING",
            "2026-12-22T18:13:55.676Z INFO " + PEER + "QuorumPeer@1553] - FOLLOWING",
            "2026-12-22T18:13:55.703Z INFO " + PEER + "Follower@76] - FOLLOWING - LEADER ELECTION TOOK - 59 MS");

    @Test
    void whoHasWonTheVoteLeadsWhenItsBroadcastBegins() {
        LogReader log = new LogReader(SystemFiles.load("clients/zookeeper.yaml").roles().log().orElseThrow(), 1,
                new HashMap<>(), ClusterNames::nodeIn);
        List<String> read = new ArrayList<>();
        for (String line : LIVES) {
            for (Sign sign : log.read(line)) {
                read.add(sign.role().map(Role::name).orElse("") + " " + sign.at() % 60_000_000_000L / 1_000_000);
            }
        }
        assertEquals(List.of("Candidate 46415", "Leader 46768", "Candidate 55639", "Follower 55676"), read);
    }
}
