package dev.longhaul.chaos.tool.manual;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The Unix domain socket of a cluster that is up. A connection carries one request, a JSON list of words, and then one
 * {@link Reply}.
 */
public final class ControlSocket implements Closeable {
    /** The first word of a request is the command that sends it. */
    public static final String FAULT = "fault";
    static final String EXEC = "exec";
    static final int MAX_REQUEST = 4096;
    private static final int MAX_REPLY = 4 << 20;
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Standard input ends when this process does, even after SIGKILL. */
    private static final String REMOVER = "trap '' HUP INT TERM; read -r _; rm -f -- \"$1\"";

    private final ServerSocketChannel server;
    private final Process remover;
    private volatile Function<List<String>, Reply> handler;

    /** Claims the name, and asks clients to wait until {@link #serve} is called. */
    ControlSocket(ControlDirectory directory, String name) throws IOException {
        Path path = directory.claim(name);
        handler = request -> starting(name);
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
        remover = new ProcessBuilder("sh", "-c", REMOVER, "longhaul-socket", path.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        inBackground(this::accept);
    }

    /** The handler is called from several threads. It throws IllegalArgumentException for an invalid request. */
    void serve(Function<List<String>, Reply> requests) {
        handler = requests;
    }

    private static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "longhaul-control");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel client = server.accept();
                inBackground(() -> respond(client));
            }
        } catch (IOException closed) {
            // The cluster is going down.
        }
    }

    private void respond(SocketChannel client) {
        try (client) {
            byte[] request = Channels.newInputStream(client).readNBytes(MAX_REQUEST + 1);
            Channels.newOutputStream(client).write(JSON.writeValueAsBytes(reply(request)));
        } catch (IOException gone) {
            // The client has only checked that the cluster is up, or was stopped.
        }
    }

    private Reply reply(byte[] request) throws IOException {
        try {
            requireShort(request);
            String[] words = JSON.readValue(request, String[].class);
            return words == null || words.length == 0 || Arrays.asList(words).contains(null)
                    ? malformed()
                    : handler.apply(List.of(words));
        } catch (JsonProcessingException wrong) {
            return malformed();
        } catch (IllegalArgumentException wrong) {
            return Reply.of(Reply.INVALID, wrong.getMessage());
        } catch (RuntimeException failed) {
            return Reply.of(Reply.HARNESS_FAILED, String.valueOf(failed.getMessage()));
        }
    }

    static Reply starting(String name) {
        return Reply.of(Reply.INVALID, name + " is still starting. Try again when it is up.");
    }

    static Reply malformed() {
        return Reply.of(Reply.INVALID, "invalid request. Use the same version of Longhaul in both terminals.");
    }

    private static void requireShort(byte[] request) {
        if (request.length > MAX_REQUEST) {
            throw new IllegalArgumentException("the request is longer than " + MAX_REQUEST + " bytes. Shorten it.");
        }
    }

    /** Sends a request to the named cluster, or to the only one, and waits for the result. */
    public static Reply ask(ControlDirectory directory, Optional<String> name, List<String> words) {
        try {
            byte[] request = JSON.writeValueAsBytes(words);
            requireShort(request);
            return send(directory.find(name), request);
        } catch (IOException | IllegalArgumentException noCluster) {
            return Reply.of(Reply.INVALID, noCluster.getMessage());
        }
    }

    static Reply send(Path socket, byte[] request) {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Channels.newOutputStream(channel).write(request);
            channel.shutdownOutput();
            return JSON.readValue(Channels.newInputStream(channel).readNBytes(MAX_REPLY), Reply.class);
        } catch (IOException stopped) {
            // The parser's message could quote a secret.
            return Reply.of(Reply.HARNESS_FAILED, "'longhaul up' stopped before it responded. See its terminal.");
        }
    }

    /** Removes the file first, so that it cannot take the socket of a successor with it. */
    @Override
    public void close() throws IOException {
        try (server) {
            remover.getOutputStream().close();
            remover.onExit().join();
        }
    }
}
