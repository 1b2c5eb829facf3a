package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Partitions the leader of real OpenBao for less and for more than its leader lease, and compares the result with
 * the simulation. Needs containers and an idle host: run it with {@code .ci/full lease}.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class LeaderLeaseAcceptance {
    private static final int LEASE_MS = 500;
    /** Partitions this close to the lease can go either way, depending on when the last reply arrived. */
    private static final double BORDERLINE = 0.15;
    private static final double TOLERANCE = 0.15;

    @TempDir
    private Path folder;

    @Test
    void multiplier1() throws IOException {
        compare(1, List.of(300, 450, 600, 800), 5);
    }

    @Test
    void multiplier5() throws IOException {
        compare(5, List.of(1800, 3000), 3);
    }

    private void compare(int multiplier, List<Integer> lengths, int times) throws IOException {
        int lease = multiplier * LEASE_MS;
        String scenario = scenario(multiplier, lengths, times);
        List<OptionalLong> real = stepDowns(scenario, "containers");
        List<OptionalLong> simulated = stepDowns(scenario, "simulated");
        assertEquals(lengths.size() * times, real.size(), "partitions that took effect");
        List<Runnable> checks = new ArrayList<>();
        for (int i = 0; i < lengths.size(); i++) {
            int length = lengths.get(i);
            int realLosses = millis(real.subList(i * times, (i + 1) * times)).length;
            int simulatedLosses = millis(simulated.subList(i * times, (i + 1) * times)).length;
            System.out.printf("multiplier %d, partitions of %d ms: real leaders lost %d of %d, simulated %d of %d%n",
                    multiplier, length, realLosses, times, simulatedLosses, times);
            if (Math.abs(length - lease) > BORDERLINE * lease) {
                checks.add(() -> assertEquals(simulatedLosses, realLosses, "leaders lost at " + length + " ms"));
            }
        }
        System.out.printf("multiplier %d, ms to the step-down: real %s, simulated %s%n", multiplier,
                Arrays.toString(millis(real)), Arrays.toString(millis(simulated)));
        checks.forEach(Runnable::run);
        assertEquals(median(real), median(simulated), TOLERANCE * median(real), "median ms to the step-down");
    }

    private List<OptionalLong> stepDowns(String scenario, String backend) throws IOException {
        return LeaderPartitions
                .stepDowns(LeaderPartitions.run(folder, scenario, Map.of("cluster", backend, "probe.rate", "none")));
    }

    private static String scenario(int multiplier, List<Integer> lengths, int times) {
        int timeout = multiplier * 1000;
        StringBuilder text = new StringBuilder("topology: three-az\nsystem: openbao\ntimeouts: " + timeout + "-"
                + 2 * timeout + "\nworkload: {puts: 1, rate: 2}\nschedule:\n");
        int at = 2000;
        for (int length : lengths) {
            for (int i = 0; i < times; i++) {
                text.append("  - {at: " + at + "ms, fault: cut_off, target: leader, for: " + length + "ms}\n");
                boolean mayFailOver = length >= (1 - BORDERLINE) * multiplier * LEASE_MS;
                // The gap allows two election rounds. The odd 37 ms spread the partitions over the heartbeat interval.
                at += length + (mayFailOver ? 5 * timeout + 3000 : 1500) + 37 * multiplier;
            }
        }
        return text.toString();
    }

    private static long[] millis(List<OptionalLong> stepDowns) {
        return stepDowns.stream().flatMapToLong(OptionalLong::stream).map(TimeUnit.NANOSECONDS::toMillis).sorted()
                .toArray();
    }

    private static double median(List<OptionalLong> stepDowns) {
        long[] sorted = millis(stepDowns);
        return (sorted[sorted.length / 2] + sorted[(sorted.length - 1) / 2]) / 2.0;
    }
}
