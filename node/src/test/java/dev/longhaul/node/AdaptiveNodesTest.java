package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose election timeouts follow their links, and one of the released program, which knows nothing of that. */
@Tag("extended")
class AdaptiveNodesTest {
    private static final int RELEASED = 2;

    @TempDir
    private Path temporary;

    @Test
    void followersTakeOverWhatTheLeaderHasMeasuredBesideAnOlderNode() throws IOException {
        String[] flags = {"--election-timeout", "adaptive"};
        try (LocalNodes nodes = new LocalNodes(temporary, flags, 3)) {
            nodes.start(0);
            nodes.start(1);
            nodes.start(RELEASED, ReleasedNode::start);
            Awaitility.await().atMost(Duration.ofSeconds(90)).until(() -> {
                if (nodes.leader() == RELEASED) {
                    nodes.stop(RELEASED);
                    nodes.start(RELEASED, ReleasedNode::start);
                }
                return IntStream.range(0, 2).allMatch(id -> timeout(nodes, id) < 1000);
            });
            for (int id = 0; id < 3; id++) {
                int asked = id;
                Awaitility.await().atMost(Duration.ofSeconds(60))
                        .until(() -> nodes.send(asked, "PUT", "/kv/k" + asked, "v").statusCode() == 200);
                assertEquals("v", nodes.read((id + 1) % 3, "/kv/k" + id).body());
            }
        }
    }

    /** The MIN that a node goes by, ms. */
    private static double timeout(LocalNodes nodes, int id) {
        return Double.parseDouble(
                nodes.get(id, "/status").body().replaceAll("(?s).*\"election_timeout_ms\":\\[([0-9.]+),.*", "$1"));
    }
}
