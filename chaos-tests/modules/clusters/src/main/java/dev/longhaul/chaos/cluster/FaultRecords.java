package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ServiceInstance;
import java.util.List;
import java.util.Optional;

/** Turns the effect of a fault into a line of the run directory. */
public final class FaultRecords {
    private FaultRecords() {
    }

    public static FaultRecord of(Effect effect, Cluster cluster, String trial) {
        Optional<SiteLinks> sites = SiteLinks.of(effect.fault(), effect.nodes(), cluster.world().with(
                cluster.instances().stream().filter(ServiceInstance::isSupporting).map(ServiceInstance::region)
                        .toList()));
        double loss = effect.fault() instanceof Fault.OnLinks on ? lostShare(on.trouble()) : 0;
        return new FaultRecord(effect.firstCall(), cluster.id(), trial, effect.fault().kind().text(),
                effect.fault().target().text(), effect.nodes(), effect.planned(), effect.inEffect(), effect.healBegun(),
                effect.healed(), effect.proof(),
                sites.map(links -> List.of(links.from(), links.to())).orElse(List.of()),
                sites.filter(SiteLinks::oneWay).isPresent(), loss, false, cluster.hitBy(effect).stream()
                        .filter(one -> !one.kind().equals(ServiceInstance.NODE)).map(ServiceInstance::name).toList());
    }

    /** Reports an injection or a heal of a trial at once, and returns the effect. */
    public static Effect report(Effect effect, Cluster cluster, String trial, RunSink sink) {
        if (effect.tookEffect() && !trial.isEmpty()) {
            sink.faultChanged(of(effect, cluster, trial).withProvisional(true));
        }
        return effect;
    }

    private static double lostShare(Trouble trouble) {
        if (trouble instanceof Trouble.BurstLoss bursts) {
            return bursts.share();
        }
        return trouble instanceof Trouble.PacketLoss loss ? loss.share() : 0;
    }
}
