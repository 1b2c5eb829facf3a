package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.cluster.runtime.NodeInHarness;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent.ClockOffset;
import dev.longhaul.results.record.RunEvent.Down;
import dev.longhaul.results.record.RunEvent.Exited;
import dev.longhaul.results.record.RunEvent.Up;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/** One node of a cluster: its addresses and data, which stay, and its present life, if it has one. */
public final class ClusterNode implements Life.Listener {
    private static final long LOOK_MILLIS = 100;

    private final int id;
    private final String cluster;
    private final RealBackend backend;
    private final WarmPool runtime;
    private final Journal journal;
    private final SystemUnderTest system;
    private final Deployment deployment;
    private final NodeFaults faults;
    private Life life;
    private Life settled;
    private boolean starting;
    private boolean closing;
    private volatile boolean crashed;
    /** Held from the record of an exit until it is known to be a crash. */
    private final Object exiting = new Object();
    private volatile boolean wasUp;
    private volatile boolean held;
    private volatile LaunchChange change = LaunchChange.NONE;
    private volatile Reason lastWords = Reason.NONE;

    ClusterNode(int id, String cluster, RealBackend backend, WarmPool runtime, Journal journal,
            SystemUnderTest system, Deployment deployment, NodeFaults faults) {
        this.id = id;
        this.cluster = cluster;
        this.backend = backend;
        this.runtime = runtime;
        this.journal = journal;
        this.system = system;
        this.deployment = deployment;
        this.faults = faults;
    }

    public int id() {
        return id;
    }

    /** Where the harness reaches it as clients do, over no link; of Longhaul's own its REST API. */
    public InetSocketAddress rest() {
        return runtime.address(id, system.clientPort()).direct().orElseThrow();
    }

    /** Whether it answers within that time, whatever it says. */
    boolean answers(Duration patience) {
        return deployment.answers(id, patience);
    }

    private String name() {
        return cluster + "-n" + id;
    }

    /** Starts it when the gate lets it; returns at once. Nothing if it runs or is about to. */
    void start() {
        start(system.startsTogether());
    }

    /** @param together whether it may start while other nodes of its cluster do */
    synchronized void start(boolean together) {
        if (closing || starting || life != null) {
            return;
        }
        starting = true;
        held = false;
        crashed = false;
        Thread starter = new Thread(() -> startNow(together), "longhaul-start-" + name());
        starter.setDaemon(true);
        starter.start();
    }

    /** Follows a process that an operator step has started. */
    synchronized void adopt(NodeProcess body, LaunchChange launched) {
        takeTurn();
        change = launched;
        held = false;
        crashed = false;
        Life born = Life.begin(name(), body, deployment.watch(id), this);
        life = born;
        Thread starter = new Thread(new FutureTask<>(() -> {
            awaitAnswer(born, Optional.empty());
            return born;
        }), "longhaul-start-" + name());
        starter.setDaemon(true);
        starter.start();
    }

    LaunchChange change() {
        return change;
    }

    /** The arguments and files of earlier steps may have the node's old identity in them. */
    void forgetConfiguration() {
        change = LaunchChange.NONE.withImage(change.image());
    }

    /** Keeps the heal of a fault from starting the node. */
    void hold() {
        held = true;
    }

    boolean isHeld() {
        return held;
    }

    private void startNow(boolean together) {
        try {
            // The first cluster of a run can disturb no other, so its nodes start together without waiting for spares.
            boolean atOnce = system.rest().isPresent() && !wasUp && backend.hasOneCluster();
            boolean warm = atOnce ? runtime.reserve(id) : runtime.awaitSpare(id);
            // A product's restart counts as its recovery time, so it must not queue behind other clusters' starts.
            boolean timed = wasUp && system.rest().isEmpty() && !backend.gate().wouldDisturbOthers(cluster);
            // Only a cold start loads the host enough to need a permit.
            Optional<StartGate.Permit> permit = warm || timed
                    ? Optional.empty()
                    : Optional.of(backend.gate().start(cluster, atOnce || together, false));
            try {
                if (system.rest().isEmpty() && !wasUp) {
                    backend.turns().await(cluster);
                }
                takeTurn();
                Life born = born();
                if (born != null) {
                    awaitAnswer(born, permit);
                }
            } finally {
                permit.ifPresent(StartGate.Permit::close);
            }
            runtime.refill(id);
        } catch (ClusterFailure e) {
            journal.fail(e);
        } catch (RuntimeException e) {
            journal.fail(new ClusterFailure(Reason.own("node " + id + " of cluster " + cluster + " did not start: ")
                    .quoting(deployment.shown(String.valueOf(e.getMessage()))), e));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            notStarting();
        }
    }

    private void takeTurn() {
        if (system.rest().isEmpty()) {
            backend.turns().take(cluster);
        }
    }

    private void awaitAnswer(Life born, Optional<StartGate.Permit> permit) throws InterruptedException {
        if (born.awaitAnswer(deployment.startsWithin())) {
            if (!system.settlingIsWork()) {
                permit.ifPresent(StartGate.Permit::close);
            }
            settle(born);
        } else if (born.body().alive() && !isTheSystems()) {
            journal.fail(new ClusterFailure(
                    Reason.own("node " + id + " of cluster " + cluster + " did not respond within "
                            + deployment.startsWithin() / 1_000_000_000 + " s")
                            .quoting(output())));
        }
    }

    /** Whether what it fails to do is a result: of another system, that has run here. */
    private boolean isTheSystems() {
        return system.mayEnd() && wasUp;
    }

    private void settle(Life born) throws InterruptedException {
        deployment.settle(id, born);
        synchronized (this) {
            settled = born;
            notifyAll();
        }
    }

    /**
     * Waits until the node answers and is steady, or has had its time for that.
     *
     * @param deadline by the run's clock
     * @return false when that came first, or when the node has {@link #crashed}
     */
    synchronized boolean awaitSettled(long deadline) {
        try {
            while (life == null || settled != life) {
                long left = (deadline - backend.now()) / 1_000_000;
                if (left <= 0 || crashed) {
                    return false;
                }
                journal.check();
                wait(Math.min(left, LOOK_MILLIS));
            }
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while waiting for node " + id + " of cluster " + cluster,
                    interrupted);
        }
    }

    /** Null if the cluster is closing. */
    private synchronized Life born() {
        if (closing) {
            return null;
        }
        NodeProcess body = deployment.startInHarness(id).<NodeProcess>map(NodeInHarness::new)
                .orElseGet(() -> runtime.start(id, deployment.launch(id)));
        life = Life.begin(name(), body, deployment.watch(id), this);
        starting = false;
        return life;
    }

    private synchronized void notStarting() {
        starting = false;
    }

    /** Compares the clock of a running node with the harness's again, where they are not the same. */
    void compareClocks() {
        life().filter(alive -> journal.view().node(id).up() && !journal.view().node(id).paused())
                .ifPresent(Life::compareClocks);
    }

    /** Its life, if it has one; also one that does not answer yet. */
    public synchronized Optional<Life> life() {
        return Optional.ofNullable(life);
    }

    /** To be called when a life has ended; it counts as dead from {@code moment} on. */
    void dead(Life ended, long moment) {
        synchronized (this) {
            if (life != ended) {
                return;
            }
            life = null;
        }
        journal.publish(new Down(moment - backend.origin(), cluster, journal.trial(), id));
    }

    /** Records the node as down, and hands over its process, which keeps running. */
    Optional<NodeProcess> release() {
        return life().map(last -> {
            last.leave();
            dead(last, System.nanoTime());
            return last.body();
        });
    }

    /** The end of a failure's message. */
    private String output() {
        return deployment.explain(id).orElseGet(() -> ". Last output: " + printed());
    }

    String printed() {
        return deployment.shown(runtime.logs(id));
    }

    /** The latest of the lines that it printed lately that has this in it; empty if there is none. */
    String printed(String part) {
        String[] lines = runtime.logs(id).split(" \\| ");
        return Arrays.stream(lines).filter(line -> line.contains(part)).reduce("", (earlier, later) -> later);
    }

    /** With what it last ended by itself, where that is a result; empty if it never did. */
    Reason lastWords() {
        return lastWords;
    }

    /** Whether it has exited by itself since its last start, so that nothing should wait for it. */
    boolean crashed() {
        return crashed;
    }

    /** Starts nothing any more. */
    synchronized void closing() {
        closing = true;
    }

    @Override
    public void answered(Life answering, long at) {
        wasUp = true;
        faults.answered(id, answering);
        journal.publish(new Up(at - backend.origin(), cluster, journal.trial(), id));
    }

    @Override
    public void event(Watch.Event event, long at) {
        journal.publish(event.line(at - backend.origin(), cluster, journal.trial(), id));
    }

    @Override
    public void compared(long offset, long error) {
        journal.publish(new ClockOffset(backend.now(), cluster, journal.trial(), id, -offset, error));
    }

    @Override
    public void endedByItself(Life ended, long at) {
        synchronized (exiting) {
            recordExit(ended, at);
        }
    }

    /** Like {@link #crashed()}, but waits while an exit is being recorded. */
    boolean exitedByItself() {
        synchronized (exiting) {
            return crashed;
        }
    }

    private void recordExit(Life ended, long at) {
        String error = deployment.lastError(id);
        dead(ended, at);
        String status = "an unknown status";
        Reason how;
        try {
            status = ended.body().end();
            how = Reason.own(status).quoting(output());
        } catch (RuntimeException unknown) {
            how = Reason.own("an unknown status").quoting(" (" + unknown.getMessage() + ")");
        }
        if (isTheSystems()) {
            lastWords = how;
            synchronized (this) {
                crashed = life == null && !starting;
            }
            journal.publish(new Exited(at - backend.origin(), cluster, journal.trial(), id, status, error));
            return;
        }
        if (faults.mayEnd(id, ended) && how.text().contains(NodeFaults.NO_SPACE)) {
            return;
        }
        journal.fail(new ClusterFailure(
                Reason.own("node " + id + " of cluster " + cluster + " exited unexpectedly with ").then(how)));
    }

    @Override
    public void failed(ClusterFailure why) {
        journal.fail(why);
    }
}
