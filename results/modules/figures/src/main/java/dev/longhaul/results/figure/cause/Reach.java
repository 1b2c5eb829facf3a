package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.election.QuorumRtts;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ServiceInstance;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Who could reach whom at one instant, as the clients of one site saw it. */
final class Reach {
    private static final Set<FaultNature> STOPS = EnumSet.of(FaultNature.KILL, FaultNature.KILL_ALL, FaultNature.PAUSE,
            FaultNature.POWER_CUT, FaultNature.REGION_LOSS);
    private static final Set<FaultNature> CUTS = EnumSet.of(FaultNature.CUT_OFF, FaultNature.DEAF, FaultNature.MUTE,
            FaultNature.REFUSE);

    private final Layers layers;
    private final String client;
    /** Down, or cut off from the clients' side. */
    private final Set<ServiceInstance> lost = new LinkedHashSet<>();
    private final List<List<List<String>>> cutLinks = new ArrayList<>();
    private boolean known = true;

    /**
     * @param faults those in effect
     * @param down the nodes that were not running
     */
    Reach(Layers layers, String client, List<FaultRecord> faults, Set<Integer> down) {
        this.layers = layers;
        this.client = client;
        down.forEach(node -> lost.add(layers.node(node)));
        faults.forEach(this::add);
    }

    private void add(FaultRecord fault) {
        List<String> sites = layers.topology.nodes();
        List<ServiceInstance> hit = layers.processes.stream().filter(process -> isHit(process, fault)).toList();
        boolean cuts = CUTS.contains(fault.nature());
        boolean betweenSites = !fault.between().isEmpty() && (hit.isEmpty() || fault.splitsItsNodes(sites));
        // Such a record does not say whether the two nodes lost each other, or all others.
        boolean ambiguous = fault.nature() == FaultNature.REFUSE && hit.size() == 2;
        if (cuts && betweenSites) {
            cutLinks.add(fault.between());
        } else if ((cuts || STOPS.contains(fault.nature())) && !hit.isEmpty() && !ambiguous) {
            lost.addAll(hit);
            known &= !fault.cutsOff(client, sites);
        } else {
            known &= fault.nature() == FaultNature.RESTART;
        }
    }

    /** Older runs do not list the supporting processes that went with a whole site. */
    private boolean isHit(ServiceInstance process, FaultRecord fault) {
        boolean withItsSite = process.isSupporting() && !layers.faultsNameProcesses && fault.services().isEmpty()
                && fault.cutsOff(process.region(), layers.topology.nodes());
        return process.isHitBy(fault) || withItsSite;
    }

    /** Returns false under a fault whose effect on reach the record does not give, such as packet loss. */
    boolean isKnown() {
        return known;
    }

    boolean isLost(ServiceInstance process) {
        return lost.contains(process);
    }

    boolean connects(ServiceInstance one, ServiceInstance other) {
        return !isLost(one) && !isLost(other) && isOpen(one.region(), other.region());
    }

    boolean clientReaches(ServiceInstance process) {
        return reaches(client, process);
    }

    boolean reaches(String site, ServiceInstance process) {
        return !isLost(process) && isOpen(site, process.region());
    }

    private boolean isOpen(String one, String other) {
        for (List<List<String>> sides : cutLinks) {
            boolean forward = sides.get(0).contains(one) && sides.get(1).contains(other);
            boolean backward = sides.get(0).contains(other) && sides.get(1).contains(one);
            if (forward || backward) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a process runs, and reaches enough of every layer to lead. */
    boolean canLead(ServiceInstance process) {
        return !isLost(process) && lacking(process).isEmpty();
    }

    /** Returns the layer whose losses leave no node that can lead; empty if one can. */
    Optional<Layers.Layer> missingLayer() {
        List<ServiceInstance> candidates = layers.candidates();
        if (candidates.stream().anyMatch(this::canLead)) {
            return Optional.empty();
        }
        for (ServiceInstance candidate : candidates) {
            if (!isLost(candidate)) {
                return lacking(candidate);
            }
        }
        return Optional.of(layers.of(candidates.getFirst()));
    }

    private Optional<Layers.Layer> lacking(ServiceInstance process) {
        for (Layers.Layer layer : layers.all) {
            List<ServiceInstance> members = layer.votes() ? layers.voters(layer) : layer.members();
            long reached = members.stream().filter(member -> connects(process, member)).count();
            // A Compose project can have services that its clients never need.
            boolean needed = layer.votes() || !layers.opaque;
            int enough = layer.votes() ? members.size() / 2 + 1 : 1;
            if (needed && reached < enough) {
                return Optional.of(layer);
            }
        }
        return Optional.empty();
    }

    /** Returns the layer that is lost as a whole, if nothing else is. */
    Optional<Layers.Layer> onlyLostLayer() {
        return layers.all.stream().filter(layer -> !lost.isEmpty() && lost.equals(Set.copyOf(layer.members())))
                .findFirst();
    }

    /** Returns the members of a process's layer that it cannot reach. */
    List<ServiceInstance> missingPeers(ServiceInstance process) {
        return layers.of(process).members().stream().filter(peer -> !connects(process, peer)).toList();
    }

    /** Returns the RTT from a node to its nearest quorum; 0 if it has none. */
    long quorumRtt(ServiceInstance node) {
        List<Integer> missing = missingPeers(node).stream().map(peer -> peer.node().getAsInt()).toList();
        return new QuorumRtts(layers.topology).from(node.node().getAsInt(), missing).orElse(0);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Reach same && known == same.known && lost.equals(same.lost)
                && cutLinks.equals(same.cutLinks);
    }

    @Override
    public int hashCode() {
        return Objects.hash(known, lost, cutLinks);
    }
}
