package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.Ground;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** The addresses of a cluster that nobody starts: each port of a node has the node's number. */
public record Loopback(int size) implements Ground {
    @Override
    public String listen(int node, String port) {
        return "0.0.0.0:700" + node;
    }

    @Override
    public String dialled(int from, int to, String port) {
        return "n" + to + ":700" + to;
    }

    @Override
    public Optional<String> ip(int process) {
        return Optional.of("192.0.2.1" + process);
    }

    @Override
    public InetSocketAddress reached(int node, String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 7000 + node);
    }

    @Override
    public String data(int node) {
        return "/data";
    }
}
