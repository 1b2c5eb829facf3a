package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Periods;
import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RunEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The time after Longhaul has started a real cluster or healed a fault, in which nodes reconnect and catch up. */
final class Aftermath {
    private static final long LENGTH = 2_000_000_000L;

    private final Periods periods;

    Aftermath(ClusterRun run) {
        periods = new Periods(run.simulated() ? Stream.empty() : periods(run));
    }

    private static Stream<Span> periods(ClusterRun run) {
        Stream<Long> heals = run.faults.stream().map(FaultRecord::healed).filter(healed -> healed > 0);
        return Stream.concat(heals, starts(run)).map(time -> new Span(time, time + LENGTH));
    }

    /** A later start is a heal, or else the system's own doing. */
    private static Stream<Long> starts(ClusterRun run) {
        if (run.existing) {
            return Stream.empty();
        }
        Map<Integer, Long> firstUp = new HashMap<>();
        run.events.stream().filter(RunEvent.Up.class::isInstance).forEach(up -> firstUp.putIfAbsent(up.node(), up.t()));
        return firstUp.values().stream();
    }

    boolean contains(Election election) {
        return periods.touches(election.from(), election.from());
    }
}
