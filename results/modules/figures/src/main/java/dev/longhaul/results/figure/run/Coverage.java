package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.run.RequiredFault.Hit;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Which faults of the {@link FaultStandard} the trials of one configuration have covered, on all its clusters.
 *
 * @param binding whether a provisional pass needs them; not for an existing cluster, or a descriptor's older run
 * @param bindsLinks whether it also needs the cuts of links, as every newer run does
 * @param hits the faults of the conclusive trials, and of those that met the RTO although the host was busy
 * @param roleFaults the valid trials of {@link TrialKind#ROLE_FAULT}
 */
public record Coverage(FaultStandard standard, boolean binding, boolean bindsLinks, List<Hit> hits,
        List<FaultRow> roleFaults) {
    /** For built-in nodes, which are no candidates. */
    public static final Coverage NONE = new Coverage(new FaultStandard(List.of(), List.of(), List.of()), false, false,
            List.of(), List.of());

    /** Returns the faults of the rule by which the run was planned. */
    public List<RequiredFault> required() {
        return Stream.concat(standard.faults().stream(), standard.links().stream().filter(any -> bindsLinks)).toList();
    }

    /** Returns the trials that cut a link. */
    public List<FaultRow> linkCuts() {
        return roleFaults.stream().filter(row -> row.target().isLink()).toList();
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

        private final List<Hit> hits = new ArrayList<>();
        private final List<FaultRow> roleFaults = new ArrayList<>();

        /** @param project whether it is a Compose project or a chart, to which the rule has always applied */
        Builder(RunHeader run, WorldRecord world, Cell cell, boolean project) {
            List<RoleRecord> roles = run.system(cell).map(SystemRecord::roles).orElse(List.of());

            binding = !roles.isEmpty() || project;
            bindsLinks = run.system(cell).filter(SystemRecord::linkFaults).isPresent();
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

        private record Aimed(FaultRow.Target target, Hit hit) {}

        private Optional<Aimed> roleHit(FaultRecord fault) {
            if (fault.target().startsWith("between ")) {
                List<String> link = fault.between().stream().map(side -> side.get(0)).toList();
                return Optional.of(new Aimed(FaultRow.Target.ofLink(link),
                        new Hit(TrialKind.CUT_OFF, Optional.empty(), Optional.empty(), false, link)));
            }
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
            return new Coverage(standard, binding, bindsLinks, List.copyOf(hits), List.copyOf(roleFaults));
        }
    }
}
