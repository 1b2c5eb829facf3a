package dev.longhaul.links.packet;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * The router's process. It takes {@link RouterCommands} from standard input, so it has no port that a node or another
 * machine could reach. It exits when standard input ends. One thread does all the work, so no lock delays a packet.
 */
final class Main {
    /** Reading and delivering take turns after this many packets, so that neither waits long for the other. */
    private static final int BATCH = 32;

    private final TunDevice device;
    private final PacketRouter router;
    /** {@link System#in} has a buffer, in which a command could wait unseen. */
    private final InputStream standardInput = new FileInputStream(FileDescriptor.in);
    private final byte[] input = new byte[65_536];
    private final StringBuilder commands = new StringBuilder();

    private Main(TunDevice device) {
        this.device = device;
        router = new PacketRouter(device::write);
    }

    /** The only argument is the name of an existing TUN device. */
    public static void main(String[] arguments) throws IOException {
        Main main = new Main(new TunDevice(arguments[0]));
        do {
            main.forward();
        } while (!main.device.hasStandardInput() || main.executeCommands());
    }

    /** This is a method of its own, because the JVM would interpret the body of an endless loop for minutes. */
    private void forward() throws IOException {
        device.await(Math.min(deliver(), router.errors().longestSleep()));
        long now = System.nanoTime();
        if (!device.hasPackets() || receive()) {
            router.errors().queueWasEmpty(now);
        }
    }

    /** Returns the time until the next packet is due. */
    private long deliver() {
        long wait = 0;
        for (int count = 0; count < BATCH && wait == 0; count++) {
            wait = router.deliverNext(System.nanoTime());
        }
        return wait;
    }

    /** Returns whether the device's queue is empty now. */
    private boolean receive() throws IOException {
        for (int count = 0; count < BATCH; count++) {
            Packet packet = device.read();
            if (packet == null) {
                return true;
            }
            router.receive(packet, System.nanoTime());
        }
        return false;
    }

    /** Returns false at the end of standard input. */
    private boolean executeCommands() throws IOException {
        int length = standardInput.read(input);
        if (length < 0) {
            return false;
        }
        commands.append(new String(input, 0, length, StandardCharsets.US_ASCII));
        for (int end = commands.indexOf("\n"); end >= 0; end = commands.indexOf("\n")) {
            router.errors().dropped(device.takeDropped());
            String answer = RouterCommands.execute(router, commands.substring(0, end), System.nanoTime());
            commands.delete(0, end + 1);
            device.allowLargeSegments(!router.needsWirePackets());
            System.out.println(answer);
        }
        return true;
    }
}
