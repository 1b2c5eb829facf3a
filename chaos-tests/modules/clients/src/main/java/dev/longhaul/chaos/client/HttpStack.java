package dev.longhaul.chaos.client;

import io.netty.channel.ChannelFuture;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * What is spoken on connections of clients over HTTP.
 *
 * @param trust of nodes that are asked over TLS; empty: they are asked without
 */
record HttpStack(HttpDialect dialect, Optional<SSLContext> trust) {
    /** Puts TLS first, where it is spoken. */
    void begin(SocketChannel socket, InetSocketAddress node) {
        trust.ifPresent(context -> {
            SSLEngine engine = context.createSSLEngine(node.getHostString(), node.getPort());
            engine.setUseClientMode(true);
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            socket.pipeline().addFirst(new SslHandler(engine));
        });
    }

    /** Tells whether requests can be sent; before that, none has reached the node. */
    void whenOpen(ChannelFuture connecting, Consumer<Boolean> told) {
        connecting.addListener(connected -> {
            SslHandler tls = connecting.channel().pipeline().get(SslHandler.class);
            if (connected.isSuccess() && tls != null) {
                tls.handshakeFuture().addListener(greeted -> told.accept(greeted.isSuccess()));
            } else {
                told.accept(connected.isSuccess());
            }
        });
    }
}
