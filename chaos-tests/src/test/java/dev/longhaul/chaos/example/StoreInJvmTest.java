package dev.longhaul.chaos.example;

import dev.longhaul.chaos.junit.LonghaulCluster;
import dev.longhaul.chaos.junit.service.NodeObject;
import dev.longhaul.chaos.junit.service.NodePlace;
import java.io.IOException;

@LonghaulCluster(topology = "us-eu-ap", service = StoreInJvmTest.StoreObjects.class)
class StoreInJvmTest extends StoreTest {
    static class StoreObjects implements NodeObject {
        @Override
        public AutoCloseable start(NodePlace node) throws IOException {
            return new Store(node.port(), node.peers());
        }
    }
}
