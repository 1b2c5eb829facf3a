package dev.longhaul.results.figure.run;

import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One fault that a {@link FaultStandard} requires.
 *
 * @param kind one of {@link Targets#KINDS}
 * @param members the processes of which the fault must hit one, or those of the region
 * @param link for the cut of a link, its two sites; otherwise empty
 */
public record RequiredFault(TrialKind kind, Scope scope, List<ServiceInstance> members, List<String> link) {

    /** A fault on processes. */
    public RequiredFault(TrialKind kind, Scope scope, List<ServiceInstance> members) {
        this(kind, scope, members, List.of());
    }
    /** What the fault must hit. Runs test them in this order, which is that of the likeliest findings. */
    public enum Scope {
        /** A process for which no other one stands. */
        SINGLE,
        LEADER,
        /** The link between two sites. */
        LINK,
        REGION,
        /** Any process of a role. */
        ROLE,
        /** A process of the leader's role that does not lead. */
        FOLLOWER
    }

    /**
     * A fault that has been injected, or that a plan expects.
     *
     * @param process what it hit, unless that was several nodes or none
     * @param region the region that it hit as a whole
     * @param link the planned link that it stands for, if it cut one
     */
    public record Hit(TrialKind kind, Optional<ServiceInstance> process, Optional<String> region, boolean onLeader,
            List<String> link) {

        public Hit(TrialKind kind, Optional<ServiceInstance> process, Optional<String> region, boolean onLeader) {
            this(kind, process, region, onLeader, List.of());
        }
        /** A fault on some nodes, which hits a region if they are all of its nodes. */
        public static Hit onNodes(TrialKind kind, List<Integer> nodes, List<ServiceInstance> all, boolean onLeader) {
            List<ServiceInstance> hit = nodes.stream().map(all::get).toList();
            Optional<String> region = hit.stream().findFirst().map(ServiceInstance::region).filter(name -> all.stream()
                    .allMatch(one -> one.isSupporting() || one.region().equals(name) == hit.contains(one)));
            return new Hit(kind, hit.stream().findFirst().filter(any -> hit.size() == 1), region, onLeader);
        }
    }

    public String region() {
        return members.get(0).region();
    }

    public boolean isCoveredBy(List<Hit> hits) {
        List<Hit> alike = hits.stream().filter(hit -> hit.kind() == kind).toList();
        Predicate<Hit> onMember = hit -> hit.process().filter(members::contains).isPresent();
        return switch (scope) {
            case SINGLE, ROLE -> alike.stream().anyMatch(onMember);
            case LEADER -> alike.stream().anyMatch(Hit::onLeader);
            case LINK -> alike.stream().map(Hit::link).anyMatch(cut -> cut.containsAll(link));
            case REGION -> alike.stream().anyMatch(hit -> hit.region().equals(Optional.of(region())));
            case FOLLOWER -> alike.stream().anyMatch(onMember.and(hit -> !hit.onLeader()));
        };
    }
}
