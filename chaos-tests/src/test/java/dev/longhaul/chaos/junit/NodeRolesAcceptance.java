package dev.longhaul.chaos.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.cluster.Containers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The check of {@link NodeRolesIT} for products, which start too slowly for every build. */
@Timeout(300)
class NodeRolesAcceptance {
    @TempDir
    private Path runs;

    @LonghaulCluster(topology = NodeRolesIT.SPARE_SITE, system = "etcd", cluster = "containers")
    static class Etcd {
        @Test
        void test(TestCluster cluster, Loads loads, Faults faults, TestRun run) throws Exception {
            List<String> learners = new ArrayList<>();
            for (JsonNode member : NodeRolesIT.ask(cluster, "POST", "/v3/cluster/member/list").path("members")) {
                if (member.path("isLearner").asBoolean()) {
                    learners.add(member.path("name").asText());
                }
            }
            assertEquals(List.of("n3", "n4", "n5"), learners.stream().sorted().toList());
            NodeRolesIT.survivesWithTwoVoters(cluster, loads, faults, run);
        }
    }

    /** The descriptor's setup fails unless OpenBao lists exactly three voters and three non-voters. */
    @LonghaulCluster(topology = NodeRolesIT.SPARE_SITE, system = "openbao", timeouts = "1000-2000")
    static class OpenBao {
        @Test
        void test(TestCluster cluster, Loads loads, Faults faults, TestRun run) {
            NodeRolesIT.survivesWithTwoVoters(cluster, loads, faults, run);
        }
    }

    @LonghaulCluster(topology = NodeRolesIT.SPARE_SITE, system = "zookeeper", timeouts = "2000-2000")
    static class ZooKeeper extends OpenBao {}

    @Test
    void etcdHasLearners() {
        Containers.system("etcd");
        assertEquals(Optional.empty(), new Kit(Etcd.class, runs).failure());
    }

    @Test
    void openBaoHasNonVoters() {
        Containers.system("openbao");
        assertEquals(Optional.empty(), new Kit(OpenBao.class, runs).failure());
    }

    @Test
    void zooKeeperHasObservers() {
        Containers.system("zookeeper");
        assertEquals(Optional.empty(), new Kit(ZooKeeper.class, runs).failure());
    }
}
