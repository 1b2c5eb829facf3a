package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.engine.NodeContainer;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** A node in a container on this kernel: signals go to its process and take effect at once, as with a child of the harness. */
public final class HostKilledProcess implements NodeProcess {
    private static final long DEATH_WITHIN = 10_000_000_000L;
    private static final long LOOK = 200_000;

    private final NodeContainer container;
    private final long pid;
    private final long started;
    private volatile long killed;

    public HostKilledProcess(NodeContainer container) {
        this.container = container;
        pid = container.hostPid().orElseThrow();
        started = Programs.startTime(pid);
    }

    @Override
    public String name() {
        return container.name();
    }

    @Override
    public boolean alive() {
        return started >= 0 && Programs.startTime(pid) == started && Programs.state(pid) != 'Z';
    }

    /** It has another one in its container; its address is its pod's alone. */
    @Override
    public long pid() {
        return -1;
    }

    @Override
    public void lines(Consumer<String> told) throws InterruptedException {
        container.lines(told);
    }

    @Override
    public String end() {
        return "status " + ClusterFailure.ofEngine(container::exitCode);
    }

    @Override
    public boolean killsAtOnce() {
        return true;
    }

    @Override
    public void kill() {
        killed = System.nanoTime();
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }

    @Override
    public Death awaitDeath() throws InterruptedException {
        while (alive()) {
            if (System.nanoTime() - killed > DEATH_WITHIN) {
                throw new ClusterFailure(name() + " is still running 10 s after SIGKILL");
            }
            LockSupport.parkNanos(LOOK);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return new Death(killed, killed, System.nanoTime());
    }

    @Override
    public boolean retire() {
        return container.retire();
    }

    @Override
    public boolean rests() {
        return container.rests();
    }

    /** With all processes that it has started, such as those that a database has for its clients. */
    @Override
    public boolean pause() {
        boolean stopped = Programs.stop(pid);
        descendants().forEach(child -> signal("STOP", child));
        return stopped;
    }

    @Override
    public void resume() {
        descendants().forEach(child -> signal("CONT", child));
        Programs.signal("CONT", pid);
    }

    /** One may end before it is reached. */
    private static void signal(String signal, long child) {
        try {
            Programs.signal(signal, child);
        } catch (ClusterFailure refused) {
            if (Programs.state(child) != 0) {
                throw refused;
            }
        }
    }

    private List<Long> descendants() {
        return ProcessHandle.of(pid).stream().flatMap(ProcessHandle::descendants).map(ProcessHandle::pid).toList();
    }
}
