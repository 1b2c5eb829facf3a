package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Exited;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Describes when nodes exited by themselves and when they served again, for the timeline and the console. */
public final class RestartText {
    private static final int LISTED_REPEATS = 12;

    /** @param t nanoseconds since the run's origin */
    public record Line(long t, String text) {}

    private RestartText() {
    }

    /**
     * Returns the lines in the order of time. Consecutive exits of a node with the same error share a line.
     *
     * @param events the events of one cluster
     * @param origin the time from which the text counts seconds
     */
    public static List<Line> of(List<RunEvent> events, WorldRecord topology, List<String> services, long origin) {
        IntFunction<String> name = node -> Words.sentence(FaultText.node(node, topology, services));
        List<Line> lines = new ArrayList<>();
        List<List<Exited>> loops = new ArrayList<>();
        Map<Integer, List<Exited>> open = new HashMap<>();
        for (RunEvent event : events.stream().sorted(Comparator.comparingLong(RunEvent::t)).toList()) {
            if (event instanceof Exited exit) {
                if (!open.containsKey(exit.node()) || !cause(open.get(exit.node()).get(0)).equals(cause(exit))) {
                    open.put(exit.node(), new ArrayList<>());
                    loops.add(open.get(exit.node()));
                }
                open.get(exit.node()).add(exit);
            } else if (event instanceof RunEvent.Recovered back) {
                open.remove(back.node());
                lines.add(new Line(back.t(),
                        name.apply(back.node()) + (back.serves() ? " serves clients again" : " stays up again")));
            } else if (event instanceof RunEvent.Up && services.isEmpty() && open.remove(event.node()) != null) {
                lines.add(new Line(event.t(), name.apply(event.node()) + " is ready again"));
            }
        }
        loops.forEach(loop -> lines.add(new Line(loop.get(0).t(), name.apply(loop.get(0).node())
                + exits(loop, origin, loop.equals(open.get(loop.get(0).node()))))));
        lines.sort(Comparator.comparingLong(Line::t));
        return lines;
    }

    /** Timestamps and port numbers make no other error. */
    private static String cause(Exited exit) {
        return exit.status() + exit.error().replaceAll("\\d+", "#");
    }

    private static String exits(List<Exited> loop, long origin, boolean unrecovered) {
        Exited last = loop.get(loop.size() - 1);
        List<String> repeats = loop.stream().skip(1).map(exit -> Numbers.duration(exit.t() - origin)).toList();
        String again = repeats.size() > LISTED_REPEATS
                ? ", and " + repeats.size() + " more times until " + repeats.get(repeats.size() - 1)
                : repeats.isEmpty() ? "" : ", and again at " + Words.list(repeats);
        return " exits with " + last.status() + again + (unrecovered ? ". It was not seen to recover" : "")
                + (last.error().isEmpty() ? "" : ". Last error: " + last.error());
    }
}
