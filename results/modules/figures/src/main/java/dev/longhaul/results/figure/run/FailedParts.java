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
    }

    /** Returns the parts that a complete run would fail. */
    public List<FailedPart> all() {
        List<FailedPart> parts = new ArrayList<>();
        standard.siteLosses().forEach(loss -> parts.add(site(loss.region())));
        standard.links().forEach(cut -> parts.add(link(cut.link())));
        if (led) {
            parts.add(FailedPart.LEADER);
        }
        standard.instances().forEach(process -> parts.add(role(process)));
        return parts.stream().distinct().toList();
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
        if (fault.target().startsWith("between ")) {
            return List.of(link(fault.between().stream().map(List::getFirst).toList()));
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
        }
        return parts;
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
            return FailedPart.FOLLOWER;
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
