package dev.longhaul.results.figure.downtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * In the patterns, each character is a probe: "x" failed, "." succeeded after 1 ms, and "w" succeeded after a wait of
 * 500 ms. "T" is a success that begins a trial.
 */
class PartialOutageTest {
    private static final long INTERVAL = 100_000_000;
    private static final long LATENCY = 1_000_000;
    private static final String HEALTHY = ".".repeat(PartialOutage.MAX_GAP);

    private static List<PartialOutage> find(String pattern, int... faults) {
        List<Operation> probes = IntStream.range(0, pattern.length())
                .mapToObj(at -> new Probe(at * INTERVAL, "c1", "t" + pattern.lastIndexOf('T', at), "eu",
                        Probe.Kind.WRITE, "k" + at, false,
                        pattern.charAt(at) == 'x' ? Probe.Result.FAILED : Probe.Result.OK,
                        at * INTERVAL + (pattern.charAt(at) == 'w' ? 5 * INTERVAL : LATENCY), 0).request())
                .toList();
        return PartialOutage.find(probes,
                new Periods(IntStream.of(faults).mapToObj(at -> new Span(at * INTERVAL, at * INTERVAL))),
                Long.MAX_VALUE);
    }

    private static String drawn(Random random, int probes, double failing) {
        return random.doubles(probes).mapToObj(draw -> draw < failing ? "x" : ".").collect(Collectors.joining());
    }

    @Test
    void anOutageLastsFromTheFirstFailureToTheSuccessAfterTheLast() {
        assertEquals(List.of(new PartialOutage(2 * INTERVAL, 13 * INTERVAL + LATENCY, Proportion.of(3, 11), true)),
                find("..x....x....x" + HEALTHY));
    }

    @Test
    void aFewSuccessesDoNotEndAnOutage() {
        assertFalse(find("x....x....x.........").get(0).over());
        assertEquals(401, find("x".repeat(200) + "." + "x".repeat(200) + HEALTHY).get(0).failed().n());
    }

    @Test
    void successesAfterTheHealDoNotMakeATotalOutagePartial() {
        List<Operation> probes = IntStream.range(0, 50)
                .mapToObj(at -> new Probe(at * INTERVAL, "c1", "t1", "eu", Probe.Kind.WRITE, "k" + at, false,
                        at == 45 ? Probe.Result.OK : Probe.Result.FAILED, (at + 10) * INTERVAL, 0).request())
                .toList();
        assertEquals(1, PartialOutage.find(probes, Periods.NONE, 55 * INTERVAL).size());
        assertEquals(List.of(), PartialOutage.find(probes, Periods.NONE, 50 * INTERVAL));
    }

    @Test
    void separateOutagesAndStragglersAreNotJoined() {
        assertEquals(List.of(), find(("x".repeat(20) + ".".repeat(10)).repeat(4)));
        assertEquals(List.of(), find("x".repeat(20) + ".".repeat(20) + "x" + HEALTHY));
        assertEquals(List.of(), find(("x" + ".".repeat(29)).repeat(3) + HEALTHY));
        assertEquals(39, find(("x" + ".".repeat(70)).repeat(3) + "x.".repeat(20) + HEALTHY).get(0).failed().n());
        assertEquals(19, find("x.".repeat(10) + ".".repeat(50) + "x" + HEALTHY).get(0).failed().n());
    }

    @Test
    void oneFailureAtEachFaultIsNoPartialOutage() {
        String pattern = ("x" + ".".repeat(19)).repeat(4) + HEALTHY;
        assertEquals(1, find(pattern).size());
        assertEquals(List.of(), find(pattern, 0, 20, 40, 60));
    }

    /** Galera stalls at each fault, and again when the node rejoins. */
    @Test
    void theFaultOfTheNextTrialBeginsAnotherOutage() {
        String trial = "Txxxxxxxx" + ".".repeat(20) + "x" + ".".repeat(20);
        assertEquals(List.of(), find(trial.repeat(3), 1, 51, 101));
        assertEquals(1, find("Tx........".repeat(9), 1).size());
    }

    @Test
    void oneSuccessSeparatesTwoTrialsUnlessTheOutageGoesOnBeforeTheFault() {
        assertEquals(List.of(), find("Txx".repeat(4) + HEALTHY, 1, 4, 7, 10));
        assertEquals(List.of(11L), find("Tx.xTx.x.x.x" + HEALTHY, 1, 9).stream()
                .map(outage -> outage.failed().n()).toList());
    }

    @Test
    void failuresAmongTheWaitingProbesOfOneStallAreNoSignOfALastingOutage() {
        assertEquals(List.of(), find("xxxxxxxxwwwx" + ".".repeat(30) + "x" + HEALTHY));
        assertEquals(List.of(81L), find("xwww".repeat(20) + "x" + HEALTHY).stream()
                .map(outage -> outage.failed().n()).toList());
    }

    /** A tenth of the new connections is a twentieth of the probes, and needs twice the time. */
    @Test
    void anOutageOfATenthIsFoundWithinTheStatedTime() {
        Random random = new Random(1);
        for (int rarity = 1; rarity <= 2; rarity++) {
            int found = 0;
            for (int draw = 0; draw < 4000; draw++) {
                String outage = drawn(random, rarity * PartialOutage.PROBES_TO_DETECT, 0.1 / rarity);
                found += find(outage + HEALTHY, 0).isEmpty() ? 0 : 1;
            }
            assertTrue(found >= (rarity == 1 ? 3800 : 3600), rarity + ": " + found + " of 4000");
        }
    }
}
