package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.SpareStart;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The spare local processes of a run. Each can become any built-in node of any cluster. */
final class SpareProcesses implements AutoCloseable {
    /** Enough to start a cluster of the usual size. */
    private static final int MAX_WAITING = 3;
    /** The first cluster needs two more, to measure its links. */
    private static final int INITIAL = MAX_WAITING + 2;
    private static final Duration POLL = Duration.ofMillis(4);
    private static final Duration WARM_UP_TIMEOUT = Duration.ofSeconds(30);

    private final Launch builtInNode;
    private final Spawner spawner;
    private final RunFolder run;
    /** Every process that is not a node yet. */
    private final Set<Jvm> idle = ConcurrentHashMap.newKeySet();
    /** A process joins this queue only after its watcher is done, because the watcher may suspend it. */
    private final Queue<Jvm> unclaimed = new ConcurrentLinkedQueue<>();
    private int started;
    private boolean closed;

    private record Jvm(Process process, Path folder) {
        boolean isWarmingUp() {
            return process.isAlive() && !Files.exists(folder.resolve("waiting"));
        }
    }

    SpareProcesses(Launch builtInNode, Spawner spawner, RunFolder run) {
        this.builtInNode = builtInNode;
        this.spawner = spawner;
        this.run = run;
    }

    /** Starts the first spares together and waits for them. No cluster exists yet that they could disturb. */
    void fill() {
        IntStream.range(0, INITIAL).forEach(spare -> spawn().ifPresent(unclaimed::add));
        long start = System.nanoTime();
        while (unclaimed.stream().anyMatch(Jvm::isWarmingUp) && System.nanoTime() - start < WARM_UP_TIMEOUT.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private synchronized Optional<Jvm> spawn() {
        if (closed) {
            return Optional.empty();
        }
        Path folder = run.folder("spare-" + ++started);
        Jvm spare = new Jvm(spawner.start(builtInNode.with(List.of("--spare", folder.toString())), Redirect.PIPE,
                Redirect.appendTo(folder.resolve("printed").toFile())), folder);
        idle.add(spare);
        return Optional.of(spare);
    }

    /**
     * Offers the spares to one cluster.
     *
     * @param logs the log file of each node
     * @param adopt makes the cluster responsible for a process that has become its node
     */
    SpareSource forCluster(IntFunction<Path> logs, UnaryOperator<Process> adopt) {
        return new SpareSource() {
            @Override
            public boolean canPrepare(int node) {
                return true;
            }

            @Override
            public boolean prepare(int node, SpareStart watcher) throws InterruptedException {
                return unclaimed.size() < MAX_WAITING && warmUp(watcher);
            }

            @Override
            public boolean isReady(int node) {
                return !unclaimed.isEmpty();
            }

            @Override
            public Optional<Spare> claim(int node) {
                return take().map(spare -> launch -> become(spare, launch, logs.apply(node), adopt));
            }
        };
    }

    private boolean warmUp(SpareStart watcher) throws InterruptedException {
        Optional<Jvm> spare = spawn();
        while (spare.filter(Jvm::isWarmingUp).isPresent()) {
            watcher.goesOn(spare.get().process().pid());
        }
        return spare.filter(warm -> warm.process().isAlive()).map(unclaimed::add).isPresent();
    }

    private synchronized Optional<Jvm> take() {
        unclaimed.removeIf(spare -> !spare.process().isAlive());
        Optional<Jvm> warm = unclaimed.stream().filter(spare -> !spare.isWarmingUp()).findFirst();
        warm.ifPresent(unclaimed::remove);
        return warm;
    }

    private Optional<NodeProcess> become(Jvm spare, Launch launch, Path log, UnaryOperator<Process> adopt) {
        if (!launch.with(List.of()).equals(builtInNode)) {
            unclaimed.add(spare);
            return Optional.empty();
        }
        return Optional.of(ChildProcess.start(log, () -> adopt.apply(assign(spare, launch.arguments(), log))));
    }

    /** Sends the node's arguments. The spare's output file takes over the name and content of the node's log. */
    private Process assign(Jvm spare, List<String> arguments, Path log) {
        Path output = spare.folder().resolve("printed");
        try (OutputStream input = spare.process().getOutputStream()) {
            if (Files.exists(log)) {
                Files.write(output, Files.readAllBytes(log), StandardOpenOption.APPEND);
            }
            Files.move(output, log, StandardCopyOption.REPLACE_EXISTING);
            input.write((String.join("\n", arguments) + "\n\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException gone) {
            throw new ClusterFailure("cannot start a node in the pre-started process " + spare.process().pid() + ": "
                    + gone.getMessage(), gone);
        }
        idle.remove(spare);
        return spare.process();
    }

    @Override
    public synchronized void close() {
        closed = true;
        idle.forEach(spare -> spare.process().destroyForcibly());
        idle.forEach(spare -> spare.process().onExit().join());
    }
}
