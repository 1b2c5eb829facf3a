package dev.longhaul.links.packet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The router's process. It takes {@link RouterCommands} from standard input, so it has no port that a node or another
 * machine could reach. It exits when standard input ends. One thread does all the work, so no lock delays a packet.
 */
final class Main {
    private static final long MAX_WAIT = 1_000_000_000;
    /** Reading pauses after this many packets, so that the packets that are due leave on time. */
    private static final int BATCH = 32;

    private final TunDevice device;
    private final PacketRouter router;
    private final byte[] input = new byte[65_536];
    private final StringBuilder commands = new StringBuilder();

    private Main(TunDevice device) {
        this.device = device;
        router = new PacketRouter(device::write);
    }

    /** The only argument is the name of an existing TUN device. */
    public static void main(String[] arguments) throws IOException {
        new Main(new TunDevice(arguments[0])).run();
    }

    private void run() throws IOException {
        while (!device.await(Math.min(MAX_WAIT, router.deliver(System.nanoTime()))) || executeCommands()) {
            for (int count = 0; count < BATCH; count++) {
                Packet packet = device.read();
                if (packet == null) {
                    break;
                }
                router.receive(packet, System.nanoTime());
            }
        }
    }

    /** Returns false at the end of standard input. */
    private boolean executeCommands() throws IOException {
        int length = System.in.read(input);
        if (length < 0) {
            return false;
        }
        commands.append(new String(input, 0, length, StandardCharsets.US_ASCII));
        for (int end = commands.indexOf("\n"); end >= 0; end = commands.indexOf("\n")) {
            String answer = RouterCommands.execute(router, commands.substring(0, end), System.nanoTime());
            commands.delete(0, end + 1);
            device.allowLargeSegments(
                    router.links().values().stream().noneMatch(link -> link.profile().needsWirePackets()));
            System.out.println(answer);
        }
        return true;
    }
}
