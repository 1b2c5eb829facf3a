package dev.longhaul.chaos.input.layout;

import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ManualStep;
import java.util.ArrayList;
import java.util.List;

/**
 * What the loss of each site does to a system, from its layout alone. Only a trial shows that it does recover.
 *
 * @param fatal for each site that the system cannot lose, the first reason
 * @param hasQuorum whether its descriptor says that some kind of process needs a quorum
 * @param manual whether an operator has to act after the loss of a site
 */
public record SiteLosses(List<Loss> fatal, boolean hasQuorum, boolean manual) {
    /** Why the loss of a site stops writes. */
    public enum Why {
        NO_QUORUM,
        NO_PROCESS_LEFT,
        /** The site can hold the primary and every standby that may be promoted. */
        NO_SYNCHRONOUS_STANDBY
    }

    /** @param layout that of the processes of this kind */
    public record Loss(String site, Why why, String kind, Layout layout) {}

    /**
     * A database with synchronous replication.
     *
     * @param standbys how many confirm each write; 0 if it is asynchronous
     */
    public record Replication(String kind, int standbys) {}

    /** @param placed a topology in which the system's processes have been placed */
    public static SiteLosses of(DescribedSystem system, World placed, Replication replication) {
        SystemDescriptor descriptor = system.descriptor();
        List<Loss> all = new ArrayList<>();
        boolean hasQuorum = false;
        for (ProcessKind kind : needed(descriptor)) {
            Layout layout = layout(system, placed, kind);
            boolean quorum = needsQuorum(descriptor, kind);
            hasQuorum |= quorum;
            if (layout.sitesWithNodes().size() == 1) {
                all.add(new Loss(layout.sitesWithNodes().getFirst(), Why.NO_PROCESS_LEFT, kind.name(), layout));
            } else if (quorum || layout.sitesWithVoters().size() == 1) {
                layout.criticalSites().forEach(site -> all.add(new Loss(site, Why.NO_QUORUM, kind.name(), layout)));
            } else if (kind.name().equals(replication.kind())) {
                layout.crowdedSites(replication.standbys())
                        .forEach(site -> all.add(new Loss(site, Why.NO_SYNCHRONOUS_STANDBY, kind.name(), layout)));
            }
        }
        return new SiteLosses(firstOfEachSite(all), hasQuorum, needsOperator(descriptor));
    }

    private static List<Loss> firstOfEachSite(List<Loss> all) {
        List<Loss> first = new ArrayList<>();
        for (Loss loss : all) {
            if (first.stream().noneMatch(earlier -> earlier.site().equals(loss.site()))) {
                first.add(loss);
            }
        }
        return first;
    }

    private static Layout layout(DescribedSystem system, World placed, ProcessKind kind) {
        if (kind.name().equals(system.descriptor().nodes().name())) {
            return Layout.of(placed);
        }
        return Layout.ofVoters(system.beside(placed).stream().filter(one -> one.kind().equals(kind.name()))
                .map(Companion::region).toList());
    }

    private static boolean needsQuorum(SystemDescriptor system, ProcessKind kind) {
        if (kind.name().equals(system.nodes().name())) {
            return !system.roles().alone() && !system.roles().leaderless();
        }
        return kind.quorum();
    }

    /** Returns the nodes, and the kinds that they connect to, directly or through others. An agent is not needed. */
    private static List<ProcessKind> needed(SystemDescriptor system) {
        List<ProcessKind> needed = new ArrayList<>(List.of(system.nodes()));
        for (int index = 0; index < needed.size(); index++) {
            boolean nodes = index == 0;
            String caller = needed.get(index).name();
            for (ProcessKind kind : system.processes()) {
                boolean called = kind.ports().stream()
                        .anyMatch(port -> nodes ? port.forPeers() : port.kinds().contains(caller));
                if (called && !needed.contains(kind)) {
                    needed.add(kind);
                }
            }
        }
        return needed;
    }

    private static boolean needsOperator(SystemDescriptor system) {
        return system.steps().stream().anyMatch(step -> step.purpose() == ManualStep.Purpose.RECOVERY
                && step.after().contains(FaultKind.REGION_LOSS));
    }
}
