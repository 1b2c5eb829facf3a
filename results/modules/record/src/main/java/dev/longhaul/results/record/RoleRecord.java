package dev.longhaul.results.record;

import java.util.List;

/**
 * Processes that can replace each other, so that a fault on one of them stands for all.
 *
 * @param members names or kinds of {@link ServiceInstance}s; a process has the first role that lists it
 * @param leads whether the leader is one of them
 * @param storesData whether the system's file says that they keep its data on disk
 * @param votes whether these supporting processes or services are known to need a majority, as the members of etcd do
 */
public record RoleRecord(List<String> members, boolean leads, boolean storesData, boolean votes) {
    public RoleRecord {
        members = List.copyOf(members);
    }

    public RoleRecord(List<String> members, boolean leads) {
        this(members, leads, false, false);
    }

    public RoleRecord voting(boolean needsMajority) {
        return new RoleRecord(members, leads, storesData, needsMajority);
    }

    /** Returns this role as one that stores the data, if one of these names or kinds of process has it. */
    public RoleRecord storingIfAnyOf(List<String> stores) {
        return new RoleRecord(members, leads, members.stream().anyMatch(stores::contains), votes);
    }

    /** Returns one role for each kind of process. Each service of a Compose project is a kind of its own. */
    public static List<RoleRecord> byKind(List<ServiceInstance> instances, boolean nodesLead) {
        return instances.stream()
                .map(one -> new RoleRecord(List.of(one.kind()), nodesLead && one.kind().equals(ServiceInstance.NODE))
                        .voting(one.isSupporting() && OlderSystems.votes(one.kind())))
                .distinct().toList();
    }

    public boolean lists(ServiceInstance instance) {
        return members.contains(instance.name()) || members.contains(instance.kind());
    }
}
