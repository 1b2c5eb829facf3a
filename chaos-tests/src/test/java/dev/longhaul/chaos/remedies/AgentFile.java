package dev.longhaul.chaos.remedies;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.testcontainers.DockerClientFactory;

/** The file that an agent renders, as a loop in its container prints it. The stream ends with the container. */
final class AgentFile extends ResultCallback.Adapter<Frame> {
    private static final String PREFIX = "file=";

    private volatile CompletableFuture<String> next = new CompletableFuture<>();

    static AgentFile beside(String run, int node) {
        DockerClient docker = DockerClientFactory.lazyClient();
        String container = docker.listContainersCmd().exec().stream()
                .filter(one -> one.getCommand().contains("agent-" + run + "-n" + node)).findFirst().orElseThrow()
                .getId();
        return docker.attachContainerCmd(container).withStdOut(true).withFollowStream(true).exec(new AgentFile());
    }

    @Override
    public void onNext(Frame frame) {
        new String(frame.getPayload(), StandardCharsets.UTF_8).lines().filter(line -> line.startsWith(PREFIX))
                .forEach(line -> {
                    next.complete(line.substring(PREFIX.length()));
                    next = new CompletableFuture<>();
                });
    }

    /** Waits for the loop's next read, so that a dead container cannot pass for a readable file. */
    String read() throws Exception {
        return next.get(10, TimeUnit.SECONDS);
    }
}
