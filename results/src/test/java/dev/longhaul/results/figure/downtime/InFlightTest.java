package dev.longhaul.results.figure.downtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.downtime.Cause.Type;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A fault also hits the probes that are under way. A distant write on a new SQL connection can take 2 s. */
class InFlightTest {
    private static final long MS = 1_000_000;
    private static final long INTERVAL = 500 * MS;
    private static final long FAULT = 21_900 * MS;
    private static final long HEAL = 40_000 * MS;
    private static final List<String> NODES = List.of("us", "eu", "ap");

    /** Returns the causes of Tokyo's outages, if no response arrives between an instant and the heal. */
    private static List<Type> causes(long silence, String partitioned) {
        List<Probe> probes = LongStream.range(0, 200).mapToObj(at -> {
            long due = at * INTERVAL;
            boolean connects = at % 2 == 0;
            long response = due + (connects ? 1950 : 200) * MS;
            boolean failed = response > silence && due < HEAL;
            return new Probe(due, "c1", "t1", "ap", Probe.Kind.WRITE, "k" + at, connects,
                    failed ? Probe.Result.FAILED : Probe.Result.OK, failed ? due + 10_000 * MS : response, 0);
        }).toList();
        FaultRecord fault = new FaultRecord(FAULT, "c1", "t1", "cut_off", "leader", List.of(NODES.indexOf(partitioned)),
                FAULT, FAULT, HEAL, HEAL, "");
        return Timeline.live(probes, List.of(fault), NODES, 200 * MS).outages().stream()
                .map(outage -> outage.cause().type()).toList();
    }

    @Test
    void aSlowProbeThatTheFaultHitBelongsToTheFault() {
        assertEquals(List.of(Type.FAULT), causes(FAULT, "eu"));
    }

    @Test
    void aSlowProbeThatAnIsolationHitBelongsToTheIsolation() {
        assertEquals(List.of(Type.ISOLATION), causes(FAULT, "ap"));
    }

    @Test
    void aProbeThatWasAlreadyOverdueDoesNot() {
        assertEquals(List.of(Type.UNKNOWN), causes(FAULT - 3000 * MS, "eu"));
        assertEquals(List.of(Type.UNKNOWN, Type.ISOLATION), causes(FAULT - 3000 * MS, "ap"));
    }
}
