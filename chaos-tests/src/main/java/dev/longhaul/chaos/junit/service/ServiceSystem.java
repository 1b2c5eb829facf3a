package dev.longhaul.chaos.junit.service;

import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.ForeignSystem;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FaultNature.Hits;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Clusters of a service: nobody tells who leads them, and no clients but the test's own speak to them. */
public record ServiceSystem(NodeService service) implements ForeignSystem {
    static final String PORT = "service";

    /** That of its class. */
    @Override
    public String name() {
        String name = service.getClass().getSimpleName();
        return name.isEmpty() ? "service" : name;
    }

    /** Whether each node is one; else it is an object in this JVM. */
    public boolean isOfProcesses() {
        return service instanceof NodeProgram;
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(PORT, true, true));
    }

    /** None can: nobody is known to lead. */
    @Override
    public int enough(World world) {
        return 0;
    }

    /** Clocks and disks are bent inside Longhaul's own node alone. */
    @Override
    public Set<FaultKind> supports() {
        Set<Hits> reached = isOfProcesses()
                ? EnumSet.of(Hits.LINKS, Hits.PROCESS, Hits.REGION)
                : EnumSet.of(Hits.LINKS);
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeIf(FaultKind::needsPods);
        kinds.removeIf(kind -> !reached.contains(kind.nature().hits()));
        return Collections.unmodifiableSet(kinds);
    }

    @Override
    public Deployment deploy(Ground ground, NodeOptions options, Streams random) {
        return new ServiceDeployment(service, ground);
    }
}
