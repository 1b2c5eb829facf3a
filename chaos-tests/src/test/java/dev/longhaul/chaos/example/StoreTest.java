package dev.longhaul.chaos.example;

import static dev.longhaul.chaos.junit.LonghaulAssertions.assertThat;

import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.junit.Faults;
import dev.longhaul.chaos.junit.LonghaulCluster;
import dev.longhaul.chaos.junit.Recorder;
import dev.longhaul.chaos.junit.TestCluster;
import dev.longhaul.chaos.junit.TestRun;
import dev.longhaul.chaos.junit.service.NodePlace;
import dev.longhaul.chaos.junit.service.NodeProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

@LonghaulCluster(topology = "us-eu-ap", service = StoreTest.StoreNodes.class)
class StoreTest {
    private final HttpClient client = HttpClient.newHttpClient();

    static class StoreNodes implements NodeProgram {
        @Override
        public List<String> command(NodePlace node) {
            return NodeProgram.java(Store.class, node.port(), String.join(",", node.peers()));
        }
    }

    @Test
    void noWriteIsLostWhenARegionIsCutOff(TestCluster cluster, Faults faults, Recorder recorder, TestRun run)
            throws Exception {
        faults.partition(Target.node(0));

        Recorder.Write book = recorder.put("us-east-1", "cart", "book");
        put(cluster.address("us-east-1", 0), "book");
        book.done();

        Recorder.Write pen = recorder.put("eu-west-1", "cart", "pen");
        put(cluster.address("eu-west-1", 1), "pen");
        pen.done();

        faults.heal();
        cluster.advance(Duration.ofSeconds(2));

        Recorder.Read read = recorder.get("eu-west-1", "cart");
        String found = get(cluster.address("eu-west-1", 1));
        read.found(found);

        assertThat(run).hasNoLostWrites().isLinearizable();
    }

    private void put(String node, String value) throws IOException, InterruptedException {
        int status = client.send(cart(node).PUT(BodyPublishers.ofString(value)).build(), BodyHandlers.discarding())
                .statusCode();
        if (status != 200) {
            throw new IOException("status " + status);
        }
    }

    private String get(String node) throws IOException, InterruptedException {
        return client.send(cart(node).build(), BodyHandlers.ofString()).body();
    }

    private static HttpRequest.Builder cart(String node) {
        return HttpRequest.newBuilder(URI.create("http://" + node + "/cart"));
    }
}
