package dev.longhaul.chaos.client;

import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;

/**
 * What the transports of one load have to work with. A driver that blocks needs threads of its own, and tells what became of a request on the
 * event loop.
 *
 * @param loop the one thread of all clients of the load
 * @param now ns since the run's origin
 * @param addresses where each client dials each node, by client and node: the ends of its own links
 * @param regions in which each client stands
 */
public record Wires(EventLoop loop, LongSupplier now, List<List<InetSocketAddress>> addresses, List<String> regions) {
    /** Those of clients that stand nowhere. */
    public Wires(EventLoop loop, LongSupplier now, List<List<InetSocketAddress>> addresses) {
        this(loop, now, addresses, Collections.nCopies(addresses.size(), ""));
    }

    /** Transports over HTTP connections, for systems that speak it. */
    public Transport.Maker http(HttpDialect dialect) {
        return http(dialect, Optional.empty());
    }

    /** @param trust of nodes that are asked over TLS; empty: they are asked without */
    public Transport.Maker http(HttpDialect dialect, Optional<SSLContext> trust) {
        return SocketTransport.on(this, dialect, trust);
    }
}
