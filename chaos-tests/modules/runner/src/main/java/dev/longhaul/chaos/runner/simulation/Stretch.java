package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a cell that can be measured apart from the rest: each cluster draws from streams of its own.
 *
 * @param series the trials of kinds that share clusters, or of one disturbance, by their order; the last is all that runs without a fault. -1: all
 * @param from first round of trials, where a cluster begins
 * @param to end of these rounds
 * @param trials of the cell that come before: names of trials and clusters are written by clients, and long ones take longer on a narrow link
 * @param clusters that come before
 */
public record Stretch(int series, int from, int to, int trials, int clusters) {
    /** All of a cell. */
    static final Stretch WHOLE = new Stretch(-1, 0, Integer.MAX_VALUE, 0, 0);
    /** So many rounds take far longer than to hand them out. */
    private static final int LENGTH = 10 * Twin.A_CLUSTER;

    /** The stretches of a cell: one where it is small, or where it ends when it is precise enough, which only all trials before tell. */
    public static List<Stretch> of(Extent extent) {
        if (extent.precision() > 0 || extent.most() <= LENGTH) {
            return List.of(WHOLE);
        }
        List<Integer> kinds = new ArrayList<>(extent.rounds().stream().map(List<TrialKind>::size).toList());
        extent.disturbances().forEach(disturbance -> kinds.add(1));
        List<Stretch> all = new ArrayList<>();
        int trials = 0;
        int clusters = 0;
        for (int series = 0; series < kinds.size(); series++) {
            int each = Twin.A_CLUSTER / kinds.get(series);
            for (int from = 0; from < extent.most(); from += LENGTH) {
                all.add(new Stretch(series, from, from + LENGTH, trials + from * kinds.get(series),
                        clusters + from / each));
            }
            trials += extent.most() * kinds.get(series);
            clusters += (extent.most() + each - 1) / each;
        }
        if (extent.quiet() > 0 || extent.writes() > 0) {
            all.add(new Stretch(kinds.size(), 0, Integer.MAX_VALUE, trials, clusters));
        }
        return List.copyOf(all);
    }

    boolean isOf(int other) {
        return series < 0 || series == other;
    }
}
