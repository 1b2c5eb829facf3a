package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The union of some periods. */
public final class Periods {
    static final Periods NONE = new Periods(Stream.empty());

    private final NavigableMap<Long, Span> byStart = new TreeMap<>();

    public Periods(Stream<Span> spans) {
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

    public boolean touches(long from, long to) {
        return Optional.ofNullable(byStart.floorEntry(to)).filter(last -> last.getValue().to() >= from).isPresent();
    }

    /** Returns how much of the time between two instants is covered. */
    long overlap(long from, long to) {
        Span span = new Span(from, Math.max(from, to));
        return byStart.subMap(at(from).map(Span::from).orElse(from), span.to()).values().stream()
                .mapToLong(span::overlap).sum();
    }

    public Stream<Span> spans() {
        return byStart.values().stream();
    }

    /** Returns the parts of a span that are not covered, in order. */
    public List<Span> gaps(Span span) {
        List<Span> gaps = new ArrayList<>();
        long from = span.from();
        for (Span covered : byStart.subMap(at(from).map(Span::from).orElse(from), span.to()).values()) {
            if (covered.from() > from) {
                gaps.add(new Span(from, covered.from()));
            }
            from = Math.max(from, covered.to());
        }
        if (from < span.to()) {
            gaps.add(new Span(from, span.to()));
        }
        return gaps;
    }
}
