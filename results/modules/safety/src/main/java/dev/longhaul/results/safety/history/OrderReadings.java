package dev.longhaul.results.safety.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Which other orders of events a file may mean than the one that {@link Chronology} picks. */
final class OrderReadings {
    /** A shorter file in which the processes take turns is an ordinary sequential history. */
    private static final int JOINED_OPERATIONS = 6;
    /** Logs of one test on one clock differ less in their lengths, and lie closer together. */
    private static final int APART = 100;

    private OrderReadings() {
    }

    /** Answers to {@link Assumption#ORDER}. */
    static List<String> plausible(List<HistoryEntry> events) {
        if (Chronology.repeated(events) == null) {
            // One test numbered all events.
            return List.of();
        }
        boolean timed = events.stream().allMatch(event -> event.time() != null);
        List<List<HistoryEntry>> logs = Logs.of(events);
        List<String> orders = new ArrayList<>();
        if (timed) {
            orders.add("times");
        }
        if (timed && logs.size() == 1) {
            // Interleaved lines come from one writer, whose clients may have skewed clocks.
            orders.add("lines");
        }
        boolean joined = logs.size() > 1 && operations(events) >= JOINED_OPERATIONS
                && logs.stream().allMatch(log -> operations(log) > 1
                        && (timed || log.stream().map(HistoryEntry::process).distinct().count() == 1));
        if (joined && (!timed || unrelatedClocks(logs))) {
            orders.add("processes");
        }
        return orders;
    }

    private static long operations(List<HistoryEntry> events) {
        return events.stream().filter(event -> event.is("invoke")).count();
    }

    /** Whether each log counts from its own start, in its own unit, or in its own time zone. */
    private static boolean unrelatedClocks(List<List<HistoryEntry>> logs) {
        if (logs.stream().allMatch(log -> log.get(0).time().isZero())) {
            return true;
        }
        HistoryEntry first = logs.get(0).get(0);
        boolean alike = logs.stream().map(log -> log.get(0).stamp().moment()).allMatch(
                moment -> moment.clock() == first.stamp().moment().clock()
                        && moment.perSecond() == first.stamp().moment().perSecond());
        List<Double> lengths = logs.stream()
                .map(log -> seconds(log.get(log.size() - 1).time()) - seconds(log.get(0).time())).sorted().toList();
        List<Duration> starts = logs.stream().map(log -> log.get(0).time()).sorted(Comparator.naturalOrder()).toList();
        double longest = lengths.get(lengths.size() - 1);
        boolean unitless = first.stamp().moment().clock() == Moment.Clock.NUMBER;
        // Clocks converts dates in different units, so only times that are written alike are compared here.
        return alike && (unitless && lengths.get(0) > 0 && longest > APART * lengths.get(0)
                || seconds(starts.get(starts.size() - 1)) - seconds(starts.get(0)) > APART * longest);
    }

    private static double seconds(Duration time) {
        return time.getSeconds() + time.getNano() / 1e9;
    }
}
