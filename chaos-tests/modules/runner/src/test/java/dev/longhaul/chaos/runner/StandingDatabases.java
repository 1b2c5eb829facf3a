package dev.longhaul.chaos.runner;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A primary of PostgreSQL and its standby, as the project's descriptors ask them, on loopback. They speak its protocol to who knows the password, and
 * share one table. A node is down while there is a file with its name; the first that is up is the primary.
 */
final class StandingDatabases implements AutoCloseable {
    static final String PASSWORD = "it's secret";
    private static final int SIZE = 2;
    /** Version 3.0; greater ones ask for encryption first. */
    private static final int VERSION = 3 << 16;
    private static final Pattern PUT = Pattern
            .compile("^insert into kv .*?'([^']*)', '([^']*)'(?: where (\\d+) = 0)?.*");
    private static final Pattern GET = Pattern.compile("^select (pg_is_in_recovery.*)?v, ver .* k = '([^']*)'$");

    private record Value(String text, int version) {}

    /** Without columns where nothing is selected; {@code refusal} is a state and a text. */
    private record Result(List<String> columns, List<List<String>> rows, String refusal) {}

    private final Path folder;
    private final List<ServerSocket> servers = new ArrayList<>();
    private final Map<String, Value> table = new HashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    StandingDatabases(Path folder) throws IOException {
        this.folder = folder;
        for (int node = 0; node < SIZE; node++) {
            int id = node;
            ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            servers.add(server);
            threads.execute(() -> accept(id, server));
        }
    }

    int port(int node) {
        return servers.get(node).getLocalPort();
    }

    private boolean up(int node) {
        return !Files.exists(folder.resolve("n" + node));
    }

    private void accept(int node, ServerSocket server) {
        try {
            while (true) {
                Socket client = server.accept();
                threads.execute(() -> {
                    try (client) {
                        serve(node, client);
                    } catch (IOException gone) {
                        // so is the connection
                    }
                });
            }
        } catch (IOException closed) {
            // the test is over
        }
    }

    private void serve(int node, Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        DataOutputStream out = new DataOutputStream(client.getOutputStream());
        while (begin(in) != VERSION) {
            out.write('N');
        }
        send(out, 'R', 3);
        in.readByte();
        if (!text(in).equals(PASSWORD + "\0")) {
            refuse(out, "28P01 password authentication failed for user \"postgres\"");
            return;
        }
        send(out, 'R', 0);
        for (String known : List.of("client_encoding UTF8", "server_version 15.0", "standard_conforming_strings on")) {
            send(out, 'S', known.replace(' ', '\0') + "\0");
        }
        send(out, 'Z', "I");
        Result result = null;
        for (int type = in.read(); up(node) && type != 'X' && type >= 0; type = in.read()) {
            String body = text(in);
            switch (type) {
                case 'P' -> {
                    result = run(node, body.split("\0", 3)[1]);
                    send(out, '1', "");
                }
                case 'B' -> send(out, '2', "");
                case 'D' -> describe(out, result);
                case 'E' -> answer(out, result);
                case 'S' -> send(out, 'Z', "I");
                case 'Q' -> {
                    send(out, 'C', "SET\0");
                    send(out, 'Z', "I");
                }
                default -> throw new IOException("nothing is known of " + (char) type);
            }
            out.flush();
        }
    }

    /** A client's first words; what it asks for. */
    private static int begin(DataInputStream in) throws IOException {
        int length = in.readInt();
        int wanted = in.readInt();
        in.readNBytes(length - 8);
        return wanted;
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt() - 4), StandardCharsets.UTF_8);
    }

    private synchronized Result run(int node, String asked) {
        boolean standby = node > 0 && up(0);
        Matcher put = PUT.matcher(asked);
        Matcher get = GET.matcher(asked);
        if (put.matches()) {
            Value old = table.getOrDefault(put.group(1), new Value("", 0));
            boolean wrong = put.group(3) != null && old.version() != Integer.parseInt(put.group(3));
            if (!standby && !wrong) {
                table.put(put.group(1), new Value(put.group(2), old.version() + 1));
            }
            return new Result(List.of("ver"), wrong ? List.of() : List.of(List.of("" + (old.version() + 1))),
                    standby ? "25006 cannot execute INSERT in a read-only transaction" : "");
        }
        if (get.matches()) {
            Value found = table.get(get.group(2));
            return new Result(List.of("standby", "v", "ver"), found == null && get.group(1) == null
                    ? List.of()
                    : List.of(Arrays.asList("" + standby, found == null ? null : found.text(),
                            found == null ? null : "" + found.version())),
                    "");
        }
        return asked.startsWith("select")
                ? new Result(List.of("standby", "primary"), List.of(List.of("" + standby, "127.0.0.1")), "")
                : new Result(List.of(), List.of(), "");
    }

    private static void describe(DataOutputStream out, Result result) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream columns = new DataOutputStream(bytes);
        columns.writeShort(result.columns().size());
        for (String column : result.columns()) {
            columns.writeBytes(column + "\0");
            // of no table, and a text of any length
            for (int part : new int[]{0, 0, 0, 0, 25, -1, -1, -1, 0}) {
                columns.writeShort(part);
            }
        }
        send(out, result.columns().isEmpty() ? 'n' : 'T',
                result.columns().isEmpty() ? new byte[0] : bytes.toByteArray());
    }

    private static void answer(DataOutputStream out, Result result) throws IOException {
        if (!result.refusal().isEmpty()) {
            refuse(out, result.refusal());
            return;
        }
        for (List<String> row : result.rows()) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream values = new DataOutputStream(bytes);
            values.writeShort(row.size());
            for (String value : row) {
                values.writeInt(value == null ? -1 : value.length());
                values.writeBytes(value == null ? "" : value);
            }
            send(out, 'D', bytes.toByteArray());
        }
        send(out, 'C', "SELECT " + result.rows().size() + "\0");
    }

    private static void refuse(DataOutputStream out, String why) throws IOException {
        send(out, 'E', "SFATAL\0C" + why.substring(0, 5) + "\0M" + why.substring(6) + "\0\0");
    }

    private static void send(DataOutputStream out, char type, int number) throws IOException {
        send(out, type, new byte[]{0, 0, 0, (byte) number});
    }

    private static void send(DataOutputStream out, char type, String text) throws IOException {
        send(out, type, text.getBytes(StandardCharsets.UTF_8));
    }

    private static void send(DataOutputStream out, char type, byte[] body) throws IOException {
        out.write(type);
        out.writeInt(4 + body.length);
        out.write(body);
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket server : servers) {
            server.close();
        }
        threads.shutdownNow();
    }
}
