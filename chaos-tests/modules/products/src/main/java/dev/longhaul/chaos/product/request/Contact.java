package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * What a {@link Connector} needs to know of the cluster that it asks.
 *
 * @param nodes where each answers clients, over no link
 * @param secrets what the cluster's set-up has agreed until it is asked, by name
 * @param trust of nodes that are asked over TLS; empty: they are asked without
 * @param lists the values of the descriptor's lists, by name, as the first node sees them
 * @param ground the cluster's addresses and containers, which only a client program inside a region needs
 */
public record Contact(SystemDescriptor system, List<InetSocketAddress> nodes, Supplier<Map<String, String>> secrets,
        Optional<SSLContext> trust, Supplier<Map<String, String>> lists, Optional<Ground> ground) {
    public Contact {
        nodes = List.copyOf(nodes);
    }

    /** For a descriptor whose client program uses no lists. */
    public Contact(SystemDescriptor system, List<InetSocketAddress> nodes, Supplier<Map<String, String>> secrets,
            Optional<SSLContext> trust) {
        this(system, nodes, secrets, trust, Map::of, Optional.empty());
    }

    /** What the descriptor says as {@code connect}, for a node's address. */
    public String connect(InetSocketAddress node) {
        Map<String, String> values = new HashMap<>(secrets.get());
        values.put(SystemReader.ADDRESS, node.getHostString() + ":" + node.getPort());
        return system.connect().orElseThrow().with(values);
    }

    /** A text for people, with every secret in it hidden. */
    public String shown(String text) {
        return new Redaction(Stream.concat(secrets.get().values().stream(), system.spots().secrets().stream()).toList())
                .apply(text);
    }
}
