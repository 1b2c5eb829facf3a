package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.UserCache;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Where the instances of a client program run. */
interface ProgramHost {
    /** Starts an instance, and starts it again after it has exited. */
    interface Starter {
        Process start() throws IOException;
    }

    /**
     * Prepares one instance.
     *
     * @param region empty for the instance without added latency
     * @param variables the descriptor's environment variables
     */
    Starter starter(String region, Map<String, String> variables);

    /** The {@code host:port} at which an instance dials each node, given where a client on the host would dial it. */
    List<String> addresses(List<InetSocketAddress> fromHost);

    /** As child processes of Longhaul. */
    record OnHost(ClientProgram program, String libraries) implements ProgramHost {
        @Override
        public Starter starter(String region, Map<String, String> variables) {
            return () -> {
                ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(program.command()));
                Program.find(program, System.getenv().getOrDefault("PATH", ""))
                        .ifPresent(file -> builder.command().set(0, file.toString()));
                program.folder().ifPresent(folder -> builder.directory(folder.toFile()));
                if (!libraries.isEmpty()) {
                    builder.environment().put("CLASSPATH", libraries);
                }
                builder.environment().putAll(variables);
                return builder.start();
            };
        }

        @Override
        public List<String> addresses(List<InetSocketAddress> fromHost) {
            return fromHost.stream().map(node -> node.getHostString() + ":" + node.getPort()).toList();
        }
    }

    /**
     * In containers inside the regions' networks, where every address of the cluster is behind the region's links.
     *
     * @param port the name of the nodes' port for clients
     */
    record InRegion(ClientProgram program, String libraries, Ground ground, String port) implements ProgramHost {
        @Override
        public Starter starter(String region, Map<String, String> variables) {
            ClientLaunch launch = new ProgramFiles(program, libraries, UserCache.folder()).launch(variables);
            return () -> {
                try {
                    return ground.startClient(region, launch);
                } catch (ClusterFailure failed) {
                    throw new IOException(failed.getMessage(), failed);
                }
            };
        }

        @Override
        public List<String> addresses(List<InetSocketAddress> fromHost) {
            return IntStream.range(0, ground.size()).mapToObj(
                    node -> ground.ip(node).orElseThrow() + ground.listen(node, port).replaceFirst(".*:", ":"))
                    .toList();
        }
    }
}
