package dev.longhaul.chaos.calibration;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A {@link CalibrationStore} behind HTTP, which prints its log. Node 1 holds the store, and must not be killed. The
 * other nodes relay their connections to it. Node 0 also keeps one connection open, whose loss tells the store of the
 * fault and whose return tells it of the heal.
 *
 * <p>Arguments: the node's number, its HOST:PORT, the HOST:PORT of all nodes with commas, and the {@link Plant}.
 * The system properties {@code capacity}, {@code whileDown} and {@code ttl} set its {@link PlantedLimits}.
 */
final class StoreServer {
    /** A server that its test has lost ends by itself. */
    private static final long LIFE_MILLIS = 300_000;

    private final Plant plant;
    private final CalibrationStore store;
    private final StringBuffer log = new StringBuffer();
    /** Only the first loss of node 0 is a fault. The second is the cluster's shutdown. */
    private final AtomicBoolean faulted = new AtomicBoolean();

    private volatile boolean nodeDown;

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private StoreServer(Plant plant) {
        this.plant = plant;
        store = new CalibrationStore(plant, System::nanoTime, line -> {
            log.append(line + "\n");
            System.out.println(line);
        });
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        StoreServer server = new StoreServer(new Plant(Behavior.valueOf(args[3]), Plant.Symptom.valueOf(args[4]),
                Long.parseLong(args[5]), Long.parseLong(args[6]), Integer.parseInt(args[7])));
        server.store.limits.plant(Long.getLong("capacity", 0), Long.getLong("ttl", 3600));
        Optional.ofNullable(Long.getLong("whileDown")).ifPresent(server.store.limits::plantWhileDown);
        if (Boolean.getBoolean("resync")) {
            // The first heal is node 0's first connection.
            server.store.run(Program.of(new Program.Episode(Program.Effect.DOWN, Program.Anchor.HEAL, 2,
                    3 * Plant.SECOND, 4 * Plant.SECOND)));
        }
        String holder = args[2].split(",")[1];
        if (args[0].equals("0")) {
            Socket lifeline = lifeline(holder);
            spawn(lifeline, () -> lifeline.getInputStream().read());
        }
        ServerSocket listener = new ServerSocket();
        listener.bind(address(args[1]), 1000);
        spawn(listener, () -> {
            while (true) {
                Socket client = listener.accept();
                client.setTcpNoDelay(true);
                spawn(client, args[0].equals("1") ? () -> server.serve(client) : () -> relay(client, holder));
            }
        });
        System.out.println("listening");
        Thread.sleep(LIFE_MILLIS);
    }

    private static Socket lifeline(String holder) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < 600; attempt++) {
            Socket socket = new Socket();
            try {
                socket.connect(address(holder), 1000);
                socket.getOutputStream().write("WATCH /\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                // A proxy accepts the connection even if nothing listens behind it.
                new DataInputStream(socket.getInputStream()).readByte();
                return socket;
            } catch (IOException notYet) {
                socket.close();
                Thread.sleep(100);
            }
        }
        throw new IOException("no store at " + holder);
    }

    private static void relay(Socket client, String holder) throws IOException {
        try (Socket upstream = new Socket()) {
            upstream.connect(address(holder));
            upstream.setTcpNoDelay(true);
            spawn(client, () -> upstream.getInputStream().transferTo(client.getOutputStream()));
            client.getInputStream().transferTo(upstream.getOutputStream());
        }
    }

    /** Serves {@code GET /KEY}, {@code PUT /KEY/VALUE}, {@code LOG /} and, as the status, {@code GET /}. */
    private void serve(Socket client) throws IOException, InterruptedException {
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        OutputStream out = client.getOutputStream();
        boolean fresh = true;
        for (List<String> head = head(in); !head.isEmpty(); head = head(in)) {
            String[] path = head.get(0).split(" ")[1].split("/");
            if (head.get(0).startsWith("WATCH")) {
                watch(in, out);
            } else if (head.get(0).startsWith("LOG")) {
                respond(out, 200, log.toString());
            } else if (head.get(0).startsWith("POST")) {
                lease(out, path[1], path[2]);
            } else if (path.length == 0) {
                respond(out, 200, "up");
            } else {
                // A connection stays new until it has served a request.
                fresh &= !request(out, path, fresh);
            }
        }
    }

    /** Serves {@code POST /grant/TTL}, {@code POST /renew/LEASE} and {@code POST /revoke/LEASE}. */
    private void lease(OutputStream out, String action, String argument) throws IOException {
        if (action.equals("grant")) {
            respond(out, 200, store.limits.grant(Long.parseLong(argument)));
            return;
        }
        boolean valid = action.equals("renew") ? store.limits.renew(argument) : store.limits.revoke(argument);
        System.out.println("leases " + store.limits.held());
        respond(out, valid ? 200 : 404, "");
    }

    private static List<String> head(BufferedReader in) {
        return in.lines().takeWhile(line -> !line.isEmpty()).toList();
    }

    private void watch(BufferedReader in, OutputStream out) throws IOException {
        nodeDown = false;
        store.heal();
        out.write(0);
        try {
            in.read();
        } finally {
            nodeDown = true;
            if (!faulted.getAndSet(true)) {
                store.fault();
            }
        }
    }

    private boolean request(OutputStream out, String[] path, boolean fresh) throws IOException, InterruptedException {
        boolean writes = path.length > 2;
        TimeUnit.NANOSECONDS.sleep(plant.latency() + store.limits.enqueue(nodeDown));
        while (store.fails(path[1], writes, fresh)) {
            if (plant.symptom() != Plant.Symptom.STALL) {
                if (plant.symptom() != Plant.Symptom.SILENCE) {
                    respond(out, plant.symptom() == Plant.Symptom.REFUSAL ? 503 : 500, "planted");
                }
                return false;
            }
            Thread.sleep(20);
        }
        CalibrationStore.Entry entry = writes
                ? store.write(path[1], URLDecoder.decode(path[2], StandardCharsets.UTF_8))
                : store.read(path[1]);
        respond(out, entry.version() == 0 ? 404 : 200, entry.value());
        if (writes) {
            store.acknowledged(entry);
        }
        return true;
    }

    private static void respond(OutputStream out, int status, String body) throws IOException {
        out.write(("HTTP/1.1 " + status + " -\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.ISO_8859_1));
    }

    private static InetSocketAddress address(String text) {
        return new InetSocketAddress(text.split(":")[0], Integer.parseInt(text.split(":")[1]));
    }

    private static void spawn(Closeable socket, Task task) {
        Thread thread = new Thread(() -> {
            try (socket) {
                task.run();
            } catch (IOException | UncheckedIOException | InterruptedException closed) {
                // Clients may leave at any time.
                return;
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
