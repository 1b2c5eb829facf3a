package dev.longhaul.results.record;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;

/**
 * One process of a cluster that a fault can hit: a node, a service of a Compose project, or an instance of a
 * descriptor's supporting process.
 *
 * @param name unique in the cluster, such as {@code node 0}, {@code db} or {@code etcd-2}
 * @param kind what its instances have in common: the name of a supporting process, that of a Compose service, or
 *            {@link #NODE}
 * @param node its node id; empty for a supporting process
 */
public record ServiceInstance(String name, String kind, String region, OptionalInt node) {
    /** The kind of the nodes that have no service name. */
    public static final String NODE = "node";

    /**
     * Lists the processes of a cluster by process number: the nodes, and then the supporting processes.
     *
     * @param nodes the region of each node
     * @param services the service name of each node; empty unless the system is a Compose project
     */
    public static List<ServiceInstance> of(List<String> nodes, List<String> services,
            List<CompanionRecord> supporting) {
        List<ServiceInstance> all = new ArrayList<>();
        for (int node = 0; node < nodes.size(); node++) {
            all.add(new ServiceInstance(services.isEmpty() ? NODE + " " + node : services.get(node),
                    services.isEmpty() ? NODE : services.get(node), nodes.get(node), OptionalInt.of(node)));
        }
        List<String> kinds = supporting.stream().map(CompanionRecord::name).toList();
        for (int index = 0; index < kinds.size(); index++) {
            String kind = kinds.get(index);
            String name = Collections.frequency(kinds, kind) == 1
                    ? kind
                    : kind + "-" + Collections.frequency(kinds.subList(0, index + 1), kind);
            all.add(new ServiceInstance(name, kind, supporting.get(index).region(), OptionalInt.empty()));
        }
        return List.copyOf(all);
    }

    /** Lists the processes of a stored configuration. */
    public static List<ServiceInstance> of(RunHeader run, RunHeader.WorldRecord topology, Cell cell) {
        return of(topology.nodes(), run.services(cell),
                run.system(cell).map(system -> CompanionRecord.of(system, topology)).orElse(List.of()));
    }

    public boolean isSupporting() {
        return node.isEmpty();
    }

    /** Whether the target {@code service NAME} selects this supporting process. */
    public boolean isSelectedBy(String service) {
        return isSupporting() && (service.equals(name) || service.equals(kind));
    }

    public boolean isHitBy(FaultRecord fault) {
        return isSupporting() ? fault.services().contains(name) : fault.nodes().contains(node.getAsInt());
    }
}
