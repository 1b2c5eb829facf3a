package dev.longhaul.chaos.schedule;

import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.World;
import dev.longhaul.text.Nearest;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The nodes that a fault can target.
 *
 * @param worlds the topologies, each with the nodes that a system places in it
 * @param services for each system, its Compose services by node id; none if the system is not a Compose project
 */
@API(status = API.Status.INTERNAL)
public record Placement(List<World> worlds, List<List<String>> services) {
    /** The services of all systems. */
    List<String> serviceNames() {
        return services.stream().flatMap(List::stream).distinct().toList();
    }

    /**
     * The node that runs a service.
     *
     * @throws IllegalArgumentException unless all systems run the service as the same node
     */
    public Target.Node service(String name) {
        List<String> names = serviceNames();
        if (names.isEmpty()) {
            throw new IllegalArgumentException("only a Compose project has services. Target a node or a region.");
        }
        if (!names.contains(name)) {
            throw new IllegalArgumentException("no service '" + name + "' has a region" + Nearest.hint(name, names)
                    + " (valid services: " + String.join(", ", names) + ")");
        }
        List<Integer> nodes = services.stream().map(system -> system.indexOf(name)).distinct().toList();
        if (nodes.size() > 1) {
            throw new IllegalArgumentException("the service '" + name + "' is not the same node in all systems of"
                    + " this run. List the services in the same order, or test each system in a run of its own.");
        }
        return new Target.Node(nodes.get(0));
    }
}
