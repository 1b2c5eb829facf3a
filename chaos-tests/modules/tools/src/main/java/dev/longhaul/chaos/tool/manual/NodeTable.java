package dev.longhaul.chaos.tool.manual;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.TerminalText;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes the nodes of a running cluster for the terminal.
 *
 * @param services the services of a Compose project by node id; empty for any other system
 */
record NodeTable(World world, List<String> services) {
    String name(int node) {
        return services.isEmpty() ? "n" + node : services.get(node);
    }

    String names(List<Integer> nodes) {
        return nodes.stream().map(this::name).collect(Collectors.joining(", "));
    }

    static String state(ClusterView view, int node) {
        if (!view.node(node).up()) {
            return "down";
        }
        return view.node(node).paused() ? "paused" : view.leaders().contains(node) ? "up (leader)" : "up";
    }

    String states(ClusterView view) {
        return table(List.of(services.isEmpty() ? "Node" : "Service", "Region", "State"), IntStream
                .range(0, world.nodes().size())
                .mapToObj(node -> List.of(name(node), world.nodes().get(node), state(view, node))));
    }

    String roundTrips() {
        List<String> sites = world.sites();
        return table(row("RTT in ms", sites.stream()),
                sites.stream().map(from -> row(from, sites.stream().map(to -> roundTrip(from, to)))));
    }

    private String roundTrip(String from, String to) {
        Long there = world.oneWay().get(new RegionPair(from, to));
        return there == null
                ? "-"
                : String.format(Locale.ROOT, "%.1f", (there + world.oneWay().get(new RegionPair(to, from))) / 1e6);
    }

    /** The nodes to which the clients of a region connect. */
    List<Integer> endpoints(Cluster cluster, int client) {
        return IntStream.range(0, world.nodes().size()).boxed().flatMap(node -> cluster.entries(client, node).stream())
                .distinct().toList();
    }

    String addresses(Cluster cluster) {
        List<List<InetSocketAddress>> addresses = cluster.addresses();
        List<List<String>> rows = new ArrayList<>();
        for (int client = 0; client < addresses.size(); client++) {
            for (int node : endpoints(cluster, client)) {
                InetSocketAddress address = addresses.get(client).get(node);
                rows.add(List.of(world.clients().get(client), name(node),
                        address.getHostString() + ":" + address.getPort(), cluster.addressInRegion(node).orElse("")));
            }
        }
        return table(List.of("Client region", "Endpoint", "From this host", "In 'longhaul exec'"), rows.stream());
    }

    private static List<String> row(String first, Stream<String> others) {
        return Stream.concat(Stream.of(first), others).toList();
    }

    private static String table(List<String> head, Stream<List<String>> rows) {
        // An address that wraps cannot be copied.
        return TerminalText.table(Stream.concat(Stream.of(head), rows).toList(), Integer.MAX_VALUE).stripTrailing();
    }
}
