package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.text.Warnings;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Repeats the setup steps that have {@code every}. An expired token would otherwise count as the product's outage. */
final class Logins {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    void start(DescribedNodes cluster) {
        cluster.system.setUp().stream().filter(step -> step.every() > 0).forEach(step -> {
            Thread thread = new Thread(() -> repeat(cluster, step), "longhaul-login");
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        });
    }

    private static void repeat(DescribedNodes cluster, SetUpStep step) {
        try {
            long pause = step.every();
            while (true) {
                TimeUnit.NANOSECONDS.sleep(pause);
                pause = renew(cluster, step) ? step.every() : TimeUnit.SECONDS.toNanos(1);
            }
        } catch (InterruptedException ended) {
            // The cluster has ended.
        }
    }

    /** Returns false if the login has failed. The first login is left to the setup. */
    static boolean renew(DescribedNodes cluster, SetUpStep step) throws InterruptedException {
        long begun = System.nanoTime();
        try {
            if (cluster.secrets().keySet().containsAll(step.captures().keySet())) {
                cluster.repeat(step);
            }
            return true;
        } catch (SystemFailure | ClusterFailure | IllegalStateException failed) {
            // A login ends sooner if a fault has stopped its service, which needs no warning.
            if (System.nanoTime() - begun >= step.within()) {
                Warnings.add("a login of " + cluster.system.name() + " could not be repeated in time. If no fault was"
                        + " active, an expired token may have caused failed requests.");
            }
            return false;
        }
    }

    void end() {
        threads.forEach(Thread::interrupt);
    }
}
