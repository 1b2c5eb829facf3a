package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.LogConfig;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The harness's connection to {@code pod-helper.sh}, which sends and timestamps signals inside a node's PID namespace.
 */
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

    private final LineChannel channel;

    PodHelper(LineChannel channel) {
        this.channel = channel;
    }

    /** Makes the helper process 1 of a pod whose image has {@code /bin/sh}. A shell script runs before it. */
    static void runIn(CreateContainerCmd pod, String before) {
        pod.withEntrypoint("/bin/sh", "-c", before + "exec \"$(command -v bash || echo sh)\" -c \"$0\"",
                BuiltImage.script("pod-helper.sh")).withStdinOpen(true);
        pod.getHostConfig().withInit(false).withLogConfig(new LogConfig(LogConfig.LoggingType.NONE));
    }

    /** Waits for the helper of a pod that was started with {@link #runIn}; empty if the helper is unusable there. */
    static Optional<PodHelper> attach(DockerClient client, String pod) {
        return EngineException.translating("attaching to pod " + pod,
                () -> Optional.of(new PodHelper(LineChannel.attach(client, pod, "the node's pod")))
                        .filter(helper -> !await(helper.request("0")).result().equals("unsupported")));
    }

    /** Sends a signal without waiting for the reply. */
    public CompletableFuture<Reply> send(Signal signal) {
        return request(signal.name());
    }

    /** Whether any process of the node exists. */
    public boolean nodeAlive() {
        return await(request("0")).succeeded();
    }

    /** Returns the IPv4 addresses to which a TCP connection of the pod is retransmitting. */
    List<String> retransmittingTo() {
        return Stream.of(await(request("TCP")).result().split(",")).skip(1).toList();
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

    private CompletableFuture<Reply> request(String command) {
        return channel.request(command).thenApply(answer -> {
            String[] words = answer.line().split(" ");
            // bash prints the locale's decimal separator
            long wall = new BigDecimal(words[0].replace(',', '.')).movePointRight(9).longValue();
            return new Reply(words[1], wall, ClockOffset.between(answer.sent(), wall, answer.received()));
        });
    }
}
