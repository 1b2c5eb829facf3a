package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The union of some periods. */
final class Periods {
    static final Periods NONE = new Periods(Stream.empty());

    private final NavigableMap<Long, Span> byStart = new TreeMap<>();

    Periods(Stream<Span> spans) {
        spans.sorted(Comparator.comparingLong(Span::from)).forEach(next -> {
            Span last = byStart.isEmpty() ? null : byStart.lastEntry().getValue();
            Span first = last == null || last.to() < next.from() ? next : last;
            byStart.put(first.from(), new Span(first.from(), Math.max(first.to(), next.to())));
        });
    }

    Optional<Span> at(long time) {
        return Optional.ofNullable(byStart.floorEntry(time)).map(Map.Entry::getValue)
                .filter(span -> time <= span.to());
    }

    boolean touches(long from, long to) {
        return Optional.ofNullable(byStart.floorEntry(to)).filter(last -> last.getValue().to() >= from).isPresent();
    }

    /** Returns how much of the time between two instants is covered. */
    long overlap(long from, long to) {
        Span span = new Span(from, Math.max(from, to));
        return byStart.subMap(at(from).map(Span::from).orElse(from), span.to()).values().stream()
                .mapToLong(span::overlap).sum();
    }

    Stream<Span> spans() {
        return byStart.values().stream();
    }
}
