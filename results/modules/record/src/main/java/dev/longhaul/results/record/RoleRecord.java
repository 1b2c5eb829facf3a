package dev.longhaul.results.record;

import java.util.List;

/**
 * Processes that can replace each other, so that a fault on one of them stands for all.
 *
 * @param members names or kinds of {@link ServiceInstance}s; a process has the first role that lists it
 * @param leads whether the leader is one of them
 */
public record RoleRecord(List<String> members, boolean leads) {
    public RoleRecord {
        members = List.copyOf(members);
    }

    /** Returns one role for each kind of process. Each service of a Compose project is a kind of its own. */
    public static List<RoleRecord> byKind(List<ServiceInstance> instances, boolean nodesLead) {
        return instances.stream().map(ServiceInstance::kind).distinct()
                .map(kind -> new RoleRecord(List.of(kind), nodesLead && kind.equals(ServiceInstance.NODE))).toList();
    }

    public boolean lists(ServiceInstance instance) {
        return members.contains(instance.name()) || members.contains(instance.kind());
    }
}
