package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.record.ExposureRecord.Bin;
import dev.longhaul.results.record.ExposureRecord.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Disturbances that follow each other closely. The first may move the leader away from the others, and together they
 * are only one observation.
 *
 * @param count how often it occurred; 1 if it has a start
 */
record Episode(List<Hit> hits, double count, OptionalLong start) {
    static final double GAP = 60e9;
    /** Trouble that never ends would otherwise be a single observation. */
    private static final double MAX_LENGTH = 3600e9;

    /** One disturbance: the index of its series, its start within the episode, and the bounds of its length. */
    record Hit(int series, long start, long shortest, long longest) {
        Hit at(long time) {
            return new Hit(series, time, shortest, longest);
        }
    }

    /** Joins the relevant disturbances, in order. Those without a time come first, and each is an episode by itself. */
    static List<Episode> of(List<Series> all, Predicate<Hit> relevant) {
        Map<Hit, Double> counts = new LinkedHashMap<>();
        List<Hit> timed = new ArrayList<>();
        for (int series = 0; series < all.size(); series++) {
            for (Bin bin : all.get(series).bins()) {
                Hit hit = new Hit(series, 0, bin.shortest(), bin.longest());
                if (relevant.test(hit)) {
                    bin.starts().forEach(start -> timed.add(hit.at(start)));
                    counts.merge(hit, bin.count() - bin.starts().size(), Double::sum);
                }
            }
        }
        List<Episode> episodes = new ArrayList<>(counts.entrySet().stream().filter(one -> one.getValue() > 0)
                .map(one -> new Episode(List.of(one.getKey()), one.getValue(), OptionalLong.empty())).toList());
        timed.sort(Comparator.comparingLong(Hit::start));
        int next = 0;
        while (next < timed.size()) {
            List<Hit> hits = new ArrayList<>();
            long begun = timed.get(next).start;
            double end = begun;
            while (next < timed.size() && timed.get(next).start < Math.min(end + GAP, begun + MAX_LENGTH)) {
                Hit one = timed.get(next++);
                hits.add(one.at(one.start - begun));
                end = Math.max(end, (double) one.start + one.longest);
            }
            episodes.add(new Episode(hits, 1, OptionalLong.of(begun)));
        }
        return episodes;
    }

    /** Returns the same number for the same episode in every configuration. */
    long seed() {
        return hits.stream().flatMapToLong(hit -> LongStream.of(hit.series, hit.start + hit.shortest, hit.longest))
                .reduce(start.orElse(0), (hash, part) -> new SplittableRandom(hash + part).nextLong());
    }
}
