package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.record.ExposureRecord.Series;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;

/**
 * Follows the leader through the recorded episodes in their real order, as if the recording repeated. If backups visit
 * the sites in turn, a deposed leader often moves to a site whose turn is still to come.
 */
final class Chronology {
    /** Sources count as simultaneous if each covers this share of the whole recording. */
    private static final double OVERLAP = 0.95;

    /** The years before each episode, since the previous one. */
    private final double[] gaps;
    private final boolean simultaneous;

    /** @param episodes those with a time, in order */
    Chronology(List<Episode> episodes, List<Series> series) {
        long[] starts = episodes.stream().mapToLong(episode -> episode.start().orElseThrow()).toArray();
        LongSummaryStatistics periods = episodes.stream().flatMap(episode -> episode.hits().stream())
                .mapToLong(hit -> series.get(hit.series()).period()).summaryStatistics();
        double span = starts.length == 0 ? 0 : (double) starts[starts.length - 1] - starts[0];
        double cycle = Math.max(periods.getMax(), span + Episode.GAP);
        gaps = IntStream.range(0, starts.length)
                .mapToDouble(at -> (at == 0 ? cycle - span : (double) starts[at] - starts[at - 1]) / Forecast.YEAR)
                .toArray();
        simultaneous = periods.getMin() >= OVERLAP * cycle;
    }

    /** Returns whether all sources ran at the same time. Otherwise a site may look calm while nothing watched it. */
    boolean isSimultaneous() {
        return simultaneous;
    }

    /**
     * Returns, for each episode and site, the chance that the leader is there when the episode begins, divided by the
     * site's share of the time. A chain whose rows have these factors has the same long-run rates as the walk.
     *
     * @param episodes the moves of each episode
     * @param background the yearly moves that have no time
     * @param first the chance of each site to have the leader at first
     */
    double[][] presence(List<Chain> episodes, Chain background, double[] first) {
        double[][] presence = new double[gaps.length][];
        double[] leader = first;
        // The first lap finds where the end of the recording leaves the leader.
        for (int lap = 0; lap < 2; lap++) {
            for (int at = 0; at < gaps.length; at++) {
                presence[at] = background.drift(leader, gaps[at]);
                leader = episodes.get(at).move(presence[at]);
            }
        }
        double cycle = Arrays.stream(gaps).sum();
        for (int site = 0; site < first.length; site++) {
            double share = 0;
            for (int at = 0; at < gaps.length; at++) {
                share += presence[at][site] * gaps[at] / cycle;
            }
            for (double[] chances : presence) {
                chances[site] /= share;
            }
        }
        return presence;
    }
}
