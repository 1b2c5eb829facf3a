package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.junit.service.ServiceSystem;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.RunSystems;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.SystemRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What stands in the nodes' place of a test, as its backend has it.
 *
 * @param records what the run directory says of it
 * @param notes what is to be said of its nodes in the place of what the backend says
 */
record TestSystem(List<SystemRecord> records, Map<String, String> notes, Start start) {
    /** Then nodes are processes. */
    private static final String NO_IMAGE = "";

    /** Starts its cluster. */
    interface Start {
        Cluster open(Streams random, RunSink sink);
    }

    /** @throws dev.longhaul.chaos.input.BadChoice if it cannot be had there */
    static TestSystem of(ClusterChoice choice, Backend backend) {
        if (choice.service().isPresent()) {
            return of(choice, choice.service().get(), backend);
        }
        if (!choice.cell().own() && choice.backend().equals(Backend.PROCESSES)) {
            return beside(choice, choice.config().others().get(0).descriptor(), backend);
        }
        RunSystems systems = new RunSystems(choice.config(), backend);
        return new TestSystem(choice.cell().own() ? List.of() : systems.records(), Map.of(),
                (random, sink) -> systems.open(choice.cell(), choice.world(), random, sink));
    }

    /** @throws BadChoice if a system cannot be had without containers */
    static void demandCommandAlone(SystemDescriptor system) {
        if (system.needsPackets()) {
            throw new BadChoice("systems", system.name(),
                    "this system needs packet links, which need containers. Remove cluster = \"processes\".");
        }
        if (system.processes().size() > 1 || !system.nodes().files().isEmpty() || !system.sysctls().isEmpty()) {
            String ofNodes = system.sysctls().isEmpty() ? "files" : "sysctls";
            throw new BadChoice("systems", system.name(), "the descriptor of this system defines "
                    + (system.processes().size() > 1 ? "auxiliary processes" : ofNodes)
                    + ", which need containers. Remove cluster = \"processes\".");
        }
    }

    /** By the command of its descriptor, which is installed on this machine. */
    private static TestSystem beside(ClusterChoice choice, SystemDescriptor system, Backend backend) {
        SystemRecord record = new SystemRecord(system.name(), system.title(), system.version(), system.licence(), "",
                backend.links(false), system.timing().orElseThrow().usual(), system.roles().alone(),
                system.timing().orElseThrow().timer()).withCategory(system.category())
                .withRouting(system.routing(), system.clients(0));
        return new TestSystem(List.of(record), Map.of(),
                start(choice, new DescribedSystem(system, List.of(NO_IMAGE)), backend));
    }

    private static Start start(ClusterChoice choice, SystemUnderTest system, Backend backend) {
        NodeOptions options = new NodeOptions(choice.timeouts(), choice.protection());
        return (random, sink) -> backend.cluster(choice.world(), system, options, random, sink);
    }

    private static TestSystem of(ClusterChoice choice, ServiceSystem service, Backend backend) {
        SystemRecord record = new SystemRecord(service.name(), "custom service", "", "", "",
                backend.links(false), choice.timeouts(), false, FollowerTimer.RESET, Map.of(), true);
        Map<String, String> notes = service.isOfProcesses()
                ? Map.of()
                : Map.of("how_nodes_start", "as one object per node in the test's JVM", "how_nodes_are_killed", "nodes"
                        + " cannot be killed");
        return new TestSystem(List.of(record), notes, start(choice, service, backend));
    }

    /** What the run directory says of the backend. */
    Map<String, String> facts(Backend backend) {
        Map<String, String> facts = new TreeMap<>(backend.facts());
        facts.putAll(notes);
        return facts;
    }
}
