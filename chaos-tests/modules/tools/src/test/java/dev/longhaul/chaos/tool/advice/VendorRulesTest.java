package dev.longhaul.chaos.tool.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VendorRulesTest {
    private static final long MS = 1_000_000;
    private static final ProductFamily ETCD = new EtcdRules();
    private static final ProductFamily HASHICORP = new HashicorpRules();

    @Test
    void theDefaultsAreThoseOfTheProducts() {
        assertEquals(TunedProduct.etcd().choices().get(3), ETCD.defaultChoice());
        assertEquals("--heartbeat-interval=100 --election-timeout=1000", ETCD.defaultChoice().words());
        assertEquals(TunedProduct.openBao().choices().get(4), HASHICORP.defaultChoice());
        assertEquals("multiplier 5", HASHICORP.label(HASHICORP.defaultChoice()));
    }

    @ParameterizedTest
    @CsvSource({"0,100,1000", "48,100,1000", "100,100,1000", "101,110,1100", "600,600,6000", "9000,5000,50000"})
    void etcdGetsAHeartbeatOfOneRttAndATimeoutOfTen(long rtt, int heartbeat, int timeout) {
        assertEquals("--heartbeat-interval=" + heartbeat + " --election-timeout=" + timeout,
                ETCD.vendorChoice(rtt * MS).words());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 48, 201, 600, 2500, 5000})
    void everyEtcdCandidateIsLegalAndOnlyAggressiveOnesDepart(long milliseconds) {
        long rtt = milliseconds * MS;
        List<Choice> usual = ETCD.candidates(rtt, false);

        assertEquals(ETCD.vendorChoice(rtt), usual.get(0));
        assertEquals(usual.get(0).timeouts().heartbeat() / 2, usual.get(1).timeouts().heartbeat());
        usual.forEach(choice -> assertTrue(ETCD.departure(choice, rtt).isEmpty(), choice::words));
        for (Choice choice : ETCD.candidates(rtt, true)) {
            long timeout = ETCD.electionTimeout(choice);
            assertTrue(choice.words().endsWith("=" + timeout / MS), choice::words);
            assertTrue(timeout >= 5 * rtt && timeout >= 5 * choice.timeouts().heartbeat() && timeout <= 50_000 * MS,
                    choice::words);
        }
    }

    @ParameterizedTest
    @CsvSource({"7,0,0", "8,0,1", "49,0,1", "50,0,2", "5000,0,2", "5001,1,2"})
    void eachExceededRttLimitIsNamed(long rtt, int etcd, int hashicorp) {
        assertEquals(etcd, ETCD.exceededLimits(rtt * MS).size());
        assertEquals(hashicorp, HASHICORP.exceededLimits(rtt * MS).size());
    }
}
