package dev.longhaul.node;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.concurrent.TimeUnit;

/** The limits of the REST interface, and what stands between its sockets and {@link RestConnection}. */
final class RestServer {
    /** Most bytes of method, target and version. */
    static final int MAX_LINE = 4 << 10;
    /** Most bytes of all headers. */
    static final int MAX_HEADERS = 8 << 10;
    private static final int MAX_CHUNK = 8 << 10;
    static final int MAX_CONNECTIONS = 4096;
    private static final int IDLE_S = 120;
    private static final int REFUSED_IDLE_S = 10;
    private static final int LINGER_S = 2;

    private RestServer() {
    }

    static void initialize(ChannelPipeline pipeline, RestConnection connection) {
        pipeline.addLast(new IdleStateHandler(IDLE_S, 0, 0));
        pipeline.addLast(new HttpServerCodec(MAX_LINE, MAX_HEADERS, MAX_CHUNK));
        pipeline.addLast(new Aggregator());
        pipeline.addLast(new Idleness(System::nanoTime));
        pipeline.addLast(connection);
    }

    /** For a connection beyond {@link #MAX_CONNECTIONS}: its first request is answered, and nothing is done. */
    static void refuse(ChannelPipeline pipeline, Remarks remarks) {
        remarks.say("the limit of " + MAX_CONNECTIONS
                + " client connections has been reached. Additional clients receive status 503 and should"
                + " retry.");
        pipeline.addLast(new IdleStateHandler(REFUSED_IDLE_S, 0, 0));
        pipeline.addLast(new HttpServerCodec(MAX_LINE, MAX_HEADERS, MAX_CHUNK));
        pipeline.addLast(new Refusal());
    }

    /** Says it and closes, but not before the client has had time to read it: a close amid what it sends would take the answer back. */
    private static void answerLast(ChannelHandlerContext context, FullHttpResponse response) {
        HttpUtil.setKeepAlive(response, false);
        context.writeAndFlush(response).addListener(sent -> {
            ((DuplexChannel) context.channel()).shutdownOutput();
            context.executor().schedule(() -> context.close(), LINGER_S, TimeUnit.SECONDS);
        });
    }

    /** Answers a connection's first request, and reads on until the client has gone. */
    private static final class Refusal extends SimpleChannelInboundHandler<HttpObject> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
            if (part instanceof HttpRequest && context.channel().isOpen()
                    && !((DuplexChannel) context.channel()).isOutputShutdown()) {
                answerLast(context, RestAnswer.tryAgain("more than " + MAX_CONNECTIONS + " connections"));
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            context.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    /** Puts a request together; says in JSON that one is too long, whether the client has asked before it sends it or not. */
    private static final class Aggregator extends HttpObjectAggregator {
        Aggregator() {
            super(KeyOperation.MAX_VALUE);
        }

        private static FullHttpResponse tooLong() {
            return RestAnswer.error(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "the body is too long",
                    "use at most " + KeyOperation.MAX_VALUE + " bytes");
        }

        @Override
        protected Object newContinueResponse(HttpMessage start, int most, ChannelPipeline pipeline) {
            Object response = super.newContinueResponse(start, most, pipeline);
            if (response instanceof FullHttpResponse refused
                    && refused.status().equals(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE)) {
                refused.release();
                return tooLong();
            }
            return response;
        }

        @Override
        protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
            answerLast(context, tooLong());
        }
    }
}
