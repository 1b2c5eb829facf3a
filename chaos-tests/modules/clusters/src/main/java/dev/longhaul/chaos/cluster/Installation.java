package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.regions.Drift;
import dev.longhaul.regions.Episodes;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * A system that already runs. Longhaul starts nothing of it and puts no links between its nodes.
 *
 * @param system how it is spoken to
 * @param runbooks the faults that can be brought about there
 */
public record Installation(SystemUnderTest system, List<Place> nodes, Map<FaultKind, Runbook> runbooks) {
    /**
     * Where a node answers clients.
     *
     * @param name as people and commands know it
     */
    public record Place(String name, String region, InetSocketAddress address) {
        public String text() {
            return address.getHostString() + ":" + address.getPort();
        }
    }

    public Installation {
        nodes = List.copyOf(nodes);
        runbooks = Map.copyOf(runbooks);
    }

    /** Where its nodes stand, with a client in each region. Nothing is known of the distances, and nothing is to be made of these. */
    public World world() {
        List<String> regions = nodes.stream().map(Place::region).toList();
        List<String> clients = regions.stream().distinct().toList();
        Map<RegionPair, Long> unknown = new HashMap<>();
        clients.forEach(from -> clients.forEach(to -> unknown.put(new RegionPair(from, to), 0L)));
        return new World(system.name(), "", regions, clients, unknown, 0, Drift.NONE, Episodes.NONE, Map.of());
    }

    /** The first thing that somebody has to do by hand; empty if command lines do all. */
    public Optional<Runbook.Action> byHand() {
        return runbooks.values().stream().flatMap(runbook -> runbook.actions().values().stream())
                .flatMap(List::stream).filter(action -> action.command().isEmpty()).findFirst();
    }

    /** Its addresses, as far as clients need them. */
    public Ground ground() {
        return new Reached(nodes);
    }

    private record Reached(List<Place> nodes) implements Ground {
        @Override
        public int size() {
            return nodes.size();
        }

        @Override
        public String listen(int node, String port) {
            return nodes.get(node).text();
        }

        @Override
        public String dialled(int from, int to, String port) {
            return nodes.get(to).text();
        }

        @Override
        public Optional<String> ip(int node) {
            return Optional.ofNullable(nodes.get(node).address().getAddress()).map(InetAddress::getHostAddress);
        }

        @Override
        public InetSocketAddress reached(int node, String port) {
            return nodes.get(node).address();
        }

        @Override
        public Optional<ToIntFunction<String>> names() {
            return Optional.of(new PlaceNames(nodes));
        }

        @Override
        public String data(int node) {
            return "";
        }
    }
}
