package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.cluster.TcpBackoff;
import dev.longhaul.chaos.fault.DiskTrouble;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.Schedule.Step;
import dev.longhaul.regions.Exposure.Event;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A topology's recorded disturbances as a schedule, without the quiet periods. Every configuration gets the same
 * disturbances, so that their elections and downtimes can be compared.
 */
public final class RecordedSchedule {
    public static final String WORD = "recorded";

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final long SHORTEST = 100 * MILLI;
    private static final long LONGEST = 60 * SECOND;
    private static final int MOST_EVENTS = 200;

    private final World world;
    private final List<Event> events = new ArrayList<>();
    private final Map<String, Long> leftOut = new LinkedHashMap<>();
    private final long total;

    public RecordedSchedule(World world) {
        this.world = world;
        List<Event> recorded = world.exposure().recorded();
        total = recorded.size() + world.exposure().unlisted();
        List<Event> notStalls = recorded.stream()
                .filter(event -> event.kind() != Kind.DISK_STALL && length(event) >= SHORTEST).toList();
        int steps = 0;
        for (Event event : recorded.stream().sorted(Comparator.comparingLong(one -> -length(one))).toList()) {
            if (!world.nodes().containsAll(event.sites())) {
                leftOut.merge("at sites without a node", 1L, Long::sum);
            } else if (length(event) < SHORTEST) {
                leftOut.merge("under " + Numbers.duration(SHORTEST), 1L, Long::sum);
            } else if (event.kind() == Kind.DISK_STALL && Stream.concat(notStalls.stream(), events.stream())
                    .anyMatch(other -> hides(other, event))) {
                leftOut.merge("stalled the disk during another disturbance", 1L, Long::sum);
            } else if (events.size() == MOST_EVENTS || steps + faults(event).size() > ScheduleReader.MOST_STEPS) {
                leftOut.merge("over the limit of a replay, which takes the longest", 1L, Long::sum);
            } else {
                events.add(event);
                steps += faults(event).size();
            }
        }
        if (total > recorded.size()) {
            leftOut.merge("shorter than all of those", total - recorded.size(), Long::sum);
        }
        events.sort(Comparator.comparingLong(Event::start));
    }

    /** A stall needs a node that runs and writes, and the start of its injector would prolong the other fault. */
    private static boolean hides(Event other, Event stall) {
        return other.start() < stall.end() && stall.start() < other.end()
                && (other.kind() != Kind.DISK_STALL || other.sites().equals(stall.sites()));
    }

    private static long length(Event event) {
        return (event.shortest() + event.longest()) / 2 / MILLI * MILLI;
    }

    public boolean isEmpty() {
        return events.isEmpty();
    }

    /** Says how much of the recordings the schedule has, and why it lacks the rest. */
    public String summary() {
        long cut = events.stream().filter(event -> length(event) > LONGEST).count();
        return "Replay of " + events.size() + " of the " + total + " recorded disturbances of " + world.name() + "."
                + (leftOut.isEmpty()
                        ? ""
                        : leftOut.entrySet().stream().map(why -> why.getValue() + " " + why.getKey())
                                .collect(Collectors.joining("; ", " Left out: ", ".")))
                + (cut == 0 ? "" : " Shortened to " + Numbers.duration(LONGEST) + ": " + cut + ".");
    }

    Schedule schedule(Timeouts timeouts) {
        List<Step> steps = new ArrayList<>();
        long at = SECOND;
        long recovered = at;
        long previous = events.isEmpty() ? 0 : events.get(0).start();
        long recordedEnd = previous;
        long end = at;
        for (Event event : events) {
            // Overlaps and short quiet periods keep their length.
            at = event.start() < recordedEnd
                    ? Math.min(at + event.start() - previous, Math.max(at, end - SHORTEST))
                    : Math.min(end + event.start() - recordedEnd, recovered);
            long lasts = Math.min(LONGEST, length(event));
            for (Fault fault : faults(event)) {
                // A step with a fixed time would be moved by a random phase of its own.
                steps.add(new Step(at, at + MILLI, fault, lasts, 0));
            }
            previous = event.start();
            recordedEnd = Math.max(recordedEnd, event.start() + length(event));
            end = Math.max(end, at + lasts);
            recovered = Math.max(recovered, at + lasts + rest(lasts, timeouts));
        }
        return new Schedule(WORD + "-" + world.name() + "-" + timeouts.label().replace('/', '-'), summary(), recovered,
                steps, Optional.empty());
    }

    /** Time for TCP's backoff, and for an election with a split vote if the disturbance may cause one. */
    private static long rest(long lasts, Timeouts timeouts) {
        return TcpBackoff.after(lasts) + (lasts < timeouts.min() / 4 ? 0 : 2 * timeouts.max());
    }

    private static List<Fault> faults(Event event) {
        List<String> sites = event.sites();
        Target first = new Target.Region(sites.get(0));
        return switch (event.kind()) {
            // The last site of a total outage is isolated once all the others are.
            case SILENCE -> sites.stream().limit(Math.max(1, sites.size() - 1))
                    .<Fault>map(site -> new Fault.CutOff(new Target.Region(site))).toList();
            case LINK_SILENCE -> List.of(new Fault.CutOff(Target.between(sites.get(0), sites.get(1))));
            case PAUSE -> List.of(new Fault.Pause(first));
            case DISK_STALL -> List.of(new Fault.Disk(first, new DiskTrouble.Stall()));
        };
    }
}
