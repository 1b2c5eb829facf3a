package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.trial.ClusterRun;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One valid trial that cut the link between two sites, and how the clients were served meanwhile.
 *
 * @param leader the leader's site when the cut began, if that is known
 * @param forwards whether the probes could use every node and allow forwarding, unlike those of a Compose project
 * @param triesEveryNode whether only the probes tried every node and allowed forwarding, as in older runs
 * @param detours the client sites that were served, but by other sites than before, or only in their probes
 */
public record LinkCut(FaultRow row, Optional<String> leader, boolean forwards, boolean triesEveryNode,
        List<String> sites, List<Detour> detours) {
    /** A request that was due this shortly before the heal may have been slow, and not stuck. */
    private static final long GRACE = 2_000_000_000L;
    /** A single failed request shows no outage. */
    private static final int FEWEST_UNSERVED = 2;

    /**
     * How one site's clients were served.
     *
     * @param via the site whose node served the probes in the end; empty if it also did before the cut
     * @param unserved how many requests the workload sent after the probes had resumed, if no write among them was
     *            served during the cut, or no read; otherwise 0. Only that kind is counted.
     */
    public record Detour(String client, Optional<String> via, int unserved) {
        /** Returns whether only the probes were served. */
        public boolean probesOnly() {
            return unserved > 0;
        }

        /** Returns whether the clients had to leave both their usual node and their own site. */
        public boolean leftSite() {
            return via.filter(site -> !site.equals(client)).isPresent();
        }
    }

    /** Returns the two sites of a fault that cut a link, or else nothing. */
    static List<String> sites(FaultRecord fault) {
        return fault.target().startsWith("between ")
                ? fault.between().stream().map(List::getFirst).toList()
                : List.of();
    }

    /** Finds the detours of a trial from the nodes that answered. */
    static List<Detour> detours(ClusterRun cluster, FaultRecord fault, FaultRow row) {
        return row.connected().stream().map(RegionWait::client).filter(client -> !row.stopped().contains(client))
                .flatMap(client -> detour(cluster, fault, client).stream()).toList();
    }

    private static Optional<Detour> detour(ClusterRun cluster, FaultRecord fault, String client) {
        long heal = fault.healBegun() > 0 ? fault.healBegun() : Long.MAX_VALUE;
        List<Probe> probes = cluster.probes.stream().filter(probe -> probe.trial().equals(fault.trial()))
                .filter(probe -> probe.client().equals(client) && probe.measuresService() && probe.end() < heal)
                .toList();
        List<Probe> served = probes.stream().filter(probe -> probe.result() == Probe.Result.OK && probe.node() >= 0)
                .toList();
        if (served.isEmpty() || served.getLast().t() < fault.inEffect()) {
            return Optional.empty();
        }

        List<String> siteOfNode = cluster.world.nodes();
        Set<String> usual = served.stream().filter(probe -> probe.end() < fault.t())
                .map(probe -> siteOfNode.get(probe.node())).collect(Collectors.toSet());
        // A node may serve reads by itself, so the writes show the way.
        Probe last = served.reversed().stream().filter(Probe::writes).findFirst().orElse(served.getLast());
        String site = siteOfNode.get(last.node());
        Optional<String> via = usual.isEmpty() || usual.contains(site) ? Optional.empty() : Optional.of(site);

        int unserved = unserved(cluster, client, resumed(probes, fault.inEffect()), heal);
        return via.isEmpty() && unserved == 0 ? Optional.empty() : Optional.of(new Detour(client, via, unserved));
    }

    /** Returns when the first write was due that succeeded after the first failure of one. */
    private static long resumed(List<Probe> probes, long cut) {
        List<Probe> writes = probes.stream().filter(probe -> probe.writes() && probe.t() >= cut).toList();
        Optional<Probe> afterFailure = writes.stream().dropWhile(probe -> probe.result() == Probe.Result.OK)
                .filter(probe -> probe.result() == Probe.Result.OK).findFirst();
        return afterFailure.map(Probe::t).orElse(cut);
    }

    private static int unserved(ClusterRun cluster, String client, long resumed, long heal) {
        Map<Boolean, List<Operation>> byKind = cluster.operations.stream()
                .filter(request -> request.client().equals(client) && request.process() != Probe.PROCESS)
                .filter(request -> request.t() >= resumed && request.t() < heal - GRACE)
                .collect(Collectors.partitioningBy(Operation::writes));
        int unserved = byKind.values().stream()
                .filter(requests -> requests.stream().allMatch(request -> request.failed() || request.end() >= heal))
                .mapToInt(List::size).sum();
        return unserved < FEWEST_UNSERVED ? 0 : unserved;
    }
}
