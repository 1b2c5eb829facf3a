package dev.longhaul.results.figure.run;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a trial hit, in terms that stay the same when a candidate's settings, sites or version change.
 *
 * @param kind one of {@link Targets#KINDS}
 * @param names the two sites of a link in alphabetical order, a site, or a process; none for the leader
 */
public record TestedFault(TrialKind kind, Target target, List<String> names) {
    /** What the names stand for. */
    public enum Target {
        LINK,
        SITE,
        LEADER,
        PROCESS
    }

    public TestedFault {
        names = List.copyOf(names);
    }

    public static TestedFault ofLink(List<String> sites) {
        return new TestedFault(TrialKind.CUT_OFF, Target.LINK, sites.stream().sorted().toList());
    }

    /**
     * Names the fault of a trial; empty unless that was a failover or a role fault.
     *
     * @param hitLeader whether a service that was chosen by its name was the leader
     */
    public static Optional<TestedFault> of(TrialKind trial, FaultRecord fault, FaultStandard cluster,
            boolean hitLeader) {
        if (trial != TrialKind.ROLE_FAULT && !Targets.KINDS.contains(trial)) {
            return Optional.empty();
        }
        if (!LinkCut.sites(fault).isEmpty()) {
            return Optional.of(ofLink(LinkCut.sites(fault)));
        }
        TrialKind kind = trial == TrialKind.ROLE_FAULT
                ? TrialKind.valueOf(fault.kind().toUpperCase(Locale.ROOT))
                : trial;
        Optional<String> site = cluster.regions().stream().filter(name -> fault.target().equals("region " + name))
                .findFirst();
        Optional<ServiceInstance> process = cluster.instances().stream().filter(one -> one.isHitBy(fault)).findFirst();
        if (site.isPresent() || kind == TrialKind.REGION_LOSS) {
            return site.or(() -> process.map(ServiceInstance::region))
                    .map(name -> new TestedFault(kind, Target.SITE, List.of(name)));
        }
        if (hitLeader || fault.target().equals("leader")) {
            return Optional.of(new TestedFault(kind, Target.LEADER, List.of()));
        }
        return process.map(one -> new TestedFault(kind, Target.PROCESS, List.of(one.name())));
    }

    /** Returns whether a fault of a later run tests this one again. */
    public boolean isRepeatedBy(TestedFault later, FaultStandard laterCluster) {
        if (target != Target.PROCESS || later.target != Target.PROCESS) {
            return equals(later);
        }
        return kind == later.kind
                && processes(laterCluster).stream().anyMatch(one -> later.names.contains(one.name()));
    }

    /** Returns the processes of a cluster that can stand for this fault's target. */
    public List<ServiceInstance> processes(FaultStandard cluster) {
        if (target != Target.PROCESS) {
            return List.of();
        }
        String name = names.getFirst();
        for (FaultStandard.Role role : cluster.roles()) {
            List<ServiceInstance> named = role.members().stream().filter(one -> one.name().equals(name)).toList();
            if (!named.isEmpty()) {
                // The leader moves, so any follower stands for another.
                return role.leads() ? role.members() : named;
            }
        }
        // A process has the name of its kind until it gets a second instance.
        return cluster.instances().stream().filter(one -> one.kind().equals(name)).toList();
    }
}
