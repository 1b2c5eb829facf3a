package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Aim;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.results.record.Reason;
import java.util.function.LongSupplier;

/** Injects the faults that a cluster's platform applies to the pods of a node. */
record PodFaults(RunningPlatform platform, Deployment deployment, LongSupplier now) {
    Effect begin(Fault fault, Aim aim, long planned) {
        if (aim.hitsNobody()) {
            return Effect.none(fault, aim.nodes(), planned, Reason.own(aim.missing()));
        }
        long begun = now.getAsLong();
        try {
            String proof = platform.inject(fault.kind(), aim.nodes());
            return new Effect(fault, aim.nodes(), planned, begun, now.getAsLong(), 0, 0, deployment.shown(proof));
        } catch (EngineException refused) {
            return Effect.none(fault, aim.nodes(), planned, Reason.quoted(deployment.shown(refused.getMessage())));
        }
    }

    Effect end(Effect effect) {
        if (effect.healed() != 0) {
            return effect;
        }
        long begun = now.getAsLong();
        try {
            platform.heal(effect.fault().kind(), effect.nodes());
            return effect.healed(begun, now.getAsLong(), "the pods may run again");
        } catch (EngineException refused) {
            return effect.healed(begun, 0, deployment.shown(refused.getMessage()));
        }
    }
}
