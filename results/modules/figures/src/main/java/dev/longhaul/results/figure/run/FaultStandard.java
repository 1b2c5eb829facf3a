package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.run.RequiredFault.Scope;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one rule for the faults that a product must survive for a provisional pass: the loss and the partition of each
 * region, and the kill and the partition of the leader and of one process of each role. The faults of the regions hit
 * every process, and so find a hidden dependency on any one of them. Plans and verdicts both follow from this class.
 *
 * @param instances all processes of the cluster
 * @param clients the regions that have clients
 */
public record FaultStandard(List<ServiceInstance> instances, List<String> clients, List<Role> roles) {
    /** A {@link RoleRecord} in one topology. */
    public record Role(List<ServiceInstance> members, boolean leads) {}

    /** Applies the rule to a cluster. Non-voters and witnesses have settings of their own, and so roles too. */
    public static FaultStandard of(List<ServiceInstance> instances, List<String> clients, List<RoleRecord> declared,
            List<Integer> nonVoters, List<Integer> witnesses) {
        Map<List<Object>, List<ServiceInstance>> groups = instances.stream().collect(Collectors.groupingBy(
                one -> List.of(declared.stream().filter(role -> role.lists(one)).findFirst()
                        .orElseGet(() -> new RoleRecord(List.of(one.kind()), false)),
                        nonVoters.contains(one.node().orElse(-1)), witnesses.contains(one.node().orElse(-1))),
                LinkedHashMap::new, Collectors.toList()));
        return new FaultStandard(instances, clients, groups.entrySet().stream().map(group -> new Role(group.getValue(),
                ((RoleRecord) group.getKey().get(0)).leads() && !group.getKey().contains(true))).toList());
    }

    /** Applies the rule to a stored configuration. An older run has no roles, so each kind of process is one. */
    static FaultStandard of(RunHeader run, RunHeader.WorldRecord topology, Cell cell) {
        List<ServiceInstance> instances = ServiceInstance.of(run, topology, cell);
        List<RoleRecord> declared = run.system(cell).map(SystemRecord::roles).orElse(List.of());
        List<RoleRecord> roles = declared.isEmpty() ? RoleRecord.byKind(instances, !run.leaderless(cell)) : declared;
        return of(instances, topology.clients(), roles, topology.nonVoters(), topology.witnesses());
    }

    /** Returns the rule for the same cluster if no process stood for another. */
    public FaultStandard withoutRoles() {
        return new FaultStandard(instances, clients,
                instances.stream().map(one -> new Role(List.of(one), false)).toList());
    }

    /** Returns the required faults on processes and regions, in the order of their {@link Scope}. */
    public List<RequiredFault> faults() {
        Stream<RequiredFault> ofRoles = Stream.of(TrialKind.KILL, TrialKind.CUT_OFF)
                .flatMap(kind -> roles.stream().flatMap(role -> faults(kind, role)));
        Stream<RequiredFault> ofRegions = regions().stream().filter(this::isObservable)
                .flatMap(region -> Stream.of(TrialKind.CUT_OFF, TrialKind.REGION_LOSS)
                        .filter(kind -> kind != TrialKind.CUT_OFF || !isOneRole(region))
                        .map(kind -> new RequiredFault(kind, Scope.REGION, in(region))));
        return Stream.concat(ofRoles, ofRegions).distinct().sorted(Comparator.comparing(RequiredFault::scope)).toList();
    }

    /** Returns the rule for the links between the sites. */
    public LinkStandard links() {
        return new LinkStandard(this);
    }

    /** Returns the required losses of regions, which an enforced RTO needs in every run. */
    public List<RequiredFault> siteLosses() {
        return faults().stream().filter(fault -> fault.kind() == TrialKind.REGION_LOSS).toList();
    }

    private Stream<RequiredFault> faults(TrialKind kind, Role role) {
        List<ServiceInstance> members = role.members();
        Map<Boolean, List<ServiceInstance>> single = members.stream()
                .collect(Collectors.partitioningBy(one -> members.size() == 1 || !isObservable(one.region())));
        List<RequiredFault> faults = new ArrayList<>();
        single.get(true).stream().filter(one -> kind == TrialKind.KILL || canBePartitioned(one))
                .forEach(one -> faults.add(new RequiredFault(kind, Scope.SINGLE, List.of(one))));
        if (role.leads() && members.size() > 1) {
            faults.add(new RequiredFault(kind, Scope.LEADER, List.of()));
        }
        if (!single.get(false).isEmpty()) {
            faults.add(new RequiredFault(kind, role.leads() ? Scope.FOLLOWER : Scope.ROLE, members));
        }
        return faults.stream();
    }

    public List<String> regions() {
        return instances.stream().map(ServiceInstance::region).distinct().toList();
    }

    public List<ServiceInstance> in(String region) {
        return instances.stream().filter(one -> one.region().equals(region)).toList();
    }

    /** A region's failure shows something only if it leaves both processes and clients. */
    private boolean isObservable(String region) {
        return regions().size() > 1 && hasOutsiders(region);
    }

    private boolean hasOutsiders(String region) {
        return clients.stream().anyMatch(client -> !client.equals(region));
    }

    /** The partition of a region's only node also isolates its clients. */
    private boolean canBePartitioned(ServiceInstance process) {
        return process.isSupporting() || hasOutsiders(process.region())
                || in(process.region()).stream().filter(one -> !one.isSupporting()).count() > 1;
    }

    /** Whether the partition of a region is already required as that of its only process. */
    private boolean isOneRole(String region) {
        return in(region).size() == 1 && roles.stream().anyMatch(role -> role.members().equals(in(region)));
    }
}
