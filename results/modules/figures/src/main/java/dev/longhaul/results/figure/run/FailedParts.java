package dev.longhaul.results.figure.run;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The parts of one configuration that can fail, and those that each of its trials hit. */
public final class FailedParts {
    private final FaultStandard standard;
    private final boolean led;
    private final Map<String, FaultRecord> faults = new HashMap<>();
    private final Set<String> onPolledLeader;
    private final Set<String> withPolledLeader;

    /** Why a configuration has no outage for a part. */
    public enum Gap {
        NOT_TESTED,
        NO_SUCH_PART,
        /** It is a site's only link, so its cut is the partition of that site. */
        ISOLATES_SITE,
        /** Longhaul cannot tell whether any process leads, and so fails each in turn. */
        NO_KNOWN_LEADER
    }

    public FailedParts(Run run, CellResult result) {
        RunHeader header = run.header();
        WorldRecord topology = header.worlds().stream().filter(one -> one.name().equals(result.cell().world()))
                .findFirst().orElseThrow();
        standard = FaultStandard.of(header, topology, result.cell());
        led = !result.leaderless();
        Set<String> aimed = run.trials().stream().filter(trial -> trial.cell().equals(result.cell()))
                .filter(trial -> Targets.KINDS.contains(trial.kind()) || trial.kind() == TrialKind.ROLE_FAULT)
                .map(TrialRecord::trial).collect(Collectors.toSet());
        run.faults().stream().filter(fault -> aimed.contains(fault.trial()))
                .forEach(fault -> faults.putIfAbsent(fault.trial(), fault));
        onPolledLeader = result.targets().faults().stream().filter(FaultRow::hitLeader).map(FaultRow::trial)
                .collect(Collectors.toSet());
        withPolledLeader = result.targets().faults().stream().filter(row -> !row.leadership().leaders().isEmpty())
                .map(FaultRow::trial).collect(Collectors.toSet());
    }

    /** Returns the parts whose failure a trial could judge. */
    public List<FailedPart> all() {
        List<FailedPart> parts = new ArrayList<>();
        standard.siteLosses().forEach(loss -> parts.add(site(loss.region())));
        standard.links().redundant().forEach(sites -> parts.add(link(sites)));
        if (led || standard.links().hasLeader()) {
            parts.add(FailedPart.LEADER);
        }
        if (standard.roles().stream().anyMatch(role -> role.leads() && role.members().size() > 1)) {
            parts.add(FailedPart.FOLLOWER);
        }
        standard.instances().forEach(process -> parts.add(role(process)));
        return parts.stream().distinct().toList();
    }

    /** Returns why no trial hit a part. */
    public Gap gap(FailedPart part) {
        if (all().contains(part)) {
            return Gap.NOT_TESTED;
        }
        return switch (part.kind()) {
            case SITE -> standard.regions().contains(part.name()) ? Gap.NOT_TESTED : Gap.NO_SUCH_PART;
            case LINK -> standard.links().all().stream().map(FailedParts::link).anyMatch(part::equals)
                    ? Gap.ISOLATES_SITE
                    : Gap.NO_SUCH_PART;
            case LEADER, FOLLOWER -> all().contains(FailedPart.LEADER) ? Gap.NO_SUCH_PART : Gap.NO_KNOWN_LEADER;
            case ROLE -> Gap.NO_SUCH_PART;
        };
    }

    /**
     * Returns the parts that a trial hit, the widest first; none unless the trial had a single fault. The partition of
     * a site's only node hits both the site and the node.
     */
    public List<FailedPart> of(String trial) {
        FaultRecord fault = faults.get(trial);
        if (fault == null) {
            return List.of();
        }
        if (!LinkCut.sites(fault).isEmpty()) {
            return List.of(link(LinkCut.sites(fault)));
        }
        Optional<ServiceInstance> first = standard.instances().stream().filter(one -> one.isHitBy(fault)).findFirst();
        if (first.isEmpty()) {
            return List.of();
        }
        ServiceInstance process = first.get();
        if (fault.kind().equals("region_loss") || fault.target().startsWith("region ")) {
            return List.of(site(process.region()));
        }
        List<FailedPart> parts = new ArrayList<>();
        boolean wholeSite = partitionsSite(fault);
        if (wholeSite) {
            parts.add(site(process.region()));
        }
        boolean onLeader = led && fault.target().equals("leader");
        if (onLeader || onPolledLeader.contains(trial)) {
            parts.add(FailedPart.LEADER);
        }
        // If the site has other processes, they may be what the clients missed.
        boolean alone = !wholeSite || standard.in(process.region()).size() == 1;
        if (!onLeader && alone && fault.nodes().size() <= 1) {
            parts.add(role(process));
            if (withPolledLeader.contains(trial) && !onPolledLeader.contains(trial) && mayLead(process)) {
                parts.add(FailedPart.FOLLOWER);
            }
        }
        return parts;
    }

    private boolean mayLead(ServiceInstance process) {
        return standard.roles().stream().anyMatch(role -> role.leads() && role.members().contains(process));
    }

    private boolean partitionsSite(FaultRecord fault) {
        boolean wholeSite = RequiredFault.Hit.onNodes(TrialKind.CUT_OFF, fault.nodes(), standard.instances(), false)
                .region().isPresent();
        return wholeSite && fault.nature().cuts() && standard.regions().size() > 1;
    }

    private static FailedPart site(String name) {
        return new FailedPart(FailedPart.Kind.SITE, name);
    }

    private static FailedPart link(List<String> sites) {
        return new FailedPart(FailedPart.Kind.LINK, sites.stream().sorted().collect(Collectors.joining(" to ")));
    }

    private FailedPart role(ServiceInstance process) {
        if (led && process.kind().equals(ServiceInstance.NODE)) {
            boolean only = standard.instances().stream().filter(one -> !one.isSupporting()).count() == 1;
            return only ? FailedPart.LEADER : FailedPart.FOLLOWER;
        }
        List<ServiceInstance> members = standard.roles().stream().map(FaultStandard.Role::members)
                .filter(role -> role.contains(process)).findFirst().orElseThrow();
        // The services etcd1, etcd2 and etcd3 are the role "etcd".
        String name = members.stream()
                .map(one -> members.size() == 1 ? one.kind() : one.kind().replaceFirst("(?<=[a-zA-Z])[-_]?\\d+$", ""))
                .distinct().collect(Collectors.joining("/"));
        return new FailedPart(FailedPart.Kind.ROLE, name);
    }
}
