package dev.longhaul.node;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** Accepts connections, up to a number, and then in the place of idle ones; as many further ones are refused in words, and all others closed at once. */
final class Acceptor {
    private final Channel server;
    private final ChannelGroup accepted;
    private final ChannelGroup refused;
    private volatile Consumer<ChannelPipeline> handlers;
    private volatile Consumer<ChannelPipeline> refusal;

    /**
     * Takes the address; accepts nobody before {@link #serve}.
     *
     * @param flag whose value the address is, for the error message
     * @param most connections at a time
     * @throws CannotStart when the address cannot be listened on
     */
    Acceptor(EventLoopGroup group, String flag, Address address, int most) {
        accepted = new DefaultChannelGroup(group.next());
        refused = new DefaultChannelGroup(group.next());
        ChannelFuture bound = new ServerBootstrap().group(group).channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true).option(ChannelOption.SO_BACKLOG, 128)
                .option(ChannelOption.AUTO_READ, false).childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true).childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        if (accepted.size() < most || makesRoom()) {
                            accepted.add(channel);
                            handlers.accept(channel.pipeline());
                        } else if (refused.size() < most) {
                            refused.add(channel);
                            refusal.accept(channel.pipeline());
                        } else {
                            channel.close();
                        }
                    }
                }).bind(address.socket()).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw refused(flag, address, bound.cause());
        }
        server = bound.channel();
    }

    /** One thread at a time, so that each finds another one. */
    private synchronized boolean makesRoom() {
        return Idleness.makeRoom(accepted);
    }

    private static CannotStart refused(String flag, Address address, Throwable cause) {
        String why = address.socket().isUnresolved()
                ? "unknown host. Use an address of this host, such as 127.0.0.1."
                : "cannot listen on this address (" + cause.getMessage()
                        + "). Stop the process that uses it, or choose another address with --" + flag + ".";
        return new CannotStart(CannotStart.ADDRESS, "--" + flag + " " + address + ": " + why);
    }

    /** Accepts connections from now on. {@code handlersOfEach} fills the pipeline of each, {@code refusalOfEach} that of each beyond the number. */
    void serve(Consumer<ChannelPipeline> handlersOfEach, Consumer<ChannelPipeline> refusalOfEach) {
        handlers = handlersOfEach;
        refusal = refusalOfEach;
        server.config().setAutoRead(true);
    }

    /** With the port that it really has. */
    Address address() {
        return Address.of((InetSocketAddress) server.localAddress());
    }

    void close() {
        server.close().awaitUninterruptibly();
        accepted.close().awaitUninterruptibly();
        refused.close().awaitUninterruptibly();
    }
}
