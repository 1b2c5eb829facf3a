package dev.longhaul.chaos.cluster;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** What a cluster's thread is waiting for, for the progress line. Any thread may read it. */
public final class Activity {

    private record Wait(String subject, long deadline) {}

    private volatile Wait current = new Wait("the first leader", 0);
    private volatile Supplier<String> failures = () -> "";

    /** Adds the failing requests to the text of every wait. Any thread may call the supplier. */
    public void showFailures(Supplier<String> failing) {
        failures = failing;
    }

    /** @param subject follows "waiting for", and holds until the next call */
    public void awaits(String subject) {
        awaits(subject, 0);
    }

    /** @param deadline in nanoseconds since the run's origin */
    public void awaits(String subject, long deadline) {
        current = new Wait(subject, deadline);
    }

    /** Returns "the nodes to rejoin (up to 45 s more)", and the requests that are failing. */
    public String text(long now) {
        Wait wait = current;
        long seconds = TimeUnit.NANOSECONDS.toSeconds(wait.deadline - now);
        String limit = seconds > 0 ? " (up to " + seconds + " s more)" : "";
        String failing = failures.get();
        return wait.subject + limit + (failing.isEmpty() ? "" : ". Failing: " + failing);
    }
}
