package dev.longhaul.node;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The {@code longhaul-node} command: one node, the table of a cluster ({@code monitor}), or a {@code restore}. */
public final class Main {
    private static final int BAD_CONFIG = 2;
    /** Null while this process is no node. */
    private static final AtomicReference<StartedNode> RUNNING = new AtomicReference<>();

    private Main() {
    }

    /** Exit codes: 0 stopped or help shown, 2 bad settings, 3 an address is taken, 4 the storage is damaged or failed or the memory full, 5 a power cut. */
    public static void main(String[] args) {
        try {
            if (args.length > 0 && args[0].equals("monitor")) {
                Monitor.run(Arrays.copyOfRange(args, 1, args.length));
            } else if (args.length > 0 && args[0].equals("restore")) {
                Restore.run(Arrays.copyOfRange(args, 1, args.length), System.out);
            } else if (args.length > 1 && args[args.length - 2].equals(Spare.FLAG)) {
                quietNetty();
                stopAtTheEnd();
                new Spare(System.in).serve(Path.of(args[args.length - 1]), told -> node(told, true), Main::stop);
            } else {
                stopAtTheEnd();
                node(args, false);
            }
        } catch (BadConfig e) {
            refuse(e.getMessage(), BAD_CONFIG);
        } catch (CannotStart e) {
            refuse(e.getMessage(), e.exitCode());
        } catch (IOException e) {
            refuse("storage failed: " + e, CannotStart.STORAGE);
        } catch (OutOfMemoryError e) {
            refuse(Hardware.outOfMemory(), CannotStart.STORAGE);
        }
    }

    private static void refuse(String message, int exitCode) {
        System.err.println("longhaul-node: " + printable(message));
        System.exit(exitCode);
    }

    /** For a terminal, which would obey the control characters of an argument, or of what another node says. */
    private static String printable(String message) {
        return message.replaceAll("[\\p{Cntrl}&&[^\\t\\r\\n]]", "?");
    }

    private static void node(String[] args, boolean rehearsed) throws IOException {
        Map<Key, GivenValue> settings = Flags.read(args);
        if (settings == null) {
            return;
        }
        quietNetty();
        NodeConfig config = new ConfigReader(settings).toConfig();
        StartedNode node = StartedNode.start(config, why -> {
            System.err.println("longhaul-node " + config.id() + ": " + why);
            Runtime.getRuntime().halt(CannotStart.STORAGE);
        }, new Remarks(text -> System.err.println("longhaul-node " + config.id() + ": " + printable(text)), log()),
                rehearsed);
        RUNNING.set(node);
        System.out.println("longhaul-node " + config.id() + " ready: rest " + node.restAddress() + " peers "
                + node.peerAddress() + " data " + config.dataDir() + " seed " + config.seed()
                + (config.faultInjection() ? " fault-injection on" : ""));
    }

    /** With {@code LONGHAUL_LOG=events} in the environment the node prints what becomes of it. */
    private static Optional<Consumer<String>> log() {
        return "events".equals(System.getenv("LONGHAUL_LOG")) ? Optional.of(System.out::println) : Optional.empty();
    }

    private static void stopAtTheEnd() {
        Runtime.getRuntime().addShutdownHook(new Thread(Main::stop, "stop"));
        OutOfMemoryExit.install();
    }

    private static synchronized void stop() {
        StartedNode node = RUNNING.getAndSet(null);
        try {
            if (node != null) {
                node.close();
            }
        } catch (IOException e) {
            System.err.println("longhaul-node: error during shutdown: " + e);
        }
    }

    /** Settles what Netty would find out slowly at each start, and nothing here needs. */
    private static void quietNetty() {
        System.setProperty("io.netty.machineId", "00:00:00:00:00:00:00:00");
        System.setProperty("io.netty.leakDetection.level", "disabled");
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
    }
}
