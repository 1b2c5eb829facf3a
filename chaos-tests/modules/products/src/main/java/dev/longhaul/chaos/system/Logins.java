package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.text.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Repeats the setup steps that have {@code every}. An expired token would otherwise count as the product's outage. */
final class Logins {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    void start(DescribedNodes cluster) {
        of(cluster.system.setUp()).forEach(login -> {
            Thread thread = new Thread(() -> repeat(cluster, login), "longhaul-login");
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        });
    }

    /** Adjacent steps with one interval are one login if the later ones depend on the earlier ones. */
    static List<List<SetUpStep>> of(List<SetUpStep> steps) {
        List<List<SetUpStep>> all = new ArrayList<>();
        for (SetUpStep step : steps) {
            List<SetUpStep> last = all.isEmpty() ? List.of() : all.get(all.size() - 1);
            if (step.when().isPresent() && (step.every() == 0 || last.get(0).every() > 0)
                    || last.stream().anyMatch(earlier -> earlier.every() == step.every()
                            && step.ask().secrets().anyMatch(earlier.captures()::containsKey))) {
                last.add(step);
            } else {
                all.add(new ArrayList<>(List.of(step)));
            }
        }
        return all.stream().filter(login -> login.get(0).every() > 0).toList();
    }

    private static void repeat(DescribedNodes cluster, List<SetUpStep> login) {
        try {
            long pause = login.get(0).every();
            while (true) {
                TimeUnit.NANOSECONDS.sleep(pause);
                pause = renew(cluster, login) ? login.get(0).every() : TimeUnit.SECONDS.toNanos(1);
            }
        } catch (InterruptedException ended) {
            // The cluster has ended.
        }
    }

    /** Returns false if the login has failed. The first login is left to the setup. */
    static boolean renew(DescribedNodes cluster, List<SetUpStep> login) throws InterruptedException {
        for (SetUpStep step : login) {
            if (!renew(cluster, step)) {
                return false;
            }
        }
        return true;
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
