package dev.longhaul.results.safety.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The order of events. A history that one test wrote stands in it, though times in it may go back a little: they are taken before the line is written.
 * Files that were joined do not, and are put in order: by {@code :time}, or by {@code :index}.
 *
 * @param shared times at which several clients did something, nobody knows in which order
 */
record Chronology(List<HistoryEntry> events, Set<Duration> shared) {
    /** This part of a test is more than its lines are ever late. */
    private static final int LITTLE = 100;

    /** @param order the user's answer to {@link Assumption#ORDER}; null for none */
    static Chronology of(String source, List<HistoryEntry> written, String order) throws HistoryFormatException {
        if (order != null && !order.equals("times")) {
            return new Chronology(written, Set.of());
        }
        List<HistoryEntry> events = Clocks.agreed(source, SlashedDates.agreed(source, written));
        if (order == null) {
            return detected(source, events);
        }
        if (events.stream().anyMatch(event -> event.time() == null)) {
            throw new HistoryFormatException(
                    source + ": cannot order events by time because some events have no comparable timestamp. Use"
                            + " --assume order=lines.");
        }
        return new Chronology(sorted(events, Comparator.comparing(HistoryEntry::time)), shared(events));
    }

    private static Chronology detected(String source, List<HistoryEntry> events) throws HistoryFormatException {
        boolean timed = events.stream().allMatch(event -> event.time() != null);
        HistoryEntry back = goesBack(events);
        HistoryEntry late = back == null ? joined(events) : back;
        if (late == null) {
            return timed ? new Chronology(events, Set.of()) : byIndex(source, events);
        }
        if (timed && back == null) {
            return new Chronology(sorted(events, Comparator.comparing(HistoryEntry::time)), shared(events));
        }
        if (repeated(events) == null) {
            return new Chronology(sorted(events, Comparator.comparingLong(HistoryEntry::index)), Set.of());
        }
        throw new HistoryFormatException(source, late.line(), ":time goes backward, and " + (back == null
                ? "some events have no :time"
                : "process " + EdnText.of(back.process()) + " already has a later event"),
                "Give each client its own process ID and timestamps, and put each test in its own file.");
    }

    private static Set<Duration> shared(List<HistoryEntry> events) {
        Map<Duration, Object> processes = new HashMap<>();
        Set<Duration> shared = new HashSet<>();
        for (HistoryEntry event : events) {
            Object other = processes.putIfAbsent(event.time(), event.process());
            if (other != null && !other.equals(event.process())) {
                shared.add(event.time());
            }
        }
        return shared;
    }

    /** The first event that is earlier than one of the same process before it, null if there is none. */
    private static HistoryEntry goesBack(List<HistoryEntry> events) {
        Map<Object, HistoryEntry> latest = new HashMap<>();
        for (HistoryEntry event : events) {
            HistoryEntry before = event.time() == null ? null : latest.put(event.process(), event);
            if (before != null && event.time().compareTo(before.time()) < 0) {
                return event;
            }
        }
        return null;
    }

    /** The first operation that begins earlier than one that has ended above it: no test writes its lines that late. Null if there is none. */
    private static HistoryEntry joined(List<HistoryEntry> events) {
        Map<Object, HistoryEntry> open = new HashMap<>();
        Duration ended = null;
        for (HistoryEntry event : events) {
            if (event.is("invoke")) {
                if (earlier(event.time(), ended)) {
                    return event;
                }
                open.put(event.process(), event);
            } else {
                HistoryEntry begun = open.remove(event.process());
                ended = begun != null && (ended == null || earlier(ended, begun.time())) ? begun.time() : ended;
            }
        }
        return overlapping(events);
    }

    /** The beginning of a log that is well before the end of one above it, where no index tells that one test wrote both. Null if there is none. */
    private static HistoryEntry overlapping(List<HistoryEntry> events) {
        List<Duration> times = events.stream().map(HistoryEntry::time).filter(Objects::nonNull).sorted().toList();
        List<List<HistoryEntry>> logs = times.isEmpty() ? List.of() : Logs.of(events);
        Duration latest = null;
        for (List<HistoryEntry> log : logs) {
            HistoryEntry begin = log.get(0);
            Duration little = times.get(times.size() - 1).minus(times.get(0)).dividedBy(LITTLE);
            if (latest != null && begin.time() != null && earlier(begin.time().plus(little), latest)) {
                return repeated(events) == null ? null : begin;
            }
            for (HistoryEntry event : log) {
                latest = latest == null || earlier(latest, event.time()) ? event.time() : latest;
            }
        }
        return null;
    }

    /** False where one is not known. */
    private static boolean earlier(Duration time, Duration other) {
        return time != null && other != null && time.compareTo(other) < 0;
    }

    private static Chronology byIndex(String source, List<HistoryEntry> events) throws HistoryFormatException {
        boolean ascending = true;
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).index() < 0) {
                return new Chronology(events, Set.of());
            }
            ascending &= i == 0 || events.get(i - 1).index() < events.get(i).index();
        }
        HistoryEntry repeated = ascending ? null : repeated(events);
        if (repeated != null) {
            throw new HistoryFormatException(source, repeated.line(),
                    "duplicate :index " + repeated.index() + ", and some events have no :time",
                    "Concatenated files can only be ordered by :time. Add it to every event, or check the files"
                            + " separately.");
        }
        return new Chronology(ascending ? events : sorted(events, Comparator.comparingLong(HistoryEntry::index)),
                Set.of());
    }

    /** An event without an index of its own, null if there is none. */
    static HistoryEntry repeated(List<HistoryEntry> events) {
        Set<Long> indexes = new HashSet<>();
        for (HistoryEntry event : events) {
            if (event.index() < 0 || !indexes.add(event.index())) {
                return event;
            }
        }
        return null;
    }

    private static List<HistoryEntry> sorted(List<HistoryEntry> events, Comparator<HistoryEntry> order) {
        List<HistoryEntry> sorted = new ArrayList<>(events);
        sorted.sort(order);
        return sorted;
    }
}
