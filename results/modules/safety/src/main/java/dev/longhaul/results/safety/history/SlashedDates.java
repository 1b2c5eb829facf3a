package dev.longhaul.results.safety.history;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Dates such as {@code 02/01/2026}, which are read in two ways. One with a day above 12 tells how all are written; where none has one and the
 * readings put events in another order, only whoever wrote them can tell.
 */
final class SlashedDates {
    private final String source;
    private final List<HistoryEntry> events;

    private SlashedDates(String source, List<HistoryEntry> events) {
        this.source = source;
        this.events = events;
    }

    /** The same events with the dates as they are meant. */
    static List<HistoryEntry> agreed(String source, List<HistoryEntry> events) throws HistoryFormatException {
        return events.stream().noneMatch(SlashedDates::has) ? events : new SlashedDates(source, events).agreed();
    }

    private static boolean has(HistoryEntry event) {
        return event.stamp().written() instanceof String text && Moment.isSlashed(text);
    }

    private List<HistoryEntry> agreed() throws HistoryFormatException {
        List<HistoryEntry> months = read(false);
        List<HistoryEntry> days = read(true);
        boolean month = isKnown(months);
        boolean day = isKnown(days);
        if (month == day && !(month && order(months).equals(order(days)))) {
            HistoryEntry first = events.stream().filter(SlashedDates::has).findFirst().orElseThrow();
            throw new HistoryFormatException(source, first.line(),
                    "the date '" + first.stamp().text() + "' is ambiguous: "
                            + (month
                                    ? "the order of events depends on whether the day or the month comes first"
                                    : "the dates in this file disagree on whether the day or the month comes first"),
                    "Write dates as 2026-01-31 or 31.01.2026.");
        }
        return month ? months : days;
    }

    private List<HistoryEntry> read(boolean dayFirst) {
        return events.stream()
                .map(event -> has(event) ? event.at(Moment.slashed((String) event.stamp().written(), dayFirst)) : event)
                .toList();
    }

    private static boolean isKnown(List<HistoryEntry> read) {
        return read.stream().noneMatch(event -> has(event) && event.stamp().moment() == null);
    }

    /** The places of the events with a time, the earliest first. */
    private static List<Integer> order(List<HistoryEntry> read) {
        return IntStream.range(0, read.size()).boxed().filter(i -> read.get(i).time() != null)
                .sorted(Comparator.comparing(i -> read.get(i).time())).toList();
    }
}
