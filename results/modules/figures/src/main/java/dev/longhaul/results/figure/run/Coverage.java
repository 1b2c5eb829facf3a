package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.run.RequiredFault.Hit;
import dev.longhaul.results.figure.trial.ClusterRun;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Which faults of the {@link FaultStandard} the trials of one configuration have covered, on all its clusters.
 *
 * @param binding whether a provisional pass needs them; not for an existing cluster, or a descriptor's older run
 * @param links the cuts of links that it also needs; fewer or none in older runs
 * @param hits the faults of the conclusive trials, and of those that met the RTO although the host was busy
 * @param roleFaults the valid trials of {@link TrialKind#ROLE_FAULT}
 * @param cuts those of them that cut a link
 * @param testedLinks the links that the hits really cut, wherever the plan had them
 */
public record Coverage(FaultStandard standard, boolean binding, List<RequiredFault> links, List<Hit> hits,
        List<FaultRow> roleFaults, List<LinkCut> cuts, Set<Set<String>> testedLinks) {
    /** For built-in nodes, which are no candidates. */
    public static final Coverage NONE = new Coverage(new FaultStandard(List.of(), List.of(), List.of()), false,
            List.of(), List.of(), List.of(), List.of(), Set.of());

    /** Returns the faults of the rule by which the run was planned. */
    public List<RequiredFault> required() {
        return Stream.concat(standard.faults().stream(), links.stream()).toList();
    }

    /** Returns the trials that cut a link. */
    public List<FaultRow> linkCuts() {
        return cuts.stream().map(LinkCut::row).toList();
    }

    /** Returns the links that no conclusive trial cut, whether or not the verdict needs them. */
    public List<List<String>> untestedLinks() {
        return standard.links().redundant().stream().filter(link -> !testedLinks.contains(Set.copyOf(link))).toList();
    }

    /** Returns whether today's rule requires a link that this run's rule did not, and that is untested. */
    public boolean predatesLinks() {
        List<List<String>> untested = untestedLinks();
        return standard.links().required().stream()
                .anyMatch(cut -> !links.contains(cut) && untested.contains(cut.link()));
    }

    /** Returns the required faults without a conclusive trial. */
    public List<RequiredFault> untested() {
        return required().stream().filter(fault -> !isCovered(fault)).toList();
    }

    /** A Compose project with few services fails each of them, and the leader may move to each in turn. */
    private boolean isCovered(RequiredFault fault) {
        return fault.isCoveredBy(hits) || fault.scope() == RequiredFault.Scope.FOLLOWER
                && fault.members().stream().noneMatch(one -> one.kind().equals(ServiceInstance.NODE))
                && fault.members().stream().allMatch(one -> new RequiredFault(fault.kind(),
                        RequiredFault.Scope.SINGLE, List.of(one)).isCoveredBy(hits));
    }

    /** Returns whether a service needs no fault of its own, because another one of its role has had it. */
    public boolean isCoveredByRole(String service, TrialKind kind) {
        List<RequiredFault> own = standard.faults().stream().filter(fault -> fault.kind() == kind
                && fault.scope() != RequiredFault.Scope.REGION
                && fault.members().stream().anyMatch(one -> one.name().equals(service))).toList();
        return !own.isEmpty() && own.stream().allMatch(this::isCovered);
    }

    /** Collects the trials of a configuration. */
    static final class Builder {
        private final FaultStandard standard;
        private final boolean binding;
        private final boolean bindsLinks;
        private final boolean followerLinks;
        private final boolean forwards;
        private final boolean onlyProbesDetour;

        private final List<Hit> hits = new ArrayList<>();
        private final List<FaultRow> roleFaults = new ArrayList<>();
        private final List<LinkCut> cuts = new ArrayList<>();
        private final Set<Set<String>> testedLinks = new HashSet<>();

        /** @param project whether it is a Compose project or a chart, to which the rule has always applied */
        Builder(RunHeader run, WorldRecord world, Cell cell, boolean project) {
            List<RoleRecord> roles = run.system(cell).map(SystemRecord::roles).orElse(List.of());

            binding = !roles.isEmpty() || project;
            bindsLinks = run.system(cell).filter(SystemRecord::linkFaults).isPresent();
            followerLinks = run.system(cell).filter(SystemRecord::followerLinks).isPresent();
            forwards = run.services(cell).isEmpty();
            onlyProbesDetour = forwards && run.system(cell).flatMap(SystemRecord::clients).isEmpty();
            standard = FaultStandard.of(run, world, cell);
        }

        /** Takes a valid trial of a fault that was aimed at the leader, or at each target in turn. */
        void acceptFailover(TrialKind kind, FaultRecord fault, boolean onLeader) {
            hits.add(Hit.onNodes(kind, fault.nodes(), standard.instances(), onLeader));
        }

        /** @param trial measures the fault, given its kind and target */
        void acceptRoleFault(FaultRecord fault, BiFunction<TrialKind, FaultRow.Target, FaultRow> trial) {
            roleHit(fault).ifPresent(aimed -> {
                FaultRow measured = trial.apply(aimed.hit.kind(), aimed.target);
                roleFaults.add(measured);
                if (measured.conclusive()) {
                    hits.add(aimed.hit);
                }
            });
        }

        /** Takes a role fault that meets the RTO, but whose trial gives no figures. */
        void coverRoleFault(FaultRecord fault) {
            roleHit(fault).ifPresent(aimed -> hits.add(aimed.hit));
        }

        /** Takes a valid trial that cut a link. */
        void acceptCut(ClusterRun cluster, FaultRecord fault, Optional<String> leader, FaultRow row) {
            roleFaults.add(row);
            cuts.add(new LinkCut(row, leader, forwards, onlyProbesDetour, LinkCut.sites(fault),
                    LinkCut.detours(cluster, fault, row)));
            if (row.conclusive()) {
                coverLink(LinkCut.sites(fault), leader);
            }
        }

        /** @param leader its site when the cut began */
        void coverLink(List<String> link, Optional<String> leader) {
            testedLinks.add(Set.copyOf(link));
            hits.add(new Hit(TrialKind.CUT_OFF, Optional.empty(), Optional.empty(), false, planned(link, leader)));
        }

        /** Unless a run cuts all links, its cuts follow the leader. In older runs, each began at the leader's site. */
        private List<String> planned(List<String> link, Optional<String> leader) {
            LinkStandard rule = standard.links();
            if (!followerLinks) {
                return rule.withLeaderIn(link.getFirst(), link);
            }
            return rule.cutsAll() ? link : rule.withLeaderIn(leader.orElse(rule.home()), link);
        }

        private List<RequiredFault> links() {
            if (followerLinks) {
                return standard.links().required();
            }
            return bindsLinks ? standard.links().fromLeaderToClients() : List.of();
        }

        private record Aimed(FaultRow.Target target, Hit hit) {}

        private Optional<Aimed> roleHit(FaultRecord fault) {
            TrialKind kind = TrialKind.valueOf(fault.kind().toUpperCase(Locale.ROOT));
            Optional<String> region = standard.regions().stream()
                    .filter(name -> fault.target().equals("region " + name)).findFirst();
            return standard.instances().stream().filter(one -> one.isHitBy(fault)).findFirst().map(first -> {
                Hit byNodes = Hit.onNodes(kind, fault.nodes(), standard.instances(), false);
                return new Aimed(region.map(FaultRow.Target::ofRegion)
                        .orElseGet(() -> new FaultRow.Target(first.name(), first.region(), false)),
                        new Hit(kind, region.isPresent() ? byNodes.process() : Optional.of(first),
                                region.or(byNodes::region), false));
            });
        }

        Coverage build() {
            return new Coverage(standard, binding, links(), List.copyOf(hits), List.copyOf(roleFaults),
                    List.copyOf(cuts), Set.copyOf(testedLinks));
        }
    }
}
