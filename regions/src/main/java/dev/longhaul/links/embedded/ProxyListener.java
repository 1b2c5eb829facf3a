package dev.longhaul.links.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A proxy's listening socket and the thread that waits on it. Blocking on purpose: its port is free when {@code close} returns, while a
 * socket registered with a selector keeps it until the next select, and "disabled" must mean refused.
 */
final class ProxyListener implements AutoCloseable {

    private static final int BACKLOG = 1_024;
    private static final long LONGEST_WAIT_MS = 1_000;
    private static final long PAUSE_AFTER_FAILURE = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long PAUSE_BETWEEN_PROBES = TimeUnit.MICROSECONDS.toNanos(200);

    private final ServerSocketChannel channel;
    private final Consumer<SocketChannel> accepted;
    private final InetSocketAddress local;
    private final String boundTo;
    private final Thread thread;

    private ProxyListener(ServerSocketChannel channel, Consumer<SocketChannel> accepted) throws IOException {
        this.channel = channel;
        this.accepted = accepted;
        local = (InetSocketAddress) channel.getLocalAddress();
        boundTo = ListenAddress.bound(local);
        thread = new Thread(this::run, "longhaul-links-accept-" + boundTo);
        thread.setDaemon(true);
    }

    /** Binds and starts to accept; {@code accepted} is called on the listener's own thread and must be quick. */
    static ProxyListener open(ListenAddress address, Consumer<SocketChannel> accepted) {
        try {
            ServerSocketChannel channel = ServerSocketChannel.open();
            try {
                // A proxy on any address reports [::] and binds that when it is enabled again, even without IPv6.
                InetSocketAddress wanted = address.address();
                channel.bind(wanted.getAddress().isAnyLocalAddress() ? new InetSocketAddress(wanted.getPort()) : wanted,
                        BACKLOG);
                ProxyListener listener = new ProxyListener(channel, accepted);
                listener.thread.start();
                return listener;
            } catch (IOException failed) {
                channel.close();
                throw failed;
            }
        } catch (IOException failed) {
            String why = String.valueOf(failed.getMessage()).toLowerCase(Locale.ROOT);
            throw new ApiError(500, "listen tcp " + address.text() + ": bind: " + why);
        }
    }

    /** The bound address. */
    String boundTo() {
        return boundTo;
    }

    private void run() {
        while (channel.isOpen()) {
            try {
                accepted.accept(channel.accept());
            } catch (ClosedChannelException closed) {
                return;
            } catch (IOException outOfDescriptors) {
                LockSupport.parkNanos(PAUSE_AFTER_FAILURE);
            }
        }
    }

    /**
     * Frees the port. The kernel keeps a listening socket for as long as a thread is inside {@code accept}, so this waits for the thread to
     * come out, some 0.1 ms.
     */
    @Override
    public void close() {
        try {
            channel.close();
            thread.join(LONGEST_WAIT_MS);
            awaitFreePort();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** A child process that this JVM is starting holds a copy of the socket for some milliseconds, and the copy still listens. */
    private void awaitFreePort() {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LONGEST_WAIT_MS);
        while (isListenedOn() && System.nanoTime() < deadline) {
            LockSupport.parkNanos(PAUSE_BETWEEN_PROBES);
        }
    }

    private boolean isListenedOn() {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(local);
            return false;
        } catch (IOException failed) {
            return failed instanceof BindException;
        }
    }
}
