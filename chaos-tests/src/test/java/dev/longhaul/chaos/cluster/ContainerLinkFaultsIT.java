package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Containers behind the real Toxiproxy. */
@Tag("extended")
class ContainerLinkFaultsIT extends LinkFaultContract {
    @Override
    Backend backend() {
        return SharedBackend.ofContainers();
    }

    @Test
    void whatToxiproxyCannotSafelyDoIsNotTried() {
        Effect effect = cluster().apply(new Fault.OnLinks(Which.AROUND, Target.LEADER, new Trouble.Bandwidth(10)));
        assertFalse(effect.tookEffect());
        assertTrue(effect.proof().matches("the network, .*toxiproxy.*, does not support the fault 'bandwidth'. Use"
                + " -Dproxy=longhaul .*"), effect::proof);
    }

    @Test
    void packetLossInPercentIsRefusedWithTheFix() {
        Effect effect = cluster().apply(new Fault.OnLinks(Which.AROUND, Target.ALL, new Trouble.PacketLoss(0.1)));
        assertFalse(effect.tookEffect());
        assertTrue(effect.proof().contains("-Dproxy=longhaul"), effect::proof);
    }
}
