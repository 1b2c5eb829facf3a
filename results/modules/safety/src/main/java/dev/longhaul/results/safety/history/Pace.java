package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Moment.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How fast a process counts its time, if that is a number without a unit. Clients of one test take about as long for an operation.
 *
 * @param first of its events
 * @param whole whether all its times are whole numbers
 * @param shortest between two of its times
 */
record Pace(HistoryEntry first, boolean whole, double shortest, double last) {
    /** One ends so much later than the other only if it counts something else, or begins when that is done. */
    private static final double LATER = 100;
    /** Units are further apart than operations of one system. */
    private static final double SLOWER = 1e5;

    /** Two events whose numbers count different things for certain; empty if there are none. */
    static List<HistoryEntry> apart(List<HistoryEntry> events) {
        Map<Object, Pace> paces = new LinkedHashMap<>();
        for (HistoryEntry event : events) {
            if (event.time() != null && event.stamp().moment().clock() == Clock.NUMBER) {
                paces.merge(event.process(), of(event), Pace::and);
            }
        }
        Pace early = paces.values().stream().min((a, b) -> Double.compare(a.last, b.last)).orElse(null);
        return paces.values().stream().filter(pace -> early.slowerThan(pace)).findFirst()
                .map(pace -> List.of(early.first, pace.first)).orElse(List.of());
    }

    private static Pace of(HistoryEntry event) {
        Duration time = event.time();
        return new Pace(event, time.getNano() == 0, Double.POSITIVE_INFINITY, time.getSeconds() + time.getNano() / 1e9);
    }

    private Pace and(Pace next) {
        double between = Math.abs(next.last - last);
        return new Pace(first, whole && next.whole, between > 0 ? Math.min(shortest, between) : shortest, next.last);
    }

    private boolean slowerThan(Pace other) {
        return other.last > last * LATER && (!whole && other.whole
                || other.shortest < Double.POSITIVE_INFINITY && other.shortest > shortest * SLOWER);
    }
}
