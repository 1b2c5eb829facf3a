package dev.longhaul.results.record;

import dev.longhaul.results.record.RunHeader.ClientLinkRecord;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One configuration's trials at another distance. They are a run of their own, so that no figure or verdict of the
 * user's topology can include them.
 *
 * @param rtt the longest RTT between two sites, in nanoseconds
 * @param ownRtt the same of the configuration's own topology
 * @param lines each period at this distance appears as a cluster of its own
 */
public record DistanceRun(Cell cell, long rtt, long ownRtt, Run lines) {

    /** The time from one change of a cluster's distance to the next. */
    private record Period(Measurement.Distance start, long end, String prefix) {
        boolean has(RunLine line) {
            return line.cluster().equals(start.cluster()) && line.t() >= start.t() && line.t() < end;
        }

        @SuppressWarnings("unchecked")
        <T extends RunLine> T renamed(T line) {
            return (T) RunLines.renamed(line, prefix, any -> start.cell());
        }
    }

    /** Returns these trials as a run in the stretched topology, with the settings and objectives of a header. */
    public Run under(RunHeader whole) {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        lines.trials().forEach(trial -> counts.merge(trial.kind(), 1, Integer::sum));
        List<WorldRecord> stretched = whole.worlds().stream().filter(world -> world.name().equals(cell.world()))
                .map(world -> stretched(world, (double) rtt / ownRtt)).toList();
        return lines.withHeader(
                whole.withWorlds(stretched).withCells(List.of(new RunHeader.PlannedCell(cell, counts, List.of()))));
    }

    /** Multiplies the delays between different sites. Elections that the user counted belong to the own distance. */
    public static WorldRecord stretched(WorldRecord world, double factor) {
        List<LinkRecord> links = new ArrayList<>();
        for (LinkRecord link : world.links()) {
            double scale = world.nodes().get(link.from()).equals(world.nodes().get(link.to())) ? 1 : factor;
            links.add(new LinkRecord(link.from(), link.to(), Math.round(scale * link.delay()),
                    Math.round(scale * link.jitter()), link.episodesPerHour(), link.episodeLength(),
                    link.episodeFactor(), link.loss(), link.episodeAdded()));
        }
        List<ClientLinkRecord> clientLinks = new ArrayList<>();
        for (ClientLinkRecord link : world.clientLinks()) {
            double scale = link.client().equals(world.nodes().get(link.node())) ? 1 : factor;
            clientLinks.add(new ClientLinkRecord(link.client(), link.node(), Math.round(scale * link.there()),
                    Math.round(scale * link.back()), link.lossThere(), link.lossBack()));
        }
        List<RunHeader.SupportLinkRecord> supportLinks = world.supportLinks().stream()
                .map(link -> new RunHeader.SupportLinkRecord(link.from(), link.to(), Math.round(factor * link.delay()),
                        link.loss()))
                .toList();
        return new WorldRecord(world.name(), world.title(), world.nodes(), world.clients(), links, clientLinks,
                world.sources(), world.nonVoters(), world.witnesses(), world.packets(), world.disturbances(),
                world.failures(), List.of(), supportLinks);
    }

    /** Moves all that a cluster recorded after it left its own topology to {@link Run#distances()}. */
    static Run separate(Run all) {
        List<Period> periods = periods(all);
        if (periods.isEmpty()) {
            return all;
        }
        Map<List<Object>, List<Period>> byDistance = new LinkedHashMap<>();
        for (Period period : periods) {
            // A trial that never ended is no point of a chart.
            if (all.trials().stream().anyMatch(period::has)) {
                byDistance.computeIfAbsent(List.of(period.start.cell(), period.start.rtt()), any -> new ArrayList<>())
                        .add(period);
            }
        }
        return all.only(line -> periods.stream().noneMatch(period -> period.has(line)))
                .withDistances(byDistance.values().stream().map(same -> of(all, same)).toList());
    }

    private static List<Period> periods(Run all) {
        List<Measurement.Distance> changes = all.measurements().stream().filter(Measurement.Distance.class::isInstance)
                .map(Measurement.Distance.class::cast).toList();
        List<Period> periods = new ArrayList<>();
        for (Measurement.Distance change : changes) {
            long end = changes.stream().filter(next -> next.cluster().equals(change.cluster()) && next.t() > change.t())
                    .mapToLong(RunLine::t).min().orElse(Long.MAX_VALUE);
            periods.add(new Period(change, end, periods.size() + "/"));
        }
        return periods;
    }

    private static DistanceRun of(Run all, List<Period> periods) {
        Measurement.Distance first = periods.getFirst().start;
        List<RunEvent> events = new ArrayList<>();
        List<LateStretch> late = new ArrayList<>();
        for (Period period : periods) {
            stateBefore(period.start, all.events()).forEach(event -> events.add(period.renamed(event)));
            all.late().stream().filter(one -> one.cluster().equals(period.start.cluster())).forEach(one -> late
                    .add(new LateStretch(period.prefix + one.cluster(), one.client(), one.from(), one.to())));
        }
        events.addAll(within(periods, all.events()));
        List<Measurement> loads = all.measurements().stream()
                .filter(one -> one instanceof Measurement.SustainedLoad load && load.cell().equals(first.cell()))
                .toList();
        Run lines = Run.of(all.directory(), all.header()).withTrials(within(periods, all.trials())).withEvents(events)
                .withFaults(within(periods, all.faults())).withLinks(within(periods, all.links()))
                .withOperations(within(periods, all.operations())).withSteps(within(periods, all.steps()))
                .withProbes(within(periods, all.probes())).withLate(late).withMeasurements(loads);
        return new DistanceRun(first.cell(), first.rtt(), first.ownRtt(), lines);
    }

    private static <T extends RunLine> List<T> within(List<Period> periods, List<T> lines) {
        return periods.stream().flatMap(period -> lines.stream().filter(period::has).map(period::renamed)).toList();
    }

    /** Returns each node's last event of each kind, which together say who is up and who leads. */
    private static Collection<RunEvent> stateBefore(Measurement.Distance change, List<RunEvent> events) {
        Map<List<Object>, RunEvent> last = new LinkedHashMap<>();
        for (RunEvent event : events) {
            boolean incident = event instanceof RunEvent.Stall || event instanceof RunEvent.Note
                    || event instanceof RunEvent.Exited || event instanceof RunEvent.InvariantBroken;
            if (!incident && event.cluster().equals(change.cluster()) && event.t() < change.t()) {
                last.merge(List.of(event.getClass(), event.node()), event, (a, b) -> b.t() >= a.t() ? b : a);
            }
        }
        return last.values();
    }
}
