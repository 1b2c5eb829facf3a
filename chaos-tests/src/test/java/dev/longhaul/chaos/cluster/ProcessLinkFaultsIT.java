package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real processes over embedded links, which can refuse, reset and be narrow, too. */
@Tag("long")
class ProcessLinkFaultsIT extends LinkFaultContract {
    @Override
    Backend backend() {
        return SharedBackend.ofProcesses();
    }

    @Test
    void aLeaderWhoseConnectionsAreRefusedIsReplacedAndRejoins() {
        awaitLeader();
        long term = cluster().view().recognisedTerm();
        Effect effect = inEffect(Which.AROUND, Target.LEADER, new Trouble.Refuse());
        assertTrue(effect.proof().contains("refused"), effect::proof);
        assertTrue(cluster().await(cluster().now() + 30 * SECOND, view -> view.recognisedTerm() > term));
        heal(effect);
    }

    @Tag("long")
    @Test
    void connectionsThatAreResetAreDialledAgain() {
        Effect effect = inEffect(Which.AROUND, Target.node(0), new Trouble.Reset(400 * MILLI));
        cluster().advanceTo(cluster().now() + SECOND);
        heal(effect);
        assertTrue(roundTrip(0, 1) >= 0 && roundTrip(1, 0) >= 0);
    }

    @Tag("long")
    @Test
    void packetLossStallsEchoesButNotThoseOfACalibration() {
        // Loss is random, and a single echo that gets through would fail the test.
        Effect effect = inEffect(Which.ONE_LINK, Target.node(0), new Trouble.PacketLoss(0.999_999));
        int other = effect.nodes().get(1);
        try {
            assertEquals("", cluster().calibrate().silent());
            long stalled = roundTrip(0, other);
            assertTrue(stalled < 0 || stalled >= 200 * MILLI, stalled + " ns");
        } finally {
            heal(effect);
        }
        assertTrue(roundTrip(0, other) >= 0);
    }

    @Tag("long")
    @Test
    void aNarrowLinkCarriesEchoesSlowly() {
        Effect effect = inEffect(Which.ONE_LINK, Target.node(0), new Trouble.Bandwidth(2));
        int other = effect.nodes().get(1);
        assertTrue(quickest(0, other) >= 5 * MILLI, "some tens of bytes at 2 KB/s");
        heal(effect);
    }
}
