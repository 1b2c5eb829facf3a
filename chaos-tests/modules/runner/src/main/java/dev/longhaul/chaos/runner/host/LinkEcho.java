package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.cluster.network.Impairment;
import dev.longhaul.chaos.cluster.network.LoopbackNetwork;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.regions.LinkId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;

/**
 * A link that belongs to no cluster, on a link server of its own, and leads back to the harness. What its echoes take too long is what the machine
 * takes too long just now, whether or not a cluster runs, and wherever clusters run.
 */
final class LinkEcho implements AutoCloseable {
    private static final LinkId LINK = LinkId.client(0, 0);
    /** Each way: the shortest delay for which the link server has to wake somebody. */
    private static final long DELAY = 1_000_000;
    /** An echo that takes longer is told as this long. */
    private static final int PATIENCE_MILLIS = 5000;

    private final ServerSocket far;
    private final Network network;
    private final Socket near = new Socket();

    LinkEcho() throws IOException {
        far = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        network = LoopbackNetwork.to(far.getLocalPort());
        try {
            Thread answering = new Thread(this::answer, "longhaul-echo");
            answering.setDaemon(true);
            answering.start();
            String address = network.connect(LINK, "");
            network.impair(Map.of(LINK, Impairment.delay(DELAY), LINK.reversed(), Impairment.delay(DELAY)));
            int colon = address.lastIndexOf(':');
            near.setTcpNoDelay(true);
            near.setSoTimeout(PATIENCE_MILLIS);
            near.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(),
                    Integer.parseInt(address.substring(colon + 1))), PATIENCE_MILLIS);
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    private void answer() {
        try (Socket asked = far.accept()) {
            asked.setTcpNoDelay(true);
            for (int sent = asked.getInputStream().read(); sent >= 0; sent = asked.getInputStream().read()) {
                asked.getOutputStream().write(sent);
            }
        } catch (IOException closed) {
            // nobody asks any more
        }
    }

    /** How much longer than its delays one echo takes, ns. */
    long late() throws IOException {
        long sent = System.nanoTime();
        near.getOutputStream().write(1);
        if (near.getInputStream().read() < 0) {
            throw new IOException("the link for echoes is closed");
        }
        return Math.max(0, System.nanoTime() - sent - 2 * DELAY);
    }

    @Override
    public void close() {
        try {
            near.close();
            far.close();
        } catch (IOException gone) {
            // so it is closed
        }
        network.close();
    }
}
