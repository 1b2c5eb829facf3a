package dev.longhaul.chaos.product.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The output of one process over all its starts, in memory. A long log keeps its beginning and its end. */
public final class NodeLog {
    public static final int HEAD = 512 << 10;
    public static final int TAIL = 1536 << 10;
    /** What a line costs on top of its characters, so that empty lines cannot fill the heap. */
    private static final int OVERHEAD = 32;

    private record Line(int start, String text) {
        int size() {
            return text.length() + OVERHEAD;
        }
    }

    private final List<Line> head = new ArrayList<>();
    private final Deque<Line> tail = new ArrayDeque<>();
    /** The lines since the last call of {@link #takeSettled()}, and those of the period before. */
    private List<String> recent = new ArrayList<>();
    private List<String> settled = List.of();
    private long recentSize;
    private int headSize;
    private int tailSize;
    private long omitted;
    private int starts;

    /** Takes the lines of the next start. */
    public synchronized Consumer<String> nextStart() {
        int start = ++starts;
        add(new Line(0, "--- Longhaul: start " + start + " ---"));
        return text -> add(new Line(start, text));
    }

    private synchronized void add(Line line) {
        recentSize += line.size();
        if (recentSize <= TAIL) {
            recent.add(line.text());
        }
        if (tail.isEmpty() && headSize + line.size() <= HEAD) {
            head.add(line);
            headSize += line.size();
            return;
        }
        tail.addLast(line);
        tailSize += line.size();
        while (tailSize > TAIL && tail.size() > 1) {
            tailSize -= tail.removeFirst().size();
            omitted++;
        }
    }

    /** Returns the lines that were new at the previous call, or nothing if there were too many to keep them apart. */
    public synchronized Optional<List<String>> takeSettled() {
        Optional<List<String>> taken = Optional.of(settled).filter(any -> recentSize <= TAIL);
        settled = recent;
        recent = new ArrayList<>();
        recentSize = 0;
        return taken;
    }

    /** Returns the whole log. {@link #takeSettled()} continues after its last line. */
    public synchronized List<String> takeAll() {
        takeSettled();
        settled = List.of();
        return lines();
    }

    synchronized List<String> lines() {
        List<String> lines = new ArrayList<>(head.stream().map(Line::text).toList());
        if (omitted > 0) {
            lines.add("--- Longhaul: " + omitted + " lines omitted ---");
        }
        tail.forEach(line -> lines.add(line.text()));
        return lines;
    }

    public synchronized List<String> sinceLastStart() {
        return Stream.concat(head.stream(), tail.stream()).filter(line -> line.start() == starts).map(Line::text)
                .toList();
    }
}
