package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.ServiceInstance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Checks the supporting processes that need a quorum, such as Patroni's etcd, before a run starts. */
final class Quorums {

    /** The instances of one process in one topology. */
    private record Members(SystemChoice system, World topology, ProcessKind kind, List<String> sites) {
        String text() {
            return kind.name() + " of " + system.name() + " has " + Words.count(sites.size(), "member", "members")
                    + " in "
                    + topology.name();
        }

        String fix() {
            String descriptor = "list the sites under 'processes." + kind.name() + ".regions' in a descriptor.";
            return kind.followsNodes() && sites.size() % 2 == 0
                    ? " To add a member, give the RTTs of exactly one site without a node under 'roundTrips' in the"
                            + " topology, or " + descriptor
                    : " To spread the members over three sites, " + descriptor;
        }

        /** A cluster in one site is not expected to survive its loss. */
        List<String> criticalSites() {
            return sites.stream().distinct().filter(site -> 2 * Collections.frequency(sites, site) >= sites.size()
                    && topology.nodes().stream().anyMatch(other -> !other.equals(site))).toList();
        }
    }

    private Quorums() {
    }

    private static Stream<Members> of(List<SystemChoice> systems, List<World> topologies) {
        return systems.stream().flatMap(system -> system.running().stream()
                .flatMap(product -> product.descriptor().processes().stream()).filter(ProcessKind::quorum)
                .flatMap(kind -> topologies.stream().map(system::place)
                        .map(topology -> new Members(system, topology, kind,
                                system.instances(topology).stream().filter(one -> one.isSelectedBy(kind.name()))
                                        .map(ServiceInstance::region).toList()))));
    }

    /** Returns a sentence for each member that Longhaul adds, and for each quorum that one site's loss would cost. */
    static List<String> warnings(List<SystemChoice> systems, List<World> topologies) {
        return of(systems, topologies).flatMap(members -> {
            List<String> texts = new ArrayList<>();
            if (members.kind.followsNodes() && members.sites.size() > members.topology.nodes().size()
                    && members.system.option().isEmpty()) {
                texts.add(members.text() + ": one beside each node, and a tie-breaker in "
                        + members.sites.get(members.sites.size() - 1) + ".");
            }
            if (!members.criticalSites().isEmpty()) {
                texts.add(members.text() + ", and loses its quorum with " + String.join(" or ", members.criticalSites())
                        + ". No failover is possible then." + members.fix());
            } else if (members.sites.size() == 2) {
                texts.add(members.text() + ", and loses its quorum with either of them." + members.fix());
            }
            return texts.stream();
        }).toList();
    }

    /**
     * Returns a sentence for each topology in which the DCS has another size than in the user's file.
     *
     * @throws BadChoice if two members would stand in for more, because no failover could then succeed
     */
    static List<String> differences(SystemChoice system, List<World> topologies, int inFile) {
        return of(List.of(system), topologies).filter(members -> members.sites.size() != inFile).map(members -> {
            String text = "Your file lists " + Words.count(inFile, "DCS host", "DCS hosts") + ", but " + members.text()
                    + ".";
            if (members.sites.size() == 2 && inFile > 2 && members.kind.followsNodes()) {
                throw new BadChoice(Settings.REGIONS.name(), members.topology.name(), text + " Two members lose their"
                        + " quorum with either of them." + members.fix());
            }
            return text;
        }).toList();
    }
}
