package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The lines of one cluster that can explain an outage: who led, who was down, the faults and the steps. */
final class ClusterRecord {
    private static final long OPEN = Long.MAX_VALUE;

    /**
     * One node's time as the leader.
     *
     * @param ready when it had committed an entry and become active, as far as it reports either
     * @param resigned whether it gave up the role while it was running
     */
    record Tenure(int node, Span span, long ready, boolean resigned) {}

    private record Absence(int node, Span span) {}

    final List<FaultRecord> faults;
    final List<ManualStep> steps;
    /** In the order in which they began. */
    final List<Tenure> tenures = new ArrayList<>();
    final List<RunEvent.RoleChanged> candidacies = new ArrayList<>();
    private final List<Absence> absences = new ArrayList<>();

    ClusterRecord(Run run, String cluster) {
        faults = run.faults().stream().filter(fault -> fault.cluster().equals(cluster) && fault.inEffect() > 0)
                .toList();
        steps = run.steps().stream().filter(step -> step.cluster().equals(cluster)).toList();
        Map<Integer, List<RunEvent>> byNode = run.events().stream()
                .filter(event -> event.cluster().equals(cluster) && event.node() != RunEvent.NO_NODE)
                .sorted(Comparator.comparingLong(RunEvent::t))
                .collect(Collectors.groupingBy(RunEvent::node, TreeMap::new, Collectors.toList()));
        byNode.forEach(this::readTenures);
        byNode.forEach(this::readAbsences);
        tenures.sort(Comparator.comparingLong(tenure -> tenure.span().from()));
        candidacies.sort(Comparator.comparingLong(RunEvent::t));
    }

    private void readTenures(int node, List<RunEvent> events) {
        long since = OPEN;
        long ready = 0;
        boolean active = false;
        for (RunEvent event : events) {
            Role role = event instanceof RunEvent.RoleChanged change ? change.role() : null;
            boolean resigns = role != null && role != Role.Leader;
            boolean activates = event instanceof RunEvent.ActiveChanged change && change.active();
            if (role == Role.Leader && since == OPEN) {
                since = event.t();
                ready = since;
                active = false;
            } else if (since != OPEN && (resigns || event instanceof RunEvent.Down)) {
                tenures.add(new Tenure(node, new Span(since, event.t()), ready, resigns));
                since = OPEN;
            } else if (!active && (activates || event instanceof RunEvent.FirstCommit)) {
                ready = event.t();
                active = activates;
            }
            if (role == Role.PreCandidate || role == Role.Candidate) {
                candidacies.add((RunEvent.RoleChanged) event);
            }
        }
        if (since != OPEN) {
            tenures.add(new Tenure(node, new Span(since, OPEN), ready, false));
        }
    }

    private void readAbsences(int node, List<RunEvent> events) {
        long since = OPEN;
        for (RunEvent event : events) {
            if (event instanceof RunEvent.Down) {
                since = Math.min(since, event.t());
            } else if (event instanceof RunEvent.Up && since != OPEN) {
                absences.add(new Absence(node, new Span(since, event.t())));
                since = OPEN;
            }
        }
        if (since != OPEN) {
            absences.add(new Absence(node, new Span(since, OPEN)));
        }
    }

    List<FaultRecord> faultsAt(long time) {
        return faults.stream().filter(fault -> fault.t() <= time && time < healOf(fault)).toList();
    }

    static long healOf(FaultRecord fault) {
        return fault.healBegun() > 0 ? fault.healBegun() : OPEN;
    }

    boolean healsAt(long time) {
        return faults.stream().anyMatch(fault -> fault.healBegun() == time);
    }

    Set<Integer> downAt(long time) {
        return absences.stream().filter(absence -> absence.span().contains(time)).map(Absence::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the latest tenure that began before an instant. */
    Optional<Tenure> tenureBefore(long time) {
        return tenures.reversed().stream().filter(tenure -> tenure.span().from() < time).findFirst();
    }

    /** Returns the instants within a period at which anything here changed, with both ends of the period. */
    SortedSet<Long> changes(Span period) {
        NavigableSet<Long> times = new TreeSet<>(List.of(period.from(), period.to()));
        faults.forEach(fault -> Collections.addAll(times, fault.t(), healOf(fault)));
        steps.forEach(step -> Collections.addAll(times, step.t(), step.end()));
        tenures.forEach(tenure -> Collections.addAll(times, tenure.span().from(), tenure.ready(), tenure.span().to()));
        absences.forEach(absence -> Collections.addAll(times, absence.span().from(), absence.span().to()));
        return times.subSet(period.from(), true, period.to(), true);
    }
}
