package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** "Longhaul's own stalls" in probes.md, and "Late clients" in methodology.md, for one client region. */
final class Lateness {
    private static final long LATE = 100_000_000;

    private record Period(long from, long to) {}

    private final List<Period> periods = new ArrayList<>();

    Lateness(Cluster cluster, String client, boolean probed) {
        for (Line stall : cluster.stalls("harness", "links")) {
            if (stall.number("length") >= LATE) {
                periods.add(new Period(stall.t(), stall.t() + stall.number("length")));
            }
        }
        if (probed) {
            cluster.probes().stream().filter(probe -> probe.is("result", "skipped") && probe.is("client", client))
                    .forEach(probe -> periods.add(new Period(probe.t(), probe.end())));
        } else {
            addLateOperations(cluster.history(), client);
        }
        periods.sort(Comparator.comparingLong(Period::to).reversed());
    }

    /** An operation cannot have started before the end of one that the history lists ahead of it. */
    private void addLateOperations(List<Line> history, String client) {
        long now = 0;
        for (Line line : history) {
            if (!line.is("type", "invoke")) {
                now = Math.max(now, line.end());
            } else if (line.is("client", client) && now - line.t() > LATE) {
                periods.add(new Period(line.t(), now));
            }
        }
    }

    /** Returns until when a wait is the system's. A second of waiting while Longhaul ran proves all before it. */
    long provenUntil(long from, long served) {
        long until = served;
        long running = 0;
        for (Period late : periods) {
            if (late.from < served && late.to > from) {
                running += Math.max(0, until - late.to);
                if (running >= Cluster.SECOND) {
                    break;
                }
                until = Math.min(until, late.from);
            }
        }
        return Math.max(from, until);
    }
}
