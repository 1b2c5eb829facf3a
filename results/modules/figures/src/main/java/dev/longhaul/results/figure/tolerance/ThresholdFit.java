package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.record.Measurement.Injection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/**
 * The chance of an election for each size of disturbance, given some injections of both outcomes.
 *
 * <p>The phase of a timer makes that chance rise along a ramp, whose center and width are unknown. This class averages
 * all ramps on a logarithmic grid, each weighted by how well it explains the injections. A few injections therefore
 * give a wide range, and one odd result does not decide it.
 */
final class ThresholdFit {
    /** Half the widths of the ramps, as logarithms of a ratio: from a sharp step to a factor of five. */
    private static final double[] HALF_WIDTHS = {0.01, 0.02, 0.04, 0.07, 0.12, 0.2, 0.33, 0.5, 0.8};
    private static final double STEP = 0.01;
    /** The chance that an injection has the wrong outcome for its size. */
    private static final double ACCIDENT = 0.005;
    private static final double LOG_ACCIDENT = Math.log(ACCIDENT);
    private static final double NEGLIGIBLE = 1e-5;
    private static final double REACH = 1;

    private final double first;
    /** The chance at each step of the grid. */
    private final double[] chances;
    private final List<Ramp> ramps = new ArrayList<>();

    private record Ramp(double center, double halfWidth, double weight) {}

    ThresholdFit(List<Injection> injections) {
        double[] sizes = injections.stream().mapToDouble(one -> Math.log(Math.max(1, one.size()))).toArray();
        first = DoubleStream.of(sizes).min().orElseThrow() - 2 * REACH;
        chances = new double[(int) ((DoubleStream.of(sizes).max().orElseThrow() + 2 * REACH - first) / STEP) + 1];
        int margin = (int) (REACH / STEP);
        double[][] logWeights = new double[HALF_WIDTHS.length][chances.length];
        double best = Double.NEGATIVE_INFINITY;
        for (int width = 0; width < HALF_WIDTHS.length; width++) {
            for (int center = margin; center < chances.length - margin; center++) {
                for (int at = 0; at < sizes.length; at++) {
                    double chance = ramp(sizes[at] - first - center * STEP, HALF_WIDTHS[width]);
                    logWeights[width][center] += log(injections.get(at).election() ? chance : 1 - chance);
                }
                best = Math.max(best, logWeights[width][center]);
            }
        }
        double total = 0;
        for (int width = 0; width < HALF_WIDTHS.length; width++) {
            for (int center = margin; center < chances.length - margin; center++) {
                double weight = Math.exp(logWeights[width][center] - best);
                if (weight > NEGLIGIBLE) {
                    total += weight;
                    ramps.add(new Ramp(first + center * STEP, HALF_WIDTHS[width], weight));
                    add(center, HALF_WIDTHS[width], weight);
                }
            }
        }
        for (int at = 0; at < chances.length; at++) {
            chances[at] = chances[at] / total + (at == 0 ? 0 : chances[at - 1]);
        }
    }

    private static double log(double chance) {
        return chance == 1 ? 0 : chance <= ACCIDENT ? LOG_ACCIDENT : Math.log(chance);
    }

    private static double ramp(double offset, double halfWidth) {
        return Math.max(0, Math.min(1, (offset + halfWidth) / (2 * halfWidth)));
    }

    /** Adds a ramp's rise at each step, which the constructor then sums up. */
    private void add(int center, double halfWidth, double weight) {
        int steps = (int) Math.round(halfWidth / STEP);
        for (int at = center - steps + 1; at <= center + steps; at++) {
            chances[at] += weight / (2 * steps);
        }
    }

    /** Returns equally likely ramps, by rising center. */
    List<DoubleUnaryOperator> ramps(int count) {
        double total = ramps.stream().mapToDouble(Ramp::weight).sum();
        List<DoubleUnaryOperator> chosen = new ArrayList<>();
        double sum = 0;
        for (Ramp one : ramps.stream().sorted(Comparator.comparingDouble(Ramp::center)).toList()) {
            sum += one.weight;
            while (chosen.size() + 0.5 < count * sum / total) {
                chosen.add(size -> ramp(Math.log(size) - one.center, one.halfWidth));
            }
        }
        return chosen;
    }

    double chance(double size) {
        return chances[(int) Math.max(0, Math.min(chances.length - 1, Math.round((Math.log(size) - first) / STEP)))];
    }

    /** Returns the size at which an election has a chance, which must lie between 0 and 1. */
    long size(double chance) {
        int at = 1;
        while (at < chances.length - 1 && chances[at] < chance) {
            at++;
        }
        double within = (chance - chances[at - 1]) / (chances[at] - chances[at - 1]);
        return Math.round(Math.exp(first + (at - 1 + within) * STEP));
    }
}
