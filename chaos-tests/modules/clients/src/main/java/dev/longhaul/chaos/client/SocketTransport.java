package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.HttpConnection.Asked;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/** A client's way to the nodes over HTTP connections, all on one event loop. */
final class SocketTransport extends EventLoopTransport {
    private static final int CONNECT_MILLIS = 1000;

    private final List<ConnectionPool> pools = new ArrayList<>();
    private final HttpDialect dialect;

    private SocketTransport(Wires wires, HttpDialect dialect) {
        super(wires);
        this.dialect = dialect;
    }

    /** Transports over these wires; the dialect is that of all of them. */
    static Maker on(Wires wires, HttpDialect dialect, Optional<SSLContext> trust) {
        Bootstrap bootstrap = new Bootstrap().group(wires.loop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS);
        return (client, idleLost) -> {
            SocketTransport transport = new SocketTransport(wires, dialect);
            HttpStack stack = new HttpStack(dialect, trust);
            List<InetSocketAddress> nodes = wires.addresses().get(client);
            IntStream.range(0, nodes.size()).forEach(node -> transport.pools.add(new ConnectionPool(bootstrap,
                    wires.loop(), stack, node, nodes.get(node), () -> idleLost.accept(node))));
            return transport;
        };
    }

    @Override
    public boolean full(int node) {
        return pools.get(node).full();
    }

    @Override
    public Handle send(int node, Call call, long patience, Exchange exchange) {
        HttpConnection connection = pools.get(node).send(new Asked(call, patience, exchange));
        return () -> connection.giveUp(exchange);
    }

    @Override
    public boolean controlsConnections() {
        return true;
    }

    @Override
    public Handle sendOnNewConnection(int node, Call call, long patience, Exchange exchange) {
        HttpConnection connection = pools.get(node).sendOnce(new Asked(call, patience, exchange));
        return connection::close;
    }

    @Override
    public void closeIdle(int node) {
        pools.get(node).closeIdle();
    }

    @Override
    public void allowForwarding() {
        dialect.allowForwarding();
    }

    @Override
    public void prepareForLoad(long lifetime) {
        pools.forEach(pool -> pool.prepareForLoad(lifetime));
    }

    @Override
    public void stream(int node, Call call, Exchange exchange) {
        pools.get(node).stream(call, exchange);
    }

    @Override
    public void end() {
        pools.forEach(ConnectionPool::end);
    }
}
