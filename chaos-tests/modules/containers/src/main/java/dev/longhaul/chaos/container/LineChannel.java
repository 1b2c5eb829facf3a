package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/**
 * Sends lines to a container's standard input, and reads one answer per line from its standard output. The channel is
 * the engine's attach stream, so it needs neither root nor a port, and works with an engine in a VM.
 */
final class LineChannel {
    /** One line of output, with the {@link System#nanoTime()} of its request and of its arrival. */
    record Answer(String line, long sent, long received) {}

    private record Request(long sent, CompletableFuture<Answer> answer) {}

    /** The container's standard input. The JDK's pipes break when a writing thread is interrupted or ends. */
    private static final class Input extends InputStream {
        private static final String END = "";

        private final BlockingQueue<String> queue = new LinkedBlockingQueue<>();
        private InputStream current = nullInputStream();

        @Override
        public int read() throws IOException {
            return next().read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            return next().read(buffer, offset, length);
        }

        private InputStream next() throws IOException {
            try {
                if (current.available() == 0) {
                    current = new ByteArrayInputStream(queue.take().getBytes(StandardCharsets.US_ASCII));
                }
                return current;
            } catch (InterruptedException interrupted) {
                throw new InterruptedIOException();
            }
        }
    }

    private final String peer;
    private final Consumer<String> input;
    private final Queue<Request> pending = new ConcurrentLinkedQueue<>();
    private final StringBuilder received = new StringBuilder();
    private volatile boolean disconnected;

    /** @param peer names the container in errors */
    LineChannel(String peer, Consumer<String> input) {
        this.peer = peer;
        this.input = input;
    }

    /** Connects to a running container that was created with its standard input open. */
    static LineChannel attach(DockerClient client, String container, String peer) {
        Input input = new Input();
        LineChannel channel = new LineChannel(peer, input.queue::add);
        client.attachContainerCmd(container).withStdIn(input).withStdOut(true).withFollowStream(true)
                .exec(new ResultCallback.Adapter<Frame>() {
                    @Override
                    public void onNext(Frame frame) {
                        channel.receive(new String(frame.getPayload(), StandardCharsets.US_ASCII));
                    }

                    /** The client calls this when the stream ends or fails. */
                    @Override
                    public void close() throws IOException {
                        channel.disconnect();
                        input.queue.add(Input.END);
                        super.close();
                    }
                });
        return channel;
    }

    /** Sends a line without waiting for the answer. */
    synchronized CompletableFuture<Answer> request(String line) {
        Request request = new Request(System.nanoTime(), new CompletableFuture<>());
        pending.add(request);
        if (disconnected) {
            disconnect();
        } else {
            input.accept(line + "\n");
        }
        return request.answer();
    }

    /** Takes the next part of the output. Answers arrive in the order of the requests. */
    void receive(String text) {
        long now = System.nanoTime();
        received.append(text);
        for (int end = received.indexOf("\n"); end >= 0; end = received.indexOf("\n")) {
            String line = received.substring(0, end);
            received.delete(0, end + 1);
            Request request = pending.remove();
            request.answer().complete(new Answer(line, request.sent(), now));
        }
    }

    void disconnect() {
        disconnected = true;
        for (Request request = pending.poll(); request != null; request = pending.poll()) {
            request.answer().completeExceptionally(new EngineException("the connection to " + peer + " was lost"));
        }
    }
}
