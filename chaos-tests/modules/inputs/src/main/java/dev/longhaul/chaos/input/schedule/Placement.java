package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.cluster.aim.SupportAim;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.text.Nearest;
import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes and supporting processes that a fault can target.
 *
 * @param worlds the topologies, each with the nodes that a system places in it
 * @param services for each system, its Compose services by node id; none if the system is not a Compose project
 * @param instances all processes of each system in each topology; may be empty if none is a supporting process
 */
public record Placement(List<World> worlds, List<List<String>> services, List<List<ServiceInstance>> instances) {
    public Placement(List<World> worlds, List<List<String>> services) {
        this(worlds, services, List.of());
    }

    /** The services of all systems. A supporting process has its own name, and those of its instances. */
    List<String> serviceNames() {
        return Stream.concat(services.stream().flatMap(List::stream),
                supporting().flatMap(one -> Stream.of(one.kind(), one.name()))).distinct().toList();
    }

    private Stream<ServiceInstance> supporting() {
        return instances.stream().flatMap(List::stream).filter(ServiceInstance::isSupporting);
    }

    /** Whether a target has only supporting processes, in any of the systems. */
    boolean isSupporting(Target target) {
        return instances.stream().anyMatch(system -> SupportAim.isSupporting(target, system));
    }

    /** Returns a topology with a further node in each site that has only supporting processes in every system. */
    World withSupportingSites(World world) {
        return world.with(supporting().map(ServiceInstance::region).distinct()
                .filter(site -> !world.nodes().contains(site) && instances.stream()
                        .allMatch(system -> SupportAim.isSupporting(new Target.Region(site), system)))
                .toList());
    }

    /**
     * The node that runs a service, or the supporting process of that name.
     *
     * @throws IllegalArgumentException unless the name means the same in all systems
     */
    public Target service(String name) {
        List<String> names = serviceNames();
        if (names.isEmpty()) {
            throw new IllegalArgumentException("only a Compose project, or a system with supporting processes, has"
                    + " services. Target a node or a region.");
        }
        if (!names.contains(name)) {
            throw new IllegalArgumentException("no service '" + name + "' has a region" + Nearest.hint(name, names)
                    + " (valid services: " + String.join(", ", names) + ")");
        }
        Target supporting = Target.service(name);
        if (isSupporting(supporting)) {
            if (!instances.stream().allMatch(system -> SupportAim.isSupporting(supporting, system))) {
                throw new IllegalArgumentException("not every system and topology of this run has the supporting"
                        + " process '" + name + "'. Test each in a run of its own.");
            }
            return supporting;
        }
        List<Integer> nodes = services.stream().map(system -> system.indexOf(name)).distinct().toList();
        if (nodes.size() > 1) {
            throw new IllegalArgumentException("the service '" + name + "' is not the same node in all systems of"
                    + " this run. List the services in the same order, or test each system in a run of its own.");
        }
        return new Target.Node(nodes.get(0));
    }
}
