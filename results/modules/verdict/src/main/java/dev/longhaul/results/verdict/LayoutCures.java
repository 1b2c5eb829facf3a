package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.cure.StudyEntry;
import dev.longhaul.results.verdict.Cure.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the places of a configuration's processes with which it would survive a fault.
 *
 * @param layers none if Longhaul cannot place the system's processes
 * @param available the sites that can take a process
 * @param forwards whether a node passes its clients' requests on to the leader
 */
public record LayoutCures(List<Layer> layers, List<String> available, Optional<TestedFault> fault, boolean forwards) {
    /** The shipped products of these categories forward requests. A database's standby does not. */
    private static final List<String> FORWARDING = List.of("secrets manager", SystemRecord.BUILT_IN_CATEGORY);
    private static final int SITES_FOR_QUORUM = 3;

    /**
     * One kind of process.
     *
     * @param process empty for the nodes
     * @param sites one for each instance
     * @param votes whether it needs a quorum
     */
    public record Layer(String process, List<String> sites, boolean votes) {
        boolean survivesLossOf(String site) {
            int left = sites.size() - Collections.frequency(sites, site);
            return votes ? 2 * left > sites.size() : left > 0;
        }
    }

    static LayoutCures of(RunHeader run, Cell cell, Optional<TestedFault> fault) {
        WorldRecord world = run.worlds().stream().filter(one -> one.name().equals(cell.world())).findFirst()
                .orElseThrow();
        Optional<SystemRecord> system = run.system(cell);
        boolean onlyVoters = world.nonVoters().isEmpty() && world.witnesses().isEmpty();
        if (system.isEmpty() || !system.get().services().isEmpty() || !onlyVoters) {
            return new LayoutCures(List.of(), List.of(), fault, false);
        }
        List<Layer> layers = new ArrayList<>(List.of(new Layer("", world.nodes(), !system.get().alone())));
        Map<String, List<CompanionRecord>> kinds = new LinkedHashMap<>();
        CompanionRecord.of(system.get(), world)
                .forEach(one -> kinds.computeIfAbsent(one.name(), _ -> new ArrayList<>()).add(one));
        List<String> voting = system.get().roles().stream().filter(RoleRecord::votes)
                .flatMap(role -> role.members().stream()).toList();
        kinds.forEach((name, all) -> layers
                .add(new Layer(name, all.stream().map(CompanionRecord::region).toList(), voting.contains(name))));
        List<String> inUse = layers.stream().flatMap(layer -> layer.sites().stream()).toList();
        List<String> ofStudy = run.cures(cell).entry().map(StudyEntry::available).orElse(List.of());
        return new LayoutCures(layers, Stream.concat(inUse.stream(), ofStudy.stream()).distinct().toList(), fault,
                FORWARDING.contains(system.get().category()));
    }

    boolean cutsLink() {
        return fault.filter(one -> one.target() == TestedFault.Target.LINK).isPresent();
    }

    /** Returns the changes that leave each layer a quorum, or else an instance. */
    List<Change> quorum(Phase phase) {
        Optional<String> lost = fault.filter(one -> one.target() == TestedFault.Target.SITE)
                .map(one -> one.names().getFirst());
        List<Change> changes = new ArrayList<>();
        for (Layer layer : layers) {
            // The outage showed one layer, and may hide others that the same site took with it.
            boolean alsoLost = lost.isPresent() && !layer.survivesLossOf(lost.get());
            if (layer.process().equals(phase.process()) || alsoLost) {
                changes.add(spread(layer, new Phase(OutageCause.LAYOUT, phase.stage(), phase.nanos(), phase.untilHeal(),
                        phase.site(), layer.process())));
            }
        }
        return changes.isEmpty() ? List.of(new Cure.General(phase)) : changes;
    }

    /** Only voters are sure to replicate if there are more of them. */
    private Change spread(Layer layer, Phase phase) {
        boolean isSpread = layer.sites().stream().allMatch(layer::survivesLossOf);
        if (!layer.votes() || isSpread || available.size() < SITES_FOR_QUORUM) {
            return new Cure.General(phase);
        }
        List<String> chosen = Stream.concat(layer.sites().stream(), available.stream()).distinct()
                .limit(SITES_FOR_QUORUM).toList();
        int voters = Math.max(SITES_FOR_QUORUM, layer.sites().size() | 1);
        List<String> sites = IntStream.range(0, voters).map(voter -> voter % chosen.size()).sorted()
                .mapToObj(chosen::get).toList();
        return new Cure.Sites(phase, layer.process(), sites,
                chosen.stream().filter(site -> !layer.sites().contains(site)).toList());
    }

    /** Returns the change that gives the clients at one end of a cut link a path to the leader at the other. */
    Change path(Phase phase) {
        List<String> ends = cutsLink() ? fault.orElseThrow().names() : List.of();
        Optional<String> third = available.stream().filter(site -> !ends.contains(site)).findFirst();
        if (!forwards || third.isEmpty() || !ends.containsAll(layers.getFirst().sites())) {
            return new Cure.General(phase);
        }
        Layer nodes = layers.getFirst();
        if (nodes.votes()) {
            return spread(nodes, phase);
        }
        return new Cure.Sites(phase, "", Stream.concat(nodes.sites().stream(), third.stream()).toList(),
                List.of(third.get()));
    }
}
