package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.HttpConnection.Asked;
import dev.longhaul.chaos.client.Transport.Call;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A client's connections to one node. */
final class ConnectionPool {
    /** Requests under way to one node at most; an operation beyond them waits its turn, and its latency counts that. */
    static final int MOST = 64;
    /** Enough for 10,000 requests a second at an RTT of 200 ms. */
    private static final int MOST_UNDER_LOAD = 2048;

    private final Bootstrap bootstrap;
    private final EventLoop loop;
    private final HttpStack stack;
    private final int node;
    private final InetSocketAddress address;
    private final Runnable idleLost;
    private final Set<HttpConnection> all = new HashSet<>();
    private final Deque<HttpConnection> idle = new ArrayDeque<>();
    private final Set<HttpConnection> singleUse = new HashSet<>();
    private final Set<Channel> streams = new HashSet<>();
    private int limit = MOST;
    private long lifetime = Long.MAX_VALUE;
    private boolean ended;

    /** @param idleLost called when the node closes a connection on which nothing was asked: it may be gone */
    ConnectionPool(Bootstrap bootstrap, EventLoop loop, HttpStack stack, int node, InetSocketAddress address,
            Runnable idleLost) {
        this.bootstrap = bootstrap;
        this.loop = loop;
        this.stack = stack;
        this.node = node;
        this.address = address;
        this.idleLost = idleLost;
    }

    EventLoop loop() {
        return loop;
    }

    HttpStack stack() {
        return stack;
    }

    InetSocketAddress address() {
        return address;
    }

    FullHttpRequest request(Call call) {
        FullHttpRequest request = stack.dialect().request(call, node);
        if (!request.headers().contains(HttpHeaderNames.HOST)) {
            request.headers().set(HttpHeaderNames.HOST, address.getHostString() + ":" + address.getPort());
        }
        return request;
    }

    Answer answer(Call call, FullHttpResponse response) {
        return stack.dialect().answer(call, node, response);
    }

    boolean full() {
        return idle.isEmpty() && all.size() >= limit;
    }

    void prepareForLoad(long connectionLifetime) {
        limit = MOST_UNDER_LOAD;
        lifetime = connectionLifetime;
    }

    void stream(Call call, Transport.Exchange exchange) {
        Channel channel = new HttpStream(this, call, exchange).open(bootstrap);
        streams.add(channel);
        channel.closeFuture().addListener(closed -> streams.remove(channel));
    }

    /** Sends over an idle connection, or over a new one. */
    HttpConnection send(Asked asked) {
        HttpConnection connection = idle.pollLast();
        while (connection != null && connection.age() > lifetime) {
            connection.close();
            connection = idle.pollLast();
        }
        if (connection != null) {
            connection.send(asked);
            return connection;
        }
        HttpConnection fresh = new HttpConnection(this);
        all.add(fresh);
        fresh.open(bootstrap, asked);
        return fresh;
    }

    /** Sends over a new connection, and closes it after the answer. */
    HttpConnection sendOnce(Asked asked) {
        HttpConnection fresh = new HttpConnection(this);
        all.add(fresh);
        singleUse.add(fresh);
        // Only the request's timeout applies, so that a lost SYN can be sent again.
        fresh.open(bootstrap.clone().option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0), asked);
        return fresh;
    }

    void closeIdle() {
        while (!idle.isEmpty()) {
            idle.removeLast().close();
        }
    }

    void idle(HttpConnection connection) {
        if (singleUse.contains(connection)) {
            connection.close();
        } else {
            idle.addLast(connection);
        }
    }

    void closed(HttpConnection connection, boolean busy) {
        all.remove(connection);
        singleUse.remove(connection);
        if (idle.remove(connection) && !busy && !ended) {
            idleLost.run();
        }
    }

    void end() {
        ended = true;
        List<HttpConnection> open = new ArrayList<>(all);
        open.forEach(HttpConnection::close);
        List.copyOf(streams).forEach(Channel::close);
    }
}
