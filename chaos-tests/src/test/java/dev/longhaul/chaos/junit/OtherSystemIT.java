package dev.longhaul.chaos.junit;

import static dev.longhaul.chaos.fault.Target.LEADER;
import static dev.longhaul.chaos.junit.LonghaulAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A system that a descriptor tells, at the nodes of a test: Longhaul's own node as a stranger describes it, as processes; and etcd in containers. */
@Tag("extended")
@Timeout(240)
@NeedsLinux
class OtherSystemIT {
    private static final String DESCRIPTOR = "target/stranger.yaml";

    @TempDir
    private Path runs;

    @LonghaulCluster(system = DESCRIPTOR, topology = "us-eu-ap", cluster = "processes")
    static class Stranger {
        private static HttpRequest.Builder own(String node) {
            return HttpRequest.newBuilder(URI.create("http://" + node + "/kv/own"));
        }

        @Test
        void losesItsLeader(TestCluster cluster, Loads loads, Faults faults, Recorder recorder, TestRun run)
                throws Exception {
            loads.start(Workload.mixed(20, "k-"));
            int before = cluster.awaitLeader();
            HttpClient client = HttpClient.newHttpClient();
            Recorder.Write write = recorder.put("eu-west-1", "own", "1");
            assertEquals(200, client.send(own(cluster.address("eu-west-1", before)).PUT(BodyPublishers.ofString("1"))
                    .build(), BodyHandlers.discarding()).statusCode());
            write.done();
            faults.kill(LEADER);
            assertNotEquals(before, cluster.awaitLeader());
            faults.heal();
            Recorder.Read read = recorder.get("us-east-1", "own");
            read.found(client.send(own(cluster.address("us-east-1", cluster.awaitLeader())).build(),
                    BodyHandlers.ofString()).body());
            assertThat(run).isLinearizable().hasNoLostWrites().hasNoStaleReads();
            assertThat(run).timeToLeader().hasAtLeast(1);
        }
    }

    @LonghaulCluster(system = "etcd", links = "packets")
    static class Product {
        @Test
        void isHeldToTheSame(TestCluster cluster, Loads loads, Faults faults, TestRun run) {
            loads.start(Workload.mixed(20, "k-"));
            faults.kill(LEADER);
            cluster.awaitLeader();
            faults.heal();
            assertThat(run).isLinearizable().hasNoLostWrites();
            assertThat(run).timeToLeader().hasAtLeast(1);
        }
    }

    @Test
    void aProductRunsInContainersOnPackets() throws IOException {
        Containers.system("etcd");
        assertEquals(Optional.empty(), new Kit(Product.class, runs).failure());
        assertEquals(Optional.of(LinkKind.PACKETS),
                LinkKind.of(RunReader.header(runs.resolve(Product.class.getName()).resolve("isHeldToTheSame"))));
    }

    @Test
    void itsLeaderIsKnownAndLonghaulsClientsSpeakToIt() throws IOException {
        Files.writeString(Path.of(DESCRIPTOR),
                Files.readString(Path.of("src/test/resources/systems/longhaul-stranger.yaml"))
                        .replace("[IMAGE]", "[none]").replaceAll(" +- .*(jvm.options|SharedArchiveFile).*\n", "")
                        .replace("/longhaul/longhaul-node.jar", System.getProperty("java.class.path"))
                        // clients look for the leader
                        .replace("status: {ask: GET /status, answers: [", "status: {ask: GET /status, answers: ["
                                + "{status: 200, same: [/id, /leader], is: done, leader: itself, term: /current_term}, "));
        assertEquals(Optional.empty(), new Kit(Stranger.class, runs).failure());
        Run run = RunReader.read(runs.resolve(Stranger.class.getName()).resolve("losesItsLeader"));
        assertEquals(2, run.operations().stream().filter(operation -> operation.key().equals("own")).count());
        assertEquals("stranger", run.header().cells().get(0).cell().system());
        assertEquals("Longhaul's own node, as a stranger", run.header().systems().get(0).title());
    }
}
