package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Transport.Exchange;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import dev.longhaul.results.record.Probe;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** One keep-alive HTTP connection of a client to a node, one request at a time. Lives on the client's event loop. */
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpResponse> {
    private static final int MOST_ANSWER_BYTES = 2 << 20;

    /** A request: what is asked, for how many nanoseconds an answer is waited for, and who is told. */
    record Asked(Call call, long patience, Exchange exchange) {}

    private final ConnectionPool pool;
    private final long created = System.nanoTime();
    private Channel channel;
    /** Under way, or null. */
    private Asked asked;
    private Future<?> patience;
    private boolean opening;
    private boolean sent;
    private boolean closed;

    HttpConnection(ConnectionPool pool) {
        this.pool = pool;
    }

    /** Connects and then sends; the patience covers both. */
    void open(Bootstrap bootstrap, Asked first) {
        asked = first;
        opening = true;
        HttpConnection handler = this;
        ChannelFuture connecting = bootstrap.clone().handler(new ChannelInitializer<SocketChannel>() {
            @Override
            protected void initChannel(SocketChannel socket) {
                pool.stack().begin(socket, pool.address());
                socket.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(MOST_ANSWER_BYTES), handler);
            }
        }).connect(pool.address());
        channel = connecting.channel();
        beginPatience();
        pool.stack().whenOpen(connecting, open -> {
            opening = false;
            if (!open || closed) {
                close();
            } else if (asked == null) {
                pool.idle(this);
            } else {
                write();
            }
        });
    }

    /** Sends the next request over the open connection. */
    void send(Asked next) {
        asked = next;
        sent = false;
        beginPatience();
        write();
    }

    long age() {
        return System.nanoTime() - created;
    }

    private void write() {
        sent = true;
        channel.writeAndFlush(pool.request(asked.call())).addListener(written -> {
            if (!written.isSuccess()) {
                close();
            }
        });
    }

    private void beginPatience() {
        patience = pool.loop().schedule(this::lose, asked.patience(), TimeUnit.NANOSECONDS);
    }

    /** A greeting over TLS takes long: it goes on for the next request, else a busy machine would begin them for ever. */
    private void lose() {
        if (opening && pool.stack().trust().isPresent() && asked != null) {
            Asked ending = asked;
            asked = null;
            ending.exchange().failed(false);
        } else {
            close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
        Asked ending = asked;
        if (ending == null) {
            close();
            return;
        }
        asked = null;
        patience.cancel(false);
        if (HttpUtil.isKeepAlive(response)) {
            pool.idle(this);
        } else {
            close();
        }
        if (ProxyPages.saysNoServer(response)) {
            ending.exchange().explain(Probe.NO_SERVER);
        }
        ending.exchange().answered(pool.answer(ending.call(), response));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close();
    }

    /** Ends this if it is under way on it. */
    void giveUp(Exchange exchange) {
        if (asked != null && asked.exchange() == exchange) {
            lose();
        }
    }

    /** Closes it; a request under way fails. Idempotent. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (patience != null) {
            patience.cancel(false);
        }
        if (channel != null) {
            channel.close();
        }
        Asked ending = asked;
        asked = null;
        pool.closed(this, ending != null);
        if (ending != null) {
            ending.exchange().failed(sent);
        }
    }
}
