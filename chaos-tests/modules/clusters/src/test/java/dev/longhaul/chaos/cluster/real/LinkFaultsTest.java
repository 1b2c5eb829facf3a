package dev.longhaul.chaos.cluster.real;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.cluster.network.Network.Moment;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.LinkId;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkFaultsTest {
    private static final LinkId NODES = LinkId.nodes(0, 1);
    private static final LinkId CLIENT = LinkId.client(0, 1);

    @Test
    void aCutTellsHowMuchLaterTheLinksOfClientsWereCut() {
        Moment moment = new Moment(1_000_000, 1_200_000, 1_900_000);
        assertEquals("cut [n0-n1], and 0.70 ms later [c0-n1]", LinkFaults.cut(List.of(CLIENT, NODES), moment));
        assertEquals("cut [n0-n1]", LinkFaults.cut(List.of(NODES), moment));
        assertEquals("cut [c0-n1]", LinkFaults.cut(List.of(CLIENT), moment));
    }

    @Test
    void aMinorityIsCutOffWithTheLinksOfNodesAndAllElseWithTheLastLink() {
        Moment moment = new Moment(1_000_000, 1_200_000, 1_900_000);
        assertEquals(1_200_000, LinkFaults.inEffect(new Fault.CutOff(Target.LEADER), true, moment));
        assertEquals(1_900_000, LinkFaults.inEffect(new Fault.CutOff(Target.LEADER), false, moment));
        assertEquals(1_900_000, LinkFaults.inEffect(new Fault.Deaf(Target.LEADER), true, moment));
    }
}
