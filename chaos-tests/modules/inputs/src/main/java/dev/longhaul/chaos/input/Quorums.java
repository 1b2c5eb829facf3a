package dev.longhaul.chaos.input;

import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.input.layout.SiteLosses;
import dev.longhaul.chaos.input.layout.SitePlan;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.TuningFiles;
import dev.longhaul.chaos.product.tuning.OtherSettings;
import dev.longhaul.regions.ProcessSites;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the layout of a system before a run starts, above all that of a DCS such as Patroni's etcd. */
public final class Quorums {
    private static final String PATRONI = "patroni";

    /** The instances of one process in one topology. */
    private record Members(SystemChoice system, World topology, ProcessKind kind, List<String> sites) {
        String text() {
            return kind.name() + " of " + system.name() + " has " + Words.count(sites.size(), "member", "members")
                    + " in "
                    + topology.name();
        }

        String fix() {
            String notation = "add 'sites: {" + kind.name() + ": [A, B, C]}' to the candidate or to the topology.";
            return followsNodes() && sites.size() % 2 == 0
                    ? " To add a member, give the RTTs of exactly one site without a node under 'roundTrips' in the"
                            + " topology, or " + notation
                    : " To spread the members over three sites, " + notation;
        }

        boolean followsNodes() {
            return kind.followsNodes() && !topology.processes().has(kind.name());
        }

        /** A cluster in one site is not expected to survive its loss. */
        List<String> criticalSites() {
            List<String> critical = new ArrayList<>(Layout.ofVoters(sites).criticalSites());
            critical.removeIf(site -> topology.nodes().stream().allMatch(site::equals));
            return critical;
        }
    }

    private Quorums() {
    }

    /** Returns what a site loss does to a product. Empty for a Compose project or a chart, which declare no quorum. */
    public static Optional<SiteLosses> siteLosses(SystemChoice system, World placed, Timeouts timeouts) {
        if (system.isBuiltIn() || system.packaging().placesNodes()) {
            return Optional.empty();
        }
        DescribedSystem product = system.running().orElseThrow();
        int standbys = NodeTiming.others(product.descriptor(), TuningFiles.named(PATRONI), Optional.of(timeouts))
                .map(Quorums::synchronousStandbys).orElse(0);
        return Optional.of(SiteLosses.of(product, placed, new SiteLosses.Replication(PATRONI, standbys)));
    }

    private static int synchronousStandbys(OtherSettings patroni) {
        if (patroni.given("synchronous_mode").orElse("false").equals("false")) {
            return 0;
        }
        String count = patroni.given("synchronous_node_count").orElse("");
        return count.matches("\\d{1,3}") ? Integer.parseInt(count) : 1;
    }

    /** Gives the DCS of a run of the user's file the sites that its hosts imply, as a study does for a candidate. */
    static World withHosts(World topology, List<SystemChoice> systems, int hosts) {
        List<ProcessKind> dcs = systems.stream().flatMap(system -> system.running().stream())
                .flatMap(product -> product.descriptor().processes().stream()).filter(ProcessKind::quorum).toList();
        List<String> homes = SitePlan.onePerSite(topology, hosts);
        if (homes.isEmpty() || dcs.isEmpty() || !dcs.stream().allMatch(ProcessKind::followsNodes)) {
            return topology;
        }
        ProcessSites implied = ProcessSites.NONE.with(dcs.getFirst().name(), ProcessSites.Member.voters(homes));
        return topology.withProcesses(topology.name(), topology.processes().over(implied));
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
            if (members.followsNodes() && members.sites.size() > members.topology.nodes().size()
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
            if (members.sites.size() == 2 && inFile > 2 && members.followsNodes()) {
                throw new BadChoice(Settings.REGIONS.name(), members.topology.name(), text + " Two members lose their"
                        + " quorum with either of them." + members.fix());
            }
            return text;
        }).toList();
    }
}
