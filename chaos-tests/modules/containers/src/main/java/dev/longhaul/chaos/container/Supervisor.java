package dev.longhaul.chaos.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The first process of a node's container, a shell script on this kernel: it starts the node, waits for its end, and starts it again when it is
 * told to. So the container outlives the node, and the engine has nothing to do with a kill or a restart. The harness speaks to it through a
 * folder in the container, which it reaches by way of {@code /proc}.
 *
 * @param process the script's
 * @param folder as it is seen from here
 * @param life which life of the node this is about, from 1
 */
record Supervisor(ProcessHandle process, Path folder, int life) {
    /** In memory in every container, and open to any user of it. */
    private static final String FOLDER = "/dev/shm/longhaul";
    private static final Duration WITHIN = Duration.ofSeconds(20);
    private static final Duration LOOK = Duration.ofMillis(1);
    private static final String SPARE = "--spare";
    /** Made by a spare process that has rehearsed. */
    private static final String READY = "ready/waiting";

    /** Has the same of the node's own process, when that has stopped being one. */
    private static final String RESTING = "resting";
    private static final String RESTS = RESTING + "/waiting";

    /** What a container has to run so that the program behind it is supervised, and gets these arguments in its first life. */
    static List<String> entryPoint(List<String> arguments) {
        return entryPoint(FOLDER, arguments);
    }

    /** With a folder of one's own. */
    static List<String> entryPoint(String folder, List<String> arguments) {
        return List.of("/bin/sh", "-c", BuiltImage.script("supervisor.sh"), "longhaul-supervisor", folder,
                lines(arguments));
    }

    private static String lines(List<String> arguments) {
        return arguments.stream().map(argument -> argument + "\n").collect(Collectors.joining());
    }

    /**
     * The one that a container has just been started with.
     *
     * @param pid the id that it has here
     */
    static Supervisor of(long pid) {
        return new Supervisor(
                ProcessHandle.of(pid).orElseThrow(() -> new EngineException("process " + pid + " exited immediately")),
                Path.of("/proc/" + pid + "/root" + FOLDER), 1);
    }

    /**
     * Has it start the node again, whose process has to have ended.
     *
     * @return empty if it is gone, and its container with it
     */
    Optional<Supervisor> again(List<String> arguments) {
        try {
            if (Files.deleteIfExists(folder.resolve(RESTS))) {
                end();
            }
            Files.writeString(folder.resolve("arguments"), lines(arguments), StandardOpenOption.WRITE,
                    StandardOpenOption.TRUNCATE_EXISTING);
            Files.writeString(folder.resolve("orders"), "start\n", StandardOpenOption.WRITE);
            return Optional.of(new Supervisor(process, folder, life + 1));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /**
     * Ends the node if it runs, and has its data removed before the next life, which may be that of another node. A spare process stays, and so
     * does all where the node's own process {@link #rests()}.
     *
     * @param data a folder, as the container has it
     * @return false if it is gone, and its container with it
     */
    boolean vacate(String data) {
        if (rests()) {
            return true;
        }
        try {
            Files.deleteIfExists(folder.resolve(RESTS));
            if (!end()) {
                return false;
            }
            Files.deleteIfExists(folder.resolve("emptied"));
            Files.writeString(folder.resolve("orders"), "empty " + data + "\n", StandardOpenOption.WRITE);
            return await("delete the node's data", () -> read("emptied")).isPresent();
        } catch (IOException | EngineException gone) {
            return false;
        }
    }

    /** Whether the end is known. */
    private boolean end() {
        running().ifPresent(ProcessHandle::destroyForcibly);
        return status().isPresent();
    }

    private Optional<ProcessHandle> running() {
        return line().filter(words -> words.length == 1).flatMap(words -> child(words[0]));
    }

    /**
     * Tells the node's process to stop being that node and to wait until it is told another; returns at once.
     *
     * @return false if it cannot be told: only one that began as a spare process listens
     */
    boolean retire() {
        String inside = folder.toString().replaceFirst("^/proc/\\d+/root", "");
        return running()
                .filter(node -> node.info().arguments().map(List::of).orElse(List.of()).contains(SPARE))
                .filter(node -> tell(node, List.of(SPARE, inside + "/" + RESTING))).isPresent();
    }

    /** Whether it has done what {@link #retire()} told it. */
    boolean rests() {
        return Files.exists(folder.resolve(RESTS)) && running().isPresent();
    }

    /** Its pipe has no name any more when the next spare process has got one. */
    private static boolean tell(ProcessHandle node, List<String> arguments) {
        try {
            Files.writeString(Path.of("/proc/" + node.pid() + "/fd/0"), lines(arguments) + "\n",
                    StandardOpenOption.WRITE);
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * Has it start a process beside the node that can be the node's next life.
     *
     * @return empty if there is one
     */
    Optional<SpareNode> prepare() throws InterruptedException {
        if (hasSpare()) {
            return Optional.empty();
        }
        try {
            new ProcessBuilder("sh", "-c", "kill -USR1 " + process.pid()).start().waitFor();
        } catch (IOException e) {
            throw new EngineException("cannot send a signal: " + e.getMessage(), e);
        }
        return Optional.of(new SpareNode(await("pre-start a process", () -> read("spare").flatMap(this::child))
                .orElseThrow(() -> new EngineException("the container exited")), folder.resolve(READY)));
    }

    boolean isSpareReady() {
        return Files.exists(folder.resolve(READY));
    }

    boolean hasSpare() {
        return Files.exists(folder.resolve("spare"));
    }

    /**
     * Has a process that waits be the node: the one that rests, or else the spare one, for which the node's own has to have ended.
     *
     * @return empty if none waits
     */
    Optional<Supervisor> takeOver(List<String> arguments) {
        try {
            if (Files.deleteIfExists(folder.resolve(RESTS))
                    && running().filter(node -> tell(node, arguments)).isPresent()) {
                return Optional.of(this);
            }
            if (!isSpareReady()) {
                return Optional.empty();
            }
            Files.writeString(folder.resolve("word"), lines(arguments) + "\n", StandardOpenOption.WRITE);
            Files.writeString(folder.resolve("orders"), "spare\n", StandardOpenOption.WRITE);
            return Optional.of(new Supervisor(process, folder, life + 1));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    private Optional<String> read(String file) {
        try {
            return Files.readString(folder.resolve(file)).lines().findFirst();
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    /** The process that its container knows by this id, if that is still there. */
    private Optional<ProcessHandle> child(String inside) {
        try (Stream<ProcessHandle> children = process.children()) {
            return children.filter(child -> idInside(child.pid()).equals(inside)).findFirst();
        }
    }

    /**
     * The id that the node's process has here; waits until it is started.
     *
     * @return empty if it has already ended
     */
    OptionalLong node() {
        return child(await("start the node", () -> line().map(words -> words[0])).orElse(""))
                .map(node -> OptionalLong.of(node.pid()))
                .orElse(OptionalLong.empty());
    }

    /** With which status it ended; waits until that is known. Empty if the supervisor is gone, and its container with it. */
    Optional<Long> status() {
        return await("report the node's exit status",
                () -> line().filter(words -> words.length > 1).map(words -> Long.valueOf(words[1])));
    }

    /** Waits for something in a file, such as the life's line: the node's process id as its container has it, and after its end its exit status. */
    private <T> Optional<T> await(String what, Callable<Optional<T>> reading) {
        try {
            return Awaitility.await().atMost(WITHIN).pollDelay(Duration.ZERO).pollInterval(LOOK)
                    .until(reading, found -> found.isPresent() || !process.isAlive());
        } catch (ConditionTimeoutException silent) {
            throw new EngineException("the supervisor in the node's container did not " + what + " within "
                    + WITHIN.toSeconds() + " s", silent);
        }
    }

    private Optional<String[]> line() {
        try {
            List<String> lines = Files.readAllLines(folder.resolve("lives"));
            return lines.size() < life ? Optional.empty() : Optional.of(lines.get(life - 1).split(" "));
        } catch (IOException notYetOrNoMore) {
            return Optional.empty();
        }
    }

    /** The id that a process has in the innermost namespace it is in; not a number if it is gone. */
    private static String idInside(long pid) {
        return Host.readProc(pid + "/status").orElse("").lines().filter(line -> line.startsWith("NSpid:"))
                .map(line -> line.replaceAll(".*\\s", "")).findFirst().orElse("unknown");
    }
}
