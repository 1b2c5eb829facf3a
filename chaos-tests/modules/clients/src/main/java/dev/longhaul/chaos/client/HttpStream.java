package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.Transport.Call;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;

/** A connection with one endless response, such as a watch. Each line of the response is an answer. */
final class HttpStream extends SimpleChannelInboundHandler<HttpObject> {

    private static final int MAX_LINE = 1 << 20;

    private final ConnectionPool pool;
    private final Call call;
    private final Transport.Exchange exchange;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private HttpResponseStatus status = HttpResponseStatus.BAD_GATEWAY;

    HttpStream(ConnectionPool pool, Call call, Transport.Exchange exchange) {
        this.pool = pool;
        this.call = call;
        this.exchange = exchange;
    }

    Channel open(Bootstrap bootstrap) {
        ChannelFuture connecting = bootstrap.clone().handler(new ChannelInitializer<SocketChannel>() {
            @Override
            protected void initChannel(SocketChannel socket) {
                pool.stack().begin(socket, pool.address());
                socket.pipeline().addLast(new HttpClientCodec(), HttpStream.this);
            }
        }).connect(pool.address());
        Channel channel = connecting.channel();
        channel.closeFuture().addListener(closed -> exchange.failed(true));
        pool.stack().whenOpen(connecting, open -> {
            if (open) {
                channel.writeAndFlush(pool.request(call));
            } else {
                channel.close();
            }
        });
        return channel;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (part instanceof HttpResponse head) {
            status = head.status();
        }
        if (part instanceof HttpContent content) {
            content.content().forEachByte(this::accept);
        }
        if (part instanceof LastHttpContent || line.size() > MAX_LINE) {
            accept((byte) '\n');
            context.close();
        }
    }

    private boolean accept(byte next) {
        if (next != '\n') {
            line.write(next);
        } else if (line.size() > 0) {
            exchange.answered(pool.answer(call, new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status,
                    Unpooled.wrappedBuffer(line.toByteArray()))));
            line.reset();
        }
        return true;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
