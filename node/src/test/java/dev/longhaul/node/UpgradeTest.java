package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of the released program are replaced by the present one, one after the other, on the data that they leave, while a client writes. */
@Tag("long")
class UpgradeTest {
    private static final String VALUE = "x".repeat(9000);
    private static final String ADD = "/members?id=3&address=127.0.0.1:1&role=learner";

    @TempDir
    private Path temporary;
    private final Map<String, String> written = new TreeMap<>();

    /** More than a segment, at any node that says it did it. */
    private void writeSome(LocalNodes nodes, String round) {
        for (int i = 0; i < 12; i++) {
            String key = "/kv/k" + i;
            int asked = i % 3;
            Awaitility.await().atMost(Duration.ofSeconds(60))
                    .until(() -> nodes.send(asked, "PUT", key, VALUE + round, "Longhaul-Timeout-Ms", "3000")
                            .statusCode() == 200);
            written.put(key, VALUE + round);
        }
    }

    @Test
    void aClusterIsUpgradedNodeByNodeUnderAClientAndCompactsItsLogOnlyThen() throws IOException {
        String[] flags = {"--election-timeout", "300-600", "--segment-bytes", "65536"};
        try (LocalNodes nodes = new LocalNodes(temporary, flags, 3)) {
            for (int id = 0; id < 3; id++) {
                nodes.start(id, ReleasedNode::start);
            }
            writeSome(nodes, "released");
            for (int id = 0; id < 3; id++) {
                nodes.stop(id);
                nodes.start(id);
                writeSome(nodes, "after " + id);
                if (id < 2) {
                    assertEquals("0", nodes.status(id, "snapshot_index"),
                            "a node that knows no snapshots needs the log");
                    assertNotEquals(200, nodes.send(id, "POST", ADD, "").statusCode(),
                            "it would not understand a change of members");
                }
            }
            for (int id = 0; id < 3; id++) {
                int upgraded = id;
                Awaitility.await().atMost(Duration.ofSeconds(60))
                        .until(() -> !nodes.status(upgraded, "snapshot_index").equals("0"));
            }
            nodes.join(3);
            Awaitility.await().atMost(Duration.ofSeconds(60))
                    .until(() -> nodes.get(3, "/status").body().contains("\"members\":[0,1,2,3]"));
            written.forEach((key, value) -> assertEquals(value, nodes.read(1, key).body(), key));
        }
    }
}
