package dev.longhaul.chaos.cluster.network;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A node that lends its end of a connection to a test. The test connects to the control port and names an address to
 * dial, or nothing to accept a connection on the data port. The node confirms with one byte and then relays both ways.
 * Only this one class file is copied to the node, so it must have no nested class.
 */
final class Relay {
    private static final int DIAL_MILLIS = 5000;

    private Relay() {
    }

    /** Takes the addresses of the data port and the control port. */
    public static void main(String[] arguments) throws IOException {
        try (ServerSocket data = new ServerSocket(); ServerSocket control = new ServerSocket()) {
            data.bind(address(arguments[0]));
            control.bind(address(arguments[1]));
            System.out.println("ready");
            while (true) {
                Socket test = control.accept();
                new Thread(() -> serve(test, data)).start();
            }
        }
    }

    static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    private static void serve(Socket test, ServerSocket data) {
        try (test) {
            String target = new DataInputStream(test.getInputStream()).readUTF();
            try (Socket peer = target.isEmpty() ? data.accept() : new Socket()) {
                if (!target.isEmpty()) {
                    peer.connect(address(target), DIAL_MILLIS);
                }
                test.getOutputStream().write(1);
                new Thread(() -> copy(test, peer)).start();
                copy(peer, test);
            }
        } catch (IOException failed) {
            // The test sees its connection close.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from; to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // Both ends are closed now.
        }
    }
}
