package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Moment.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Brings the times of joined logs onto one scale where it is certain what each log counts: times of one test lie near each other. Other logs are refused, as
 * nobody knows what was when.
 */
final class Clocks {
    /** A number that counts something else is hardly ever so near to other times. */
    private static final Duration NEAR = Duration.ofDays(1);
    /** No two zones are nearer. */
    private static final Duration ZONE = Duration.ofMinutes(15);
    private static final Set<Clock> DATES = EnumSet.of(Clock.EPOCH, Clock.LOCAL);
    private static final String CURE = "The order of events is unknown. Record all timestamps in one format, such as"
            + " 2024-03-01T10:00:05.123Z, or omit them if the lines are already in chronological order.";

    private final String source;
    private final List<HistoryEntry> events;

    private Clocks(String source, List<HistoryEntry> events) {
        this.source = source;
        this.events = events;
    }

    /** The same events with times that can be compared; or without times, where the order of the lines tells more. */
    static List<HistoryEntry> agreed(String source, List<HistoryEntry> events) throws HistoryFormatException {
        if (events.stream().allMatch(event -> event.stamp() == Stamp.NONE)) {
            return events;
        }
        Clocks clocks = new Clocks(source, events).numbers().zones().midnight();
        return clocks.agree() ? clocks.events : clocks.with(event -> null).events;
    }

    private Clocks with(Function<HistoryEntry, Moment> time) {
        return new Clocks(source,
                events.stream().map(event -> event.time() == null ? event : event.at(time.apply(event))).toList());
    }

    /** Finds numbers that count from 1970 in another unit than others, or beside dates. Those of one unit are in order as they are. */
    private Clocks numbers() throws HistoryFormatException {
        Map<Long, HistoryEntry> units = new HashMap<>();
        Set<Object> elapsed = new HashSet<>();
        for (HistoryEntry event : events) {
            if (event.time() != null) {
                long unit = event.stamp().moment().perSecond();
                units.putIfAbsent(unit, event);
                if (unit == 0) {
                    elapsed.add(event.process());
                }
            }
        }
        if (units.size() < 2) {
            return this;
        }
        // what counts from the begin of a test comes by numbers that could be dates
        Clocks dated = with(event -> elapsed.contains(event.process())
                ? event.stamp().moment()
                : event.stamp().moment().dated());
        if (dated.span(DATES).compareTo(NEAR) <= 0) {
            return dated;
        }
        if (elapsed.isEmpty() && !units.containsKey(-1L)) {
            List<HistoryEntry> two = units.values().stream().limit(2).toList();
            throw apart(two.get(0), two.get(1));
        }
        return this;
    }

    /** Takes a time without a zone for one of UTC if it is near to those that have one. */
    private Clocks zones() {
        return span(DATES).compareTo(ZONE) > 0
                ? this
                : with(event -> DATES.contains(event.stamp().moment().clock())
                        ? new Moment(Clock.EPOCH, event.time())
                        : event.stamp().moment());
    }

    /** Puts the first hours of a day behind its last ones where there is nothing between them. */
    private Clocks midnight() {
        Set<Clock> day = EnumSet.of(Clock.DAY);
        boolean between = events.stream().anyMatch(event -> event.time() != null
                && event.stamp().moment().clock() == Clock.DAY && Math.abs(event.time().toHours() - 11.5) < 6);
        return between || span(day).toHours() < 12
                ? this
                : with(event -> day.contains(event.stamp().moment().clock()) && event.time().toHours() < 12
                        ? new Moment(Clock.DAY, event.time().plusDays(1))
                        : event.stamp().moment());
    }

    private Duration span(Set<Clock> clocks) {
        List<Duration> times = events.stream()
                .filter(event -> event.time() != null && clocks.contains(event.stamp().moment().clock()))
                .map(HistoryEntry::time).sorted().toList();
        return times.isEmpty() ? Duration.ZERO : times.get(times.size() - 1).minus(times.get(0));
    }

    /** Whether all have one clock. One test may have written the lines of clients with different ones; logs that were joined are refused. */
    private boolean agree() throws HistoryFormatException {
        List<List<HistoryEntry>> logs = Logs.of(events);
        boolean joined = logs.size() > 1 && Chronology.repeated(events) != null;
        if (joined) {
            demandTimes(logs);
        }
        Map<Clock, HistoryEntry> clocks = new HashMap<>();
        Map<Object, HistoryEntry> processes = new HashMap<>();
        for (HistoryEntry event : events) {
            if (event.time() != null) {
                clocks.putIfAbsent(event.stamp().moment().clock(), event);
                HistoryEntry before = processes.putIfAbsent(event.process(), event);
                if (before != null && before.stamp().moment().clock() != event.stamp().moment().clock()) {
                    throw apart(before, event);
                }
            }
        }
        List<HistoryEntry> two = clocks.size() > 1 ? clocks.values().stream().limit(2).toList() : Pace.apart(events);
        if (joined && !two.isEmpty()) {
            throw apart(two.get(0), two.get(1));
        }
        return two.isEmpty();
    }

    /** Some logs may have no times only if none has one for each event, and nothing stands there that cannot be read. */
    private void demandTimes(List<List<HistoryEntry>> logs) throws HistoryFormatException {
        HistoryEntry told = null;
        HistoryEntry untold = null;
        for (List<HistoryEntry> log : logs) {
            HistoryEntry without = log.stream().filter(event -> event.time() == null).findFirst().orElse(null);
            told = told == null && without == null ? log.get(0) : told;
            untold = untold == null ? without : untold;
            if (without != null && without.stamp().written() != null) {
                throw new HistoryFormatException(source, without.line(),
                        "invalid timestamp '" + without.stamp().text() + "'", CURE);
            }
        }
        if (untold != null && told != null) {
            throw new HistoryFormatException(source, untold.line(),
                    "this event has no timestamp, but line " + told.line() + " has one", CURE);
        }
    }

    private HistoryFormatException apart(HistoryEntry one, HistoryEntry other) {
        HistoryEntry first = one.line() < other.line() ? one : other;
        HistoryEntry second = first == one ? other : one;
        return new HistoryFormatException(source, second.line(),
                "timestamp '" + second.stamp().text() + "' cannot be compared with '" + first.stamp().text()
                        + "' on line " + first.line(),
                CURE);
    }
}
