package dev.longhaul.chaos.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.LogConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * The harness's connection to {@code pod-helper.sh}, which sends and timestamps signals inside a node's PID namespace.
 * The connection is the engine's attach stream, so it needs neither root nor a port, and works with an engine in a VM.
 */
@API(status = API.Status.INTERNAL)
public final class PodHelper {
    private static final int REPLY_SECONDS = 20;
    private static final int CLOCK_READINGS = 8;

    /** What the helper can send to all processes of its node. */
    public enum Signal {
        KILL,
        STOP,
        CONT
    }

    /**
     * The helper's reply to one command.
     *
     * @param wall the helper's clock just before the command took effect, in nanoseconds since 1970
     * @param clock the bounds on that clock's offset that this exchange alone gives
     */
    public record Reply(String result, long wall, ClockOffset clock) {
        /** Whether the signal reached a process; for {@link Signal#STOP}, whether all processes have stopped. */
        public boolean succeeded() {
            return result.equals("yes");
        }
    }

    private record Request(long sent, CompletableFuture<Reply> reply) {}

    /** The helper's standard input. The JDK's pipes break when a writing thread is interrupted or ends. */
    private static final class Commands extends InputStream {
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

    private final Consumer<String> commands;
    private final Queue<Request> pending = new ConcurrentLinkedQueue<>();
    private final StringBuilder received = new StringBuilder();
    private volatile boolean disconnected;

    PodHelper(Consumer<String> commands) {
        this.commands = commands;
    }

    /** Makes the helper process 1 of a pod whose image has {@code /bin/sh}. */
    static void runIn(CreateContainerCmd pod) {
        pod.withEntrypoint("/bin/sh", "-c", "exec \"$(command -v bash || echo sh)\" -c \"$0\"",
                BuiltImage.script("pod-helper.sh")).withStdinOpen(true);
        pod.getHostConfig().withInit(false).withLogConfig(new LogConfig(LogConfig.LoggingType.NONE));
    }

    /** Connects to a pod that was started with {@link #runIn}; empty if the helper is unusable there. */
    static Optional<PodHelper> attach(DockerClient client, String pod) {
        return EngineException.translating("attaching to pod " + pod, () -> {
            Commands commands = new Commands();
            PodHelper helper = new PodHelper(commands.queue::add);
            client.attachContainerCmd(pod).withStdIn(commands).withStdOut(true)
                    .withFollowStream(true).exec(new ResultCallback.Adapter<Frame>() {
                        @Override
                        public void onNext(Frame frame) {
                            helper.receive(new String(frame.getPayload(), StandardCharsets.US_ASCII));
                        }

                        /** The client calls this when the stream ends or fails. */
                        @Override
                        public void close() throws IOException {
                            helper.disconnect();
                            commands.queue.add(Commands.END);
                            super.close();
                        }
                    });
            return Optional.of(helper).filter(it -> !await(it.request("0")).result().equals("unsupported"));
        });
    }

    /** Sends a signal without waiting for the reply. */
    public CompletableFuture<Reply> send(Signal signal) {
        return request(signal.name());
    }

    /** Whether any process of the node exists. */
    public boolean nodeAlive() {
        return await(request("0")).succeeded();
    }

    /** Measures the offset of the wall clock that the node's containers use. */
    public ClockOffset clock() {
        return ClockOffset.measure(CLOCK_READINGS, () -> await(request("0")).wall());
    }

    /**
     * Waits for a reply.
     *
     * @throws EngineException if the helper is gone or does not answer
     */
    public static Reply await(CompletableFuture<Reply> reply) {
        return EngineException.translating("waiting for the helper in the node's pod",
                reply.orTimeout(REPLY_SECONDS, TimeUnit.SECONDS)::join);
    }

    private synchronized CompletableFuture<Reply> request(String command) {
        Request request = new Request(System.nanoTime(), new CompletableFuture<>());
        pending.add(request);
        if (disconnected) {
            disconnect();
        } else {
            commands.accept(command + "\n");
        }
        return request.reply();
    }

    /** Takes the next part of the helper's output. Replies arrive in the order of the requests. */
    void receive(String text) {
        long now = System.nanoTime();
        received.append(text);
        for (int end = received.indexOf("\n"); end >= 0; end = received.indexOf("\n")) {
            String[] words = received.substring(0, end).split(" ");
            received.delete(0, end + 1);
            // bash prints the locale's decimal separator
            long wall = new BigDecimal(words[0].replace(',', '.')).movePointRight(9).longValue();
            Request request = pending.remove();
            request.reply().complete(new Reply(words[1], wall, ClockOffset.between(request.sent(), wall, now)));
        }
    }

    void disconnect() {
        disconnected = true;
        for (Request request = pending.poll(); request != null; request = pending.poll()) {
            request.reply().completeExceptionally(new EngineException("the connection to the node's pod was lost"));
        }
    }
}
