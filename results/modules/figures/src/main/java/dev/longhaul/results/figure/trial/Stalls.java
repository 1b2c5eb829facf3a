package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Periods;
import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.MachineNoise;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.RunEvent.Stall;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the machine's own pauses explain of the time without a leader: each stall that is long enough to cost a leader its followers, and one
 * {@link #replacement} after it. That time says nothing of the setting.
 */
public final class Stalls {
    /** Round trips of an election: the pre-votes, the votes, and the heartbeat by which a majority recognises who won. */
    private static final int ROUND_TRIPS = 3;
    /** What waits for a processor. Who waits for a disk waits for a part of the cluster. */
    private static final Set<String> PROCESSOR = Set.of("wakeup", "step", "links");

    /** In order of time, none overlapping another; so are the others. */
    private final List<Span> stalls;
    private final List<Span> explained;
    private final long election;

    Stalls(ClusterRun run) {
        List<Stall> all = new ArrayList<>();
        for (Stall stall : run.stalled) {
            if (PROCESSOR.contains(stall.where())) {
                all.add(stall);
            }
        }
        Timeouts timeouts = run.cell.timeouts();
        election = replacement(run.world, timeouts);
        stalls = apart(all, 0);
        explained = apart(
                all.stream().filter(stall -> stall.length() >= MachineNoise.least(timeouts, run.timer)).toList(),
                election);
    }

    private static List<Span> apart(List<Stall> stalls, long after) {
        List<Span> apart = new ArrayList<>();
        for (Stall stall : stalls.stream().sorted(Comparator.comparingLong(Stall::t)).toList()) {
            Span last = apart.isEmpty() ? null : apart.get(apart.size() - 1);
            long end = stall.t() + stall.length() + after;
            if (last == null || stall.t() > last.to()) {
                apart.add(new Span(stall.t(), end));
            } else {
                apart.set(apart.size() - 1, new Span(last.from(), Math.max(last.to(), end)));
            }
        }
        return apart;
    }

    /** How long it takes at most to notice that a leader is gone and to elect another at the first attempt, ns. */
    public static long replacement(WorldRecord world, Timeouts timeouts) {
        return replacement(world.links().stream().mapToLong(LinkRecord::delay).max().orElse(0), timeouts);
    }

    public static long replacement(long oneWay, Timeouts timeouts) {
        return timeouts.max() + ROUND_TRIPS * 2 * oneWay;
    }

    /**
     * Returns how many nanoseconds of these stretches without a leader say nothing of the setting.
     *
     * @param excused each explains one {@link #replacement} before and after its first candidacy, and no more, because
     *        a setting that cannot elect must still fail
     */
    long explain(List<Span> leaderless, List<Election> excused) {
        Stream<Span> ofElections = excused.stream().map(one -> new Span(one.from() - election, one.from() + election));
        List<Span> all = new Periods(Stream.concat(explained.stream(), ofElections)).spans().toList();
        return leaderless.stream().mapToLong(none -> within(none, all)).sum();
    }

    /** For how much of the span a process stood still. */
    long stalled(Span span) {
        return within(span, stalls);
    }

    /**
     * Returns the stalled time that may explain the length of a failover. A long failover meets more stalls than a
     * short one, so judging their sum would cut off the tail of the distribution. Only the stalls that reach into the
     * last {@link #replacement} count, even if that begins before the fault. If the host was stalled for most of the
     * failover, all its stalls count.
     */
    long decisive(Span failover) {
        long all = stalled(failover);
        long last = stalls.stream().filter(stall -> stall.to() > failover.to() - election)
                .mapToLong(stall -> Math.max(0, Math.min(stall.to(), failover.to()) - stall.from())).sum();
        return 2 * all > failover.length() ? Math.max(all, last) : last;
    }

    private static long within(Span span, List<Span> parts) {
        return parts.stream().mapToLong(span::overlap).sum();
    }
}
