package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Frame;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Runs a command in a container that runs, as somebody does who is logged in there. */
final class ContainerCommand extends ResultCallback.Adapter<Frame> {
    private static final int MOST_PRINTED = 10_000;

    private final StringBuffer printed = new StringBuffer();

    private ContainerCommand() {
    }

    static Ran run(DockerClient client, String container, List<String> command, Duration within) {
        return EngineException.translating("running " + command.get(0) + " in container " + container, () -> {
            String id = client.execCreateCmd(container).withCmd(command.toArray(String[]::new)).withAttachStdout(true)
                    .withAttachStderr(true).exec().getId();
            try (ContainerCommand running = client.execStartCmd(id).exec(new ContainerCommand())) {
                boolean ended = running.awaitCompletion(within.toNanos(), TimeUnit.NANOSECONDS);
                Long status = ended ? client.inspectExecCmd(id).exec().getExitCodeLong() : null;
                return new Ran(status == null ? OptionalLong.empty() : OptionalLong.of(status),
                        running.printed.toString());
            }
        });
    }

    /** Runs a new container that removes itself when it exits, and returns its output. */
    static String runOnce(DockerClient client, CreateContainerCmd create, Duration within)
            throws IOException, InterruptedException {
        create.getHostConfig().withAutoRemove(true);
        String id = create.exec().getId();
        try (ContainerCommand running = client.attachContainerCmd(id).withStdOut(true).withStdErr(true)
                .withFollowStream(true).exec(new ContainerCommand())) {
            running.awaitStarted(within.toNanos(), TimeUnit.NANOSECONDS);
            client.startContainerCmd(id).exec();
            running.awaitCompletion(within.toNanos(), TimeUnit.NANOSECONDS);
            return running.printed.toString();
        } finally {
            Sweep.containers(client, List.of(id));
        }
    }

    /** Starts a container that has been created, and waits until it exits or its time is over. */
    static Ran runToEnd(DockerClient client, String id, Duration within) throws IOException, InterruptedException {
        client.startContainerCmd(id).exec();
        try (ContainerCommand running = client.logContainerCmd(id).withStdOut(true).withStdErr(true)
                .withFollowStream(true).exec(new ContainerCommand())) {
            boolean ended = running.awaitCompletion(within.toNanos(), TimeUnit.NANOSECONDS);
            return new Ran(ended
                    ? OptionalLong.of(client.waitContainerCmd(id).start().awaitStatusCode(1, TimeUnit.MINUTES))
                    : OptionalLong.empty(), running.printed.toString());
        }
    }

    @Override
    public void onNext(Frame frame) {
        if (printed.length() < MOST_PRINTED) {
            printed.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
        }
    }
}
