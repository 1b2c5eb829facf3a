package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A child process of the harness. */
public final class ChildProcess implements NodeProcess {
    private static final long DEATH_SECONDS = 10;

    private final Process process;
    private final FollowedFile output;
    private volatile long killed;

    private ChildProcess(FollowedFile output, Process process) {
        this.output = output;
        this.process = process;
    }

    /** Starts a process that appends to {@code log}. Its lines are those that the file gains from now on. */
    public static ChildProcess start(Path log, Supplier<Process> start) {
        return new ChildProcess(new FollowedFile(log), start.get());
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public String name() {
        return "process " + pid();
    }

    @Override
    public boolean alive() {
        return process.isAlive();
    }

    @Override
    public void lines(Consumer<String> told) throws InterruptedException {
        output.lines(process::isAlive, told);
    }

    @Override
    public String end() {
        return "status " + process.exitValue();
    }

    @Override
    public boolean killsAtOnce() {
        return true;
    }

    @Override
    public void kill() {
        killed = System.nanoTime();
        process.destroyForcibly();
    }

    @Override
    public Death awaitDeath() throws InterruptedException {
        if (!process.waitFor(DEATH_SECONDS, TimeUnit.SECONDS)) {
            throw new ClusterFailure(name() + " is still running " + DEATH_SECONDS + " s after SIGKILL");
        }
        return new Death(killed, killed, System.nanoTime());
    }

    @Override
    public boolean pause() {
        return Programs.stop(pid());
    }

    @Override
    public void resume() {
        Programs.signal("CONT", pid());
    }
}
