package dev.longhaul.links.embedded;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reaches upstreams without ever blocking the data thread: names are looked up on threads of their own, connects have a time limit. */
final class Dialer implements AutoCloseable {

    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int LEAST_SHARE_MS = 1_000;
    private static final int LOOKUP_THREADS = 4;
    private static final int LOOKUPS_WAITING = 1_024;

    private final EventLoop loop;
    private final Bootstrap bootstrap;
    private final ThreadPoolExecutor lookups;

    Dialer(EventLoop loop) {
        this.loop = loop;
        bootstrap = Sockets.tune(new Bootstrap().group(loop).channel(NioSocketChannel.class));
        lookups = new ThreadPoolExecutor(LOOKUP_THREADS, LOOKUP_THREADS, 10, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(LOOKUPS_WAITING),
                task -> {
                    Thread thread = new Thread(task, "longhaul-links-lookup");
                    thread.setDaemon(true);
                    return thread;
                });
        lookups.allowCoreThreadTimeOut(true);
    }

    /**
     * Connects to {@code host:port}, of a name to the first of its addresses that answers; exactly one of the two is called, on the data thread.
     *
     * @param handler
     *            makes the handler of a socket, for each address a new one
     */
    void dial(String upstream, Supplier<ChannelHandler> handler, Consumer<Channel> opened, Consumer<Throwable> failed) {
        try {
            HostPort target = HostPort.parse(upstream);
            String host = target.host().isEmpty() ? "localhost" : target.host();
            byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
            if (literal != null) {
                dial(List.of(InetAddress.getByAddress(literal)), target.port(), handler, opened, failed);
            } else {
                lookups.execute(() -> lookUp(host, target.port(), handler, opened, failed));
            }
        } catch (ApiError | UnknownHostException bad) {
            failed.accept(bad);
        } catch (RejectedExecutionException busy) {
            failed.accept(new IOException("too many pending DNS lookups"));
        }
    }

    private void lookUp(String host, int port, Supplier<ChannelHandler> handler, Consumer<Channel> opened,
            Consumer<Throwable> failed) {
        try {
            List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
            loop.execute(() -> dial(addresses, port, handler, opened, failed));
        } catch (UnknownHostException unknown) {
            loop.execute(() -> failed.accept(unknown));
        }
    }

    /** The same of an upstream whose addresses are known. */
    void dial(List<InetAddress> addresses, int port, Supplier<ChannelHandler> handler, Consumer<Channel> opened,
            Consumer<Throwable> failed) {
        new Attempt(addresses, port, handler, opened, failed).next();
    }

    /** In a few words, without what a library says round them. */
    static String reason(Throwable cause) {
        if (cause instanceof UnknownHostException) {
            return "no such host";
        }
        if (cause instanceof ConnectTimeoutException) {
            return "no response within " + CONNECT_TIMEOUT_MS / 1000 + " s";
        }
        String told = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        return told.replaceFirst("^(?:connect\\(\\.\\.\\) failed: )?", "").replaceFirst(": [^ ]*/[^ ]*:\\d+$", "");
    }

    /** One address after the other, all within the time limit; of several failures the first is told, as Go does. */
    private final class Attempt {
        private final Deque<InetAddress> left;
        private final int port;
        private final Supplier<ChannelHandler> handler;
        private final Consumer<Channel> opened;
        private final Consumer<Throwable> failed;
        private final long begun = System.nanoTime();
        private Throwable first;

        private Attempt(List<InetAddress> addresses, int port, Supplier<ChannelHandler> handler,
                Consumer<Channel> opened, Consumer<Throwable> failed) {
            this.left = new ArrayDeque<>(addresses);
            this.port = port;
            this.handler = handler;
            this.opened = opened;
            this.failed = failed;
        }

        private void next() {
            long time = CONNECT_TIMEOUT_MS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
            int share = (int) Math.max(LEAST_SHARE_MS, time / left.size());
            bootstrap.clone().option(ChannelOption.CONNECT_TIMEOUT_MILLIS, share).handler(handler.get())
                    .connect(new InetSocketAddress(left.remove(), port)).addListener((ChannelFuture connected) -> {
                        if (connected.isSuccess()) {
                            opened.accept(connected.channel());
                            return;
                        }
                        first = first == null ? connected.cause() : first;
                        if (left.isEmpty()) {
                            failed.accept(first);
                        } else {
                            next();
                        }
                    });
        }
    }

    @Override
    public void close() {
        lookups.shutdownNow();
    }
}
