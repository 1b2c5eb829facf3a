package dev.longhaul.results.figure.statistics;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.MergedParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HostDependenceTest {
    private static final long MEDIAN = 1_000_000;

    /** Eight hosts with four clusters of two trials each. Half of the variance lies between the hosts. */
    private static double coverage(boolean hostsKnown) {
        Random random = new Random(1);
        int covered = 0;
        for (int run = 0; run < 1000; run++) {
            List<Draw> draws = new ArrayList<>();
            for (int host = 1; host <= 8; host++) {
                double offset = random.nextGaussian();
                for (int trial = 0; trial < 8; trial++) {
                    draws.add(new Draw(MergedParts.prefix(hostsKnown ? host : 1, host) + "c" + trial / 2, trial,
                            MEDIAN + Math.round(10_000 * (offset + random.nextGaussian())), false));
                }
            }
            Interval interval = Sample.of(draws).median().orElseThrow().interval();
            covered += interval.bounded() && interval.low() <= MEDIAN && MEDIAN <= interval.high() ? 1 : 0;
        }
        return covered / 1000.0;
    }

    @Test
    void intervalsAllowForDifferencesBetweenHosts() {
        double withHosts = coverage(true);
        double without = coverage(false);
        System.out.println("Coverage with hosts: " + withHosts + ", with clusters alone: " + without);
        assertTrue(withHosts >= 0.94 && without < 0.9);
    }
}
