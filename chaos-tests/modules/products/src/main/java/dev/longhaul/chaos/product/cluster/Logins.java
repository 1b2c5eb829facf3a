package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.text.Warnings;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Repeats the setup steps that have {@code every}. An expired token would otherwise count as the product's outage. */
final class Logins {
    final LoginRefusals refusals = new LoginRefusals();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    /** Lets one renewal run at a time. */
    private final Lock renewal = new ReentrantLock();

    interface Task {
        void run() throws InterruptedException;
    }

    void start(DescribedNodes cluster) {
        SetUpStep.logins(cluster.system.setUp()).forEach(login -> inBackground(() -> repeat(cluster, login)));
    }

    /** Runs a task until it ends, or the cluster does. */
    void inBackground(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (InterruptedException ended) {
                // The cluster has ended.
            } finally {
                threads.remove(Thread.currentThread());
            }
        }, "longhaul-login");
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    /** Returns why a login has failed, without any text of the response. */
    static String reason(DescribedNodes cluster, SetUpStep step, HttpAnswer answer) {
        return answer.status() + " from setup[" + (step.indexIn(cluster.system.setUp()) + 1) + "]";
    }

    private static void repeat(DescribedNodes cluster, List<SetUpStep> login) throws InterruptedException {
        long pause = login.get(0).every();
        while (true) {
            TimeUnit.NANOSECONDS.sleep(pause);
            pause = renew(cluster, login) ? login.get(0).every() : TimeUnit.SECONDS.toNanos(1);
        }
    }

    /** Returns false if the login has failed. The first login is left to the setup. */
    static boolean renew(DescribedNodes cluster, List<SetUpStep> login) throws InterruptedException {
        cluster.logins.renewal.lockInterruptibly();
        try {
            for (SetUpStep step : login) {
                if (!renew(cluster, step)) {
                    return false;
                }
            }
            cluster.logins.refusals.accepted();
            return true;
        } finally {
            cluster.logins.renewal.unlock();
        }
    }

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
