package dev.longhaul.chaos.junit;

import static dev.longhaul.chaos.junit.LonghaulAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Operation.Outcome;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with roles. The cluster keeps accepting writes while most of its nodes are down. */
@Tag("extended")
@Timeout(240)
class NodeRolesIT {
    static final String SPARE_SITE = "src/test/resources/roles/spare-site.yaml";

    @TempDir
    private Path runs;

    /** Kills the three non-voters and the leader: two of six nodes are left. */
    static void survivesWithTwoVoters(TestCluster cluster, Loads loads, Faults faults, TestRun run) {
        faults.kill(new Target.Region("spare"));
        faults.kill(Target.LEADER);
        assertTrue(cluster.awaitLeader() < 3);
        loads.start(Workload.writes(20, "k-"));
        cluster.advance(Duration.ofSeconds(3));
        loads.stop();
        assertTrue(run.recorded().operations().stream().anyMatch(one -> one.writes() && one.outcome() == Outcome.OK));
        faults.heal();
        assertThat(run).isSafe();
    }

    static JsonNode ask(TestCluster cluster, String method, String path)
            throws IOException, InterruptedException {
        URI leader = URI.create("http://" + cluster.address("main", cluster.awaitLeader()) + path);
        HttpRequest request = HttpRequest.newBuilder(leader).version(HttpClient.Version.HTTP_1_1)
                .method(method, BodyPublishers.noBody()).build();
        return new ObjectMapper().readTree(HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body());
    }

    @LonghaulCluster(topology = SPARE_SITE, cluster = "processes", timeouts = "800-1200")
    static class BuiltIn {
        @Test
        void test(TestCluster cluster, Loads loads, Faults faults, TestRun run) throws Exception {
            assertEquals(List.of("voter", "voter", "voter", "learner", "learner", "learner"),
                    ask(cluster, "GET", "/members").findValuesAsText("role"));
            survivesWithTwoVoters(cluster, loads, faults, run);
        }
    }

    @Test
    void theBuiltInNodeHasLearners() {
        assertEquals(Optional.empty(), new Kit(BuiltIn.class, runs).failure());
    }
}
