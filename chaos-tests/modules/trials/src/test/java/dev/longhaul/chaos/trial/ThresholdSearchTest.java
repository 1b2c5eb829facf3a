package dev.longhaul.chaos.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement.Injection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search and its fit alone, so that many seeds are cheap. */
class ThresholdSearchTest {
    private static final int SEEDS = Integer.getInteger("calibration.cases", 20);
    private static final long MS = 1_000_000;

    /** @param spread the ratio of the ends of the range in which the chance of an election rises evenly */
    @ParameterizedTest
    @CsvSource({"1, 24, 1.2", "1.1, 24, 1.3", "1.3, 12, 2", "2, 24, 2.6", "2, 8, 4", "1.3, 4, 4"})
    void theIntervalContainsThePlantedThreshold(double spread, int injections, double widest) {
        int hits = 0;
        double[] widths = new double[SEEDS];
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            double from = 300 * MS * Math.pow(6, random.nextDouble());
            Tolerance found = search(injections, () -> from + (spread - 1) * from * random.nextDouble());
            double median = (1 + spread) / 2 * from;
            hits += found.low() <= median && median <= found.high() ? 1 : 0;
            widths[seed] = (double) found.high() / found.low();
        }
        Arrays.sort(widths);
        System.out.printf("spread %s, %d injections: %d of %d intervals contain it, median ratio of the ends %.2f%n",
                spread, injections, hits, SEEDS, widths[SEEDS / 2]);

        assertThat(hits).isGreaterThanOrEqualTo((int) Math.ceil(0.9 * SEEDS));
        assertThat(widths[SEEDS / 2]).isLessThan(widest);
    }

    private static Tolerance search(int injections, DoubleSupplier threshold) {
        ThresholdSearch search = new ThresholdSearch(10 * MS, 1000 * MS, 8000 * MS);
        List<Injection> seen = new ArrayList<>();
        for (int count = 0; count < injections; count++) {
            search.next(new Tolerance(DisturbanceKind.SILENCE, seen, false)).ifPresent(size -> seen.add(new Injection(0,
                    "c1", "t1", 0, DisturbanceKind.SILENCE, size, size >= threshold.getAsDouble(), false, -1)));
        }
        return new Tolerance(DisturbanceKind.SILENCE, seen, false);
    }
}
