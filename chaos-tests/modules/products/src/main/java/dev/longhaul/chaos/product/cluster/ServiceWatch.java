package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.container.compose.RunningProject.State;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent.Exited;
import dev.longhaul.results.record.RunEvent.Recovered;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Follows a Compose service until it is killed or exits for good, through the restarts of its restart policy. A heal
 * waits only until the service is up, because it may be unable to serve before a later step of the schedule. The wait
 * for the cluster's recovery then uses {@link #missing()}.
 */
final class ServiceWatch {
    /** A service that has crashed, and that no read can check, must run for this long to count as recovered. */
    private static final long STABLE_MILLIS = 3000;

    private final ProjectDeployment cluster;
    private final int node;
    private final Watch.Running process;
    private final Watch.Told told;
    /** The threads that observe the current start. What any other thread has learned is out of date. */
    private final List<Thread> observers = new ArrayList<>();
    private volatile Consumer<String> log;
    private volatile boolean crashed;
    private volatile boolean recovering;
    /** The term of the service's claim to leadership; 0 without a claim. */
    private long term;

    private interface Observer {
        void run() throws InterruptedException;
    }

    ServiceWatch(ProjectDeployment cluster, int node, Watch.Running process, Watch.Told told) {
        this.cluster = cluster;
        this.node = node;
        this.process = process;
        this.told = told;
    }

    /** Returns after the service's last line of output. */
    void follow() throws InterruptedException {
        nextStart();
        try {
            process.lines(line -> log.accept(line));
        } finally {
            stopObservers();
        }
    }

    /** Many services crash until their dependencies are set up, so only later crashes are recorded. */
    synchronized void crashed(String status) {
        if (!cluster.isUsable() || process.ending()) {
            return;
        }
        long now = System.nanoTime();
        String error = cluster.lastError(node);
        crashed = true;
        stopObservers();
        nextStart();
        told.answered(now);
        told.event(now, (t, name, trial, id) -> new Exited(t, name, trial, id, status, error));
        claims(false);
    }

    boolean hasCrashed() {
        return crashed;
    }

    /** Says that the service has not recovered from its latest restart; empty if it has. */
    Optional<String> missing() {
        return Optional.of(cluster.names.label(node)
                + (cluster.isReadable(node) ? " did not serve a read" : " did not stay up and healthy"))
                .filter(any -> recovering && !process.ending());
    }

    private synchronized void nextStart() {
        log = cluster.log(node);
        recovering = cluster.isUsable();
        observe(this::awaitStart);
    }

    private void awaitStart() throws InterruptedException {
        cluster.await(node, State.UNHEALTHY, process::alive);
        if (recovering) {
            cluster.runRestartSteps(node, process::alive);
        }
        ifCurrent(() -> {
            told.answered(System.nanoTime());
            if (cluster.leader.mayLead(node)) {
                observe(this::pollLeadership);
            }
        });
        if (recovering) {
            awaitRecovery();
        }
    }

    private void awaitRecovery() throws InterruptedException {
        boolean readable = cluster.isReadable(node);
        while (readable && process.alive() && !cluster.serves(node)) {
            Thread.sleep(ProjectDeployment.POLL_MILLIS);
        }
        if (!readable) {
            Thread.sleep(crashed ? STABLE_MILLIS : 0);
            cluster.await(node, State.HEALTHY, process::alive);
        }
        ifCurrent(() -> {
            // That a container runs is news only after a crash.
            if (readable || crashed) {
                told.event(System.nanoTime(), (t, name, trial, id) -> new Recovered(t, name, trial, id, readable));
            }
        });
        cluster.await(node, State.HEALTHY, process::alive);
        ifCurrent(() -> recovering = false);
    }

    /** A service that does not respond keeps its last role, because a stale leader may be slow. */
    private void pollLeadership() throws InterruptedException {
        long interval = cluster.system.roles().polls().get(0).every();
        for (; process.alive(); TimeUnit.NANOSECONDS.sleep(interval)) {
            if (cluster.setupEnded()) {
                cluster.leader.claimsLeadership(node).ifPresent(leads -> ifCurrent(() -> claims(leads)));
            }
        }
    }

    private void claims(boolean leads) {
        if (leads != term > 0) {
            long claimed = leads ? cluster.leader.nextTerm() : term;
            told.event(System.nanoTime(), (t, name, trial, id) -> new RoleChanged(t, name, trial, id,
                    leads ? Role.Leader : Role.Follower, claimed));
            term = leads ? claimed : 0;
        }
    }

    private synchronized void observe(Observer observer) {
        observers.add(ProjectDeployment.inBackground("longhaul-polls-" + node, () -> {
            try {
                observer.run();
            } catch (InterruptedException | SystemFailure | ClusterFailure over) {
                // Whoever waits for the service reports that it did not come up.
            }
        }));
    }

    private synchronized void ifCurrent(Runnable report) {
        if (observers.contains(Thread.currentThread()) && process.alive()) {
            report.run();
        }
    }

    private synchronized void stopObservers() {
        observers.forEach(Thread::interrupt);
        observers.clear();
    }
}
