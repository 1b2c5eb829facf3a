package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Event;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * One life of a node's container, or, where the container has a supervisor on this kernel, of the node in it.
 *
 * @param hostPid the node's process, where that is visible to the harness: the engine is on this kernel and the harness may signal it
 * @param supervisor the container's first process, where it is one and visible, too
 * @param logFrom the engine's timestamp from which log lines belong to this life; empty: from the container's start
 */
public record NodeContainer(DockerClient client, String id, OptionalLong hostPid, Optional<Supervisor> supervisor,
        Optional<Instant> logFrom) {
    private static final int LINES_SHOWN = 12;
    private static final int CLOCK_READINGS = 3;
    private static final Duration MARKED_WITHIN = Duration.ofSeconds(1);
    private static final Duration EXIT_WITHIN = Duration.ofSeconds(20);

    /** One whose log begins at the start time that the engine reports. */
    public NodeContainer(DockerClient client, String id, OptionalLong hostPid, Optional<Supervisor> supervisor) {
        this(client, id, hostPid, supervisor, Optional.empty());
    }

    /** Docker records a container's start time only after its process has printed its first lines. */
    NodeContainer loggingFrom(Optional<Instant> first) {
        return new NodeContainer(client, id, hostPid, supervisor, first);
    }

    /** One whose processes nobody but the engine sees. */
    public static NodeContainer elsewhere(DockerClient client, String id) {
        return new NodeContainer(client, id, OptionalLong.empty(), Optional.empty());
    }

    /** One that the engine has just started. */
    static NodeContainer of(DockerClient client, String id, String mark, boolean supervised) {
        OptionalLong pid = seen(client, id, mark);
        if (pid.isEmpty()) {
            return elsewhere(client, id);
        }
        return supervised
                ? elsewhere(client, id).supervised(Supervisor.of(pid.getAsLong()))
                : new NodeContainer(client, id, pid, Optional.empty());
    }

    /** The first process of a container that has just been started, where it is visible here. */
    static OptionalLong seen(DockerClient client, String id, String mark) {
        Long pid = client.inspectContainerCmd(id).exec().getState().getPidLong();
        return pid != null && pid > 0 && becomesMarked(pid, mark) ? OptionalLong.of(pid) : OptionalLong.empty();
    }

    private NodeContainer supervised(Supervisor by) {
        OptionalLong pid = by.node();
        if (pid.isEmpty()) {
            throw new EngineException("the node's process exited immediately. Last output: " + printed());
        }
        return new NodeContainer(client, id, pid, Optional.of(by));
    }

    /** The next life, after the end of this one; waits until whoever starts it knows of that end. */
    NodeContainer again(List<String> arguments, String mark, boolean supervised) {
        Optional<Supervisor> told = supervisor.flatMap(by -> by.again(arguments));
        if (told.isPresent()) {
            return supervised(told.get());
        }
        awaitExit(client, id);
        Optional<Instant> next = afterLastLine();
        client.startContainerCmd(id).exec();
        return (hostPid.isPresent() ? of(client, id, mark, supervised) : elsewhere(client, id)).loggingFrom(next);
    }

    /** Empty if the engine does not say. */
    private Optional<Instant> afterLastLine() {
        PrintedLines last = new PrintedLines(Instant.EPOCH, line -> {});
        return readTail(last) ? Optional.of(last.latest().plusNanos(1)) : Optional.empty();
    }

    /** Passes on the last lines of the container's log, and returns whether all of them came in time. */
    private boolean readTail(PrintedLines lines) {
        try {
            return client.logContainerCmd(id).withStdOut(true).withStdErr(true).withTimestamps(true)
                    .withTail(LINES_SHOWN).exec(lines).awaitCompletion(2, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Has the node stop and its process wait to be another; returns at once, false if it cannot. */
    public boolean retire() {
        return supervisor.filter(Supervisor::retire).isPresent();
    }

    /** Whether that is done. */
    public boolean rests() {
        return supervisor.filter(Supervisor::rests).isPresent();
    }

    /** The next life by a process that waits for that; empty if none does. */
    Optional<NodeContainer> takeOver(List<String> arguments) {
        return supervisor.flatMap(by -> by.takeOver(arguments)).map(this::supervised);
    }

    /**
     * Whether the process with this id here is the one that was meant: it carries the run's mark in its environment, as soon as the engine's
     * runtime has become the program.
     */
    private static boolean becomesMarked(long pid, String mark) {
        Path environment = Path.of("/proc/" + pid + "/environ");
        if (!Files.isReadable(environment)) {
            return false;
        }
        try {
            return Awaitility.await().atMost(MARKED_WITHIN).pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(2)).until(() -> carries(environment, mark), found -> found);
        } catch (ConditionTimeoutException another) {
            return false;
        }
    }

    /** False also where it is gone, or somebody else's. */
    private static boolean carries(Path environment, String mark) {
        try {
            return List.of(Files.readString(environment, StandardCharsets.ISO_8859_1).split("\0")).contains(mark);
        } catch (IOException goneOrForbidden) {
            return false;
        }
    }

    /** Its name for people. */
    public String name() {
        return "container " + id.substring(0, 12)
                + (hostPid.isPresent() ? " (process " + hostPid.getAsLong() + ")" : "");
    }

    /** Whether the engine says that it runs. */
    public boolean running() {
        return EngineException.translating("inspecting container " + id, () -> {
            try {
                return Boolean.TRUE.equals(client.inspectContainerCmd(id).exec().getState().getRunning());
            } catch (NotFoundException gone) {
                return false;
            }
        });
    }

    /** The node's exit code; waits until its supervisor knows it, or else the engine. */
    public long exitCode() {
        return EngineException.translating("reading the exit status of container " + id,
                () -> supervisor.flatMap(Supervisor::status)
                        .orElseGet(() -> awaitExit(client, id).getExitCodeLong()));
    }

    private static ContainerState awaitExit(DockerClient client, String id) {
        try {
            return Awaitility.await().atMost(EXIT_WITHIN).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5))
                    .until(() -> client.inspectContainerCmd(id).exec().getState(),
                            state -> !Boolean.TRUE.equals(state.getRunning()));
        } catch (ConditionTimeoutException lives) {
            throw new EngineException("the container engine still reports container " + id.substring(0, 12)
                    + " as running " + EXIT_WITHIN.toSeconds() + " s after its process exited", lives);
        }
    }

    /** Measures the offset of the engine's wall clock, which the container uses. */
    public ClockOffset clockByEngine() {
        return EngineException.translating("reading the container engine's clock", () -> ClockOffset.measure(
                CLOCK_READINGS,
                () -> ClockOffset.nanos(OffsetDateTime.parse(client.infoCmd().exec().getSystemTime()).toInstant())));
    }

    /** Has the engine send SIGKILL; done when the engine says so, which may be long after the death. */
    public CompletableFuture<Void> killByEngine() {
        return EngineCalls.begin(
                () -> EngineException.translating("killing container " + id, () -> client.killContainerCmd(id).exec()));
    }

    /**
     * Completes with {@link System#nanoTime()} when the engine next reports that it has signaled the container. That
     * report comes long before the container's state changes. Cancel the result to stop listening.
     */
    public CompletableFuture<Long> nextSignal() {
        CompletableFuture<Long> signaled = new CompletableFuture<>();
        ResultCallback.Adapter<Event> events = new ResultCallback.Adapter<>() {
            @Override
            public void onNext(Event event) {
                signaled.complete(System.nanoTime());
            }
        };
        signaled.whenComplete((time, cancelled) -> events.onComplete());
        try {
            EngineException.translating("watching container " + id, () -> client.eventsCmd().withContainerFilter(id)
                    .withEventFilter("kill").exec(events).awaitStarted(1, TimeUnit.SECONDS));
        } catch (EngineException unavailable) {
            // The result never completes, and the caller relies on the container's state.
        }
        return signaled;
    }

    /** Sends the container's stop signal, kills it after the grace period, and returns when it has exited. */
    public void stop(Duration grace) {
        EngineException.translating("stopping container " + id, () -> {
            try {
                return client.stopContainerCmd(id).withTimeout((int) grace.toSeconds()).exec();
            } catch (NotModifiedException exited) {
                return null;
            }
        });
    }

    /** Has the engine freeze it. */
    public void pauseByEngine() {
        EngineException.translating("pausing container " + id, () -> client.pauseContainerCmd(id).exec());
    }

    /** Has the engine let it run again. */
    public void resumeByEngine() {
        EngineException.translating("resuming container " + id, () -> client.unpauseContainerCmd(id).exec());
    }

    /** Runs a command in it, beside what runs there; returns when that has ended, or its time is over. */
    public Ran run(List<String> command, Duration within) {
        return ContainerCommand.run(client, id, command, within);
    }

    /** Passes on each line that it prints, from the first since its container was started last; returns when it has ended. */
    public void lines(Consumer<String> told) throws InterruptedException {
        PrintedLines lines = EngineException.translating("reading the output of container " + id, () -> {
            Instant since = logFrom
                    .orElseGet(() -> Instant.parse(client.inspectContainerCmd(id).exec().getState().getStartedAt()));
            return client.logContainerCmd(id).withStdOut(true).withStdErr(true).withFollowStream(true)
                    .withTimestamps(true).withSince((int) since.getEpochSecond()).exec(new PrintedLines(since, told));
        });
        lines.awaitCompletion();
    }

    /** The last lines that it printed. */
    public String printed() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try {
            PrintedLines tail = new PrintedLines(Instant.EPOCH, line -> lines.add(line.strip()));
            readTail(tail);
            tail.flush();
        } catch (RuntimeException gone) {
            return "(cannot read the output: " + gone.getMessage() + ")";
        }
        return String.join(" | ", lines);
    }
}
