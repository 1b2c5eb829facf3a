package dev.longhaul.chaos.junit.service;

import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.container.Launch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** One cluster of a service. A node counts as up as soon as it takes a connection. */
record ServiceDeployment(NodeService service, Ground ground) implements Deployment {
    private static final long LOOK_MILLIS = 10;
    private static final Duration CONNECTS_WITHIN = Duration.ofSeconds(1);

    private NodePlace place(int node) {
        List<String> peers = IntStream.range(0, ground.size()).filter(peer -> peer != node)
                .mapToObj(peer -> ground.dialled(node, peer, ServiceSystem.PORT)).toList();
        int port = ground.reached(node, ServiceSystem.PORT).getPort();
        try {
            return new NodePlace(node, ground.region(node), port, peers,
                    Files.createDirectories(Path.of(ground.data(node))));
        } catch (IOException noRoom) {
            throw new UncheckedIOException(noRoom);
        }
    }

    @Override
    public Launch launch(int node) {
        if (!(service instanceof NodeProgram program)) {
            throw new IllegalStateException(service + " is not a NodeProgram");
        }
        NodePlace place = place(node);
        List<String> command = program.command(place);
        if (command.isEmpty()) {
            throw new IllegalArgumentException("command(...) of " + service.getClass().getName()
                    + " returned an empty list. Return the program and its arguments.");
        }
        return new Launch("", command.subList(0, 1), command.subList(1, command.size()), program.environment(place),
                Map.of());
    }

    @Override
    public Optional<AutoCloseable> startInHarness(int node) {
        if (!(service instanceof NodeObject object)) {
            return Optional.empty();
        }
        try {
            AutoCloseable started = object.start(place(node));
            if (started == null) {
                throw new IllegalStateException("start(...) of " + service.getClass().getName()
                        + " returned null. Return an AutoCloseable that stops the node.");
            }
            return Optional.of(started);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while starting node " + node, interrupted);
        } catch (Exception failed) {
            throw new ClusterFailure("node " + node + " did not start: " + failed, failed);
        }
    }

    @Override
    public Watch watch(int node) {
        return (process, told) -> {
            while (process.alive() && !answers(node, CONNECTS_WITHIN)) {
                Thread.sleep(LOOK_MILLIS);
            }
            if (process.alive()) {
                told.answered(System.nanoTime());
            }
            process.lines(line -> {
                // its place keeps what it prints; nothing in it is about the cluster
            });
            return System.nanoTime();
        };
    }

    @Override
    public boolean answers(int node, Duration patience) {
        try (Socket socket = new Socket()) {
            socket.connect(ground.reached(node, ServiceSystem.PORT), Math.toIntExact(patience.toMillis()));
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    @Override
    public Transport.Maker clients(Wires wires) {
        throw new IllegalStateException("Longhaul's workloads cannot call the custom service "
                + service.getClass().getName());
    }
}
