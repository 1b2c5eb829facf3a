package dev.longhaul.chaos.cluster.aim;

import dev.longhaul.chaos.cluster.CutLinks;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.results.record.ServiceInstance;
import java.util.List;
import java.util.Optional;

/** Which faults can target supporting processes: as a service, or as a site that has no node. */
public final class SupportAim {
    private SupportAim() {
    }

    /** Whether a target has supporting processes, and no node. */
    public static boolean isSupporting(Target target, List<ServiceInstance> instances) {
        if (target instanceof Target.Region region) {
            List<ServiceInstance> there = instances.stream().filter(one -> one.region().equals(region.name())).toList();
            return !there.isEmpty() && there.stream().allMatch(ServiceInstance::isSupporting);
        }
        return target instanceof Target.Service service
                && instances.stream().anyMatch(one -> one.isSelectedBy(service.name()));
    }

    /** Returns why a fault cannot act on such a target, or nothing if it can. */
    public static Optional<String> refusal(Fault fault) {
        Which which = CutLinks.which(fault);
        boolean onLinks = which != null && which.leadsOut();
        String name = "the fault '" + fault.kind().text() + "'";
        if (fault.target() instanceof Target.Region region) {
            return onLinks
                    ? Optional.empty()
                    : Optional.of(name + " needs a node, but " + region.name() + " has only supporting processes. Use"
                            + " 'region_loss' or 'partition', or target a service.");
        }
        if (fault instanceof Fault.RegionLoss) {
            return Optional.of(name + " cannot target a supporting process. Target its region.");
        }
        return onLinks || fault instanceof Fault.Kill || fault instanceof Fault.Pause
                ? Optional.empty()
                : Optional.of(name + (which == null ? "" : " with these links") + " cannot target a supporting process."
                        + " Use 'kill', 'restart', 'pause', 'partition', or a link fault with 'links: around', 'into'"
                        + " or 'out_of'.");
    }
}
