package dev.longhaul.results.figure.cause;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The processes of one configuration, grouped into layers such as the servers, the databases and the DCS. */
final class Layers {
    /**
     * Processes that can replace each other.
     *
     * @param votes whether the service needs a majority of them
     * @param leads whether the recorded leader is one of them
     */
    record Layer(List<ServiceInstance> members, boolean votes, boolean leads) {}

    final RunHeader.WorldRecord topology;
    final Timeouts timeouts;
    final long longestRtt;
    final List<ServiceInstance> processes;
    final List<Layer> all;
    /** Whether Longhaul knows the system only by its services, and so neither its timeouts nor its dependencies. */
    final boolean opaque;
    /** Whether the faults name the supporting processes that they hit. Runs without roles do not. */
    final boolean faultsNameProcesses;
    /** The database below the nodes that was the primary when each trial began. */
    final Optional<ServiceInstance> primary;

    Layers(RunHeader run, RunHeader.WorldRecord topology, Cell cell) {
        this.topology = topology;
        timeouts = cell.timeouts();
        longestRtt = 2 * topology.links().stream().mapToLong(RunHeader.LinkRecord::delay).max().orElse(0);
        processes = ServiceInstance.of(run, topology, cell);
        opaque = run.has(cell, SystemTrait.HIDDEN_ELECTIONS);
        List<RoleRecord> declared = run.system(cell).map(SystemRecord::roles).orElse(List.of());
        List<RoleRecord> roles = declared.isEmpty() ? RoleRecord.byKind(processes, !run.leaderless(cell)) : declared;
        faultsNameProcesses = !declared.isEmpty();
        boolean alone = run.system(cell).map(SystemRecord::alone).orElse(false);
        all = opaque ? ofServices(roles) : ofKinds(roles, !alone, !run.leaderless(cell));
        primary = processes.stream().filter(process -> isPlacedPrimary(process, roles)).findFirst();
    }

    private List<Layer> ofServices(List<RoleRecord> roles) {
        // The members of one cluster have several roles if their settings differ.
        Map<Object, List<RoleRecord>> clusters = new LinkedHashMap<>();
        for (RoleRecord role : roles) {
            Object key = role.leads() || role.votes() ? role.leads() : role;
            clusters.computeIfAbsent(key, _ -> new ArrayList<>()).add(role);
        }
        List<Layer> layers = new ArrayList<>();
        for (List<RoleRecord> cluster : clusters.values()) {
            List<ServiceInstance> members = processes.stream()
                    .filter(process -> cluster.stream().anyMatch(role -> role.lists(process))).toList();
            layers.add(new Layer(members, cluster.getFirst().votes(), cluster.getFirst().leads()));
        }
        return layers;
    }

    private List<Layer> ofKinds(List<RoleRecord> roles, boolean nodesVote, boolean nodesLead) {
        Map<String, List<ServiceInstance>> kinds = processes.stream()
                .collect(Collectors.groupingBy(ServiceInstance::kind, LinkedHashMap::new, Collectors.toList()));
        List<Layer> layers = new ArrayList<>();
        for (List<ServiceInstance> members : kinds.values()) {
            ServiceInstance first = members.getFirst();
            if (first.isSupporting()) {
                layers.add(new Layer(members, roles.stream().anyMatch(role -> role.votes() && role.lists(first)),
                        false));
            } else {
                layers.add(new Layer(members, nodesVote, nodesLead));
            }
        }
        return layers;
    }

    /** Only a placed primary has a role apart from the other processes of its kind. */
    private static boolean isPlacedPrimary(ServiceInstance process, List<RoleRecord> roles) {
        boolean hasSiblings = process.isSupporting() && !process.name().equals(process.kind());
        return hasSiblings && roles.stream().anyMatch(role -> role.members().equals(List.of(process.name())));
    }

    ServiceInstance node(int id) {
        return processes.get(id);
    }

    List<ServiceInstance> nodes() {
        return processes.subList(0, topology.nodes().size());
    }

    Layer of(ServiceInstance process) {
        return all.stream().filter(layer -> layer.members().contains(process)).findFirst()
                .orElseGet(() -> new Layer(List.of(process), false, false));
    }

    /** Returns the members whose majority a layer needs. */
    List<ServiceInstance> voters(Layer layer) {
        return layer.members().stream().filter(one -> one.isSupporting() || topology.votes(one.node().getAsInt()))
                .toList();
    }

    /** Returns the nodes that can serve as the leader, or all nodes if none is known to lead. */
    List<ServiceInstance> candidates() {
        List<ServiceInstance> leading = all.stream().filter(Layer::leads).flatMap(layer -> layer.members().stream())
                .toList();
        return (leading.isEmpty() ? nodes() : leading).stream()
                .filter(node -> topology.mayLead(node.node().getAsInt())).toList();
    }

    /** Returns whether the nodes elect their leader among themselves, with timeouts that Longhaul knows. */
    boolean nodesVote() {
        return !opaque && of(node(0)).votes();
    }

    /** Returns a process as a {@link Phase} names it. */
    static String name(ServiceInstance process) {
        return process.kind().equals(ServiceInstance.NODE) ? "" : process.kind();
    }
}
