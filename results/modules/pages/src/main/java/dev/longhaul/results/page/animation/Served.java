package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What the clients of a region have of the cluster at a moment. The page's script goes by the same rule. */
enum Served {
    WELL(""),
    /** None of their writes has been confirmed for much longer than usual. */
    OUT(" out"),
    /** They write nothing. */
    IDLE(" idle");

    /** Clients tell what they last heard before the film begins, ns. */
    static final long BEFORE = 1_000_000_000;
    private static final long NOTICED = 200_000_000;

    /** What the map's style adds for it. */
    final String css;

    Served(String css) {
        this.css = css;
    }

    static Served at(Scene scene, String client, long t) {
        List<Operation> begun = scene.writes.stream().filter(o -> o.client().equals(client) && o.t() <= t
                && o.end() >= scene.span.from() - BEFORE).toList();
        if (begun.isEmpty()) {
            return IDLE;
        }
        Optional<Operation> confirmed = begun.stream()
                .filter(o -> o.end() <= t && o.outcome() == Operation.Outcome.OK)
                .max(Comparator.comparingLong(Operation::end));
        long last = confirmed.map(Operation::end).orElse(begun.get(0).t());
        boolean waits = begun.stream().anyMatch(o -> o.end() > last);
        return waits && t - last > 2 * scene.usual(client) + NOTICED ? OUT : WELL;
    }
}
