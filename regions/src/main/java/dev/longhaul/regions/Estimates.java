package dev.longhaul.regions;

import java.io.File;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Derives a topology's jitter, latency spikes and packet loss from the samples of the pairs that the topology uses.
 * Each method records in the topology's sources what its result rests on, or why the samples give no result.
 */
final class Estimates {
    private static final double HOUR = 3600;
    /** Pings that are farther apart, in seconds, miss most spikes. */
    private static final double DENSE = 5;
    /** A shorter log without a spike, in seconds, does not show that spikes are rare. */
    private static final double LONG_LOG = 12 * HOUR;
    /** So many pings without a loss put the loss below 1%, with 95% confidence. */
    private static final int MANY_PINGS = 300;
    private static final int FEW_SPIKES = 10;
    private static final int MOST_NAMED_FILES = 3;
    private static final String LOST = " of round trips lost, from ";

    private final Map<String, String> sources;
    private final List<String> nodes;
    private final Matrix matrix;
    private final Map<RegionPair, Samples> used = new LinkedHashMap<>();
    private final Map<RegionPair, Variation> logs = new LinkedHashMap<>();
    private final Map<RegionPair, Losses> losses = new LinkedHashMap<>();
    private final List<String> notes;
    private final boolean shortOutages;

    /** @param bursts whether the topology file models runs of losses itself */
    Estimates(Matrix matrix, List<String> nodes, List<String> clients, Map<String, String> sources, boolean bursts) {
        this.shortOutages = !bursts;
        this.sources = sources;
        this.nodes = nodes;
        this.matrix = matrix;
        this.notes = new ArrayList<>(matrix.notes());
        for (RegionPair pair : World.pairs(nodes, clients)) {
            if (!pair.from().equals(pair.to())) {
                matrix.samples(pair.from(), pair.to()).ifPresent(samples -> use(pair, samples));
            }
        }
        if (!logs.isEmpty()) {
            long values = used.size() - logs.size();
            String comments = matrix.provenance();
            sources.put("matrix", "measured: median RTT of each pair in " + basis(logs.keySet())
                    + (values == 0 ? "" : "; other pairs from " + files(used.values().stream().filter(s -> !s.isLog())))
                    + (comments.isEmpty() ? "" : "; " + comments));
        }
        if (!notes.isEmpty()) {
            sources.put("notes", String.join("; ", notes));
        }
    }

    private void use(RegionPair pair, Samples samples) {
        String link = " from " + pair.from() + " to " + pair.to();
        if (!samples.answered()) {
            notes.add("skipped " + name(samples.file()) + ":" + samples.line() + ", which has no reply" + link);
            return;
        }
        used.put(pair, samples);
        if (samples.isLog()) {
            logs.put(pair, new Variation(samples));
        }
        losses.put(pair, new Losses(samples, shortOutages));
        double skipped = losses.get(pair).outages().stream().mapToDouble(Losses.Gap::pings).sum();
        if (skipped > 0 && !shortOutages) {
            notes.add(count(skipped) + " failed sample" + (skipped == 1 ? "" : "s") + link
                    + " counted as an outage, which Longhaul does not simulate");
        }
    }

    /** Whether any RTT of the topology comes from raw measurements. */
    boolean hasLogs() {
        return !logs.isEmpty();
    }

    /** The median of the pairs' jitter shares. Requires {@link #hasLogs()}. */
    double jitter() {
        List<RegionPair> pairs = logs.keySet().stream().filter(pair -> logs.get(pair).jitter().isPresent()).toList();
        if (pairs.isEmpty()) {
            sources.put("jitter", "off: not measured, because no pair has " + Variation.LEAST_PINGS
                    + " single pings or their standard deviation");
            return 0;
        }
        double share = Variation.median(pairs.stream().mapToDouble(pair -> logs.get(pair).jitter().getAsDouble()));
        sources.put("jitter", "measured: " + number(100 * share) + "% of the one-way delay, from " + basis(pairs));
        return share;
    }

    /** One law for the spikes of all pairs of nodes. Requires {@link #hasLogs()}. */
    Episodes episodes() {
        List<RegionPair> between = logs.keySet().stream()
                .filter(pair -> nodes.contains(pair.from()) && nodes.contains(pair.to())).toList();
        List<RegionPair> pairs = between.stream().filter(pair -> logs.get(pair).seconds() > 0).toList();
        if (pairs.isEmpty()) {
            return noEpisodes(between.stream().anyMatch(pair -> logs.get(pair).pings() >= Variation.LEAST_PINGS)
                    ? "the pings have no usable times. Use ping -D, or add 'interval: 1s' to the file's entry"
                    : "no pair of nodes has " + Variation.LEAST_PINGS + " single pings");
        }
        List<Variation> watched = pairs.stream().map(logs::get).toList();
        double seconds = watched.stream().mapToDouble(Variation::seconds).sum();
        double interval = watched.stream().mapToDouble(Variation::interval).max().orElseThrow();
        DoubleSummaryStatistics factors = watched.stream().flatMap(log -> log.factors().stream())
                .mapToDouble(factor -> Math.min(100, factor)).summaryStatistics();
        long spikes = factors.getCount();
        if (spikes == 0 && interval <= DENSE && seconds >= LONG_LOG) {
            sources.put("episodes", "measured: no spike in " + basis(pairs));
            return Episodes.NONE;
        }
        if (spikes == 0) {
            return noEpisodes("the log has no spike, but is too " + (interval > DENSE ? "sparse" : "short")
                    + " to rule spikes out: " + basis(pairs));
        }
        double duration = watched.stream().mapToDouble(Variation::slowSeconds).sum() / spikes;
        if (interval > DENSE && duration < 2 * interval) {
            return noEpisodes("pings that are " + span(interval) + " apart do not show how long a spike lasts. The log"
                    + " has " + spikes(spikes) + ", with RTTs of up to " + slowest(pairs));
        }
        // A ping crosses both directions, and each direction has its own spikes.
        double perHour = Math.min(HOUR, spikes / (2 * seconds / HOUR));
        sources.put("episodes", "measured: " + number(perHour) + " per hour and direction, mean duration "
                + span(duration) + ", factor " + range(factors, "") + ", from " + spikes(spikes)
                + (spikes < FEW_SPIKES ? " (a rough estimate)" : "") + " with RTTs of up to " + slowest(pairs) + " in "
                + basis(pairs));
        return new Episodes(perHour, Math.max(1, Math.round(duration * 1e9)), factors.getMin(), factors.getMax());
    }

    private Episodes noEpisodes(String reason) {
        sources.put("episodes", "off: not measured, because " + reason);
        return Episodes.NONE;
    }

    /** The silences that the logs show. */
    Exposure exposure() {
        Map<RegionPair, Losses> split = shortOutages ? losses : Map.of();
        OutageGroups found = new OutageGroups(split);
        if (!found.groups().isEmpty()) {
            sources.put("outages", found.source());
        }
        return new Exposure(PingExposure.of(found, split, nodes), List.of());
    }

    /** The loss of each direction. A ping is lost if either direction loses it, so both get an equal part. */
    Map<RegionPair, Double> loss() {
        Map<RegionPair, Losses> counts = new LinkedHashMap<>(losses);
        counts.values().removeIf(loss -> loss.sent() == 0);
        counts.keySet().removeIf(pair -> matrix.ignoresLoss(used.get(pair)));
        Map<RegionPair, Double> loss = new LinkedHashMap<>();
        DoubleSummaryStatistics percents = new DoubleSummaryStatistics();
        counts.forEach((pair, there) -> {
            RegionPair reverse = new RegionPair(pair.to(), pair.from());
            Losses back = counts.getOrDefault(reverse, there);
            double share = (there.lost() + back.lost()) / (there.sent() + back.sent());
            percents.accept(100 * share);
            if (share > 0) {
                loss.put(pair, World.lossEachWay(share));
                loss.put(reverse, loss.get(pair));
            }
        });
        if (!loss.isEmpty()) {
            sources.put("loss",
                    "measured: " + range(percents, "%") + LOST + basis(counts.keySet()));
        } else if (hasLogs() && !counts.isEmpty()) {
            sources.put("loss", (counts.values().stream().allMatch(count -> count.sent() >= MANY_PINGS)
                    ? "measured: no loss in "
                    : "off: not measured, because the log has no loss, but is too short to rule loss out: ")
                    + basis(counts.keySet()));
        }
        return loss;
    }

    /** For example "a.txt, b.txt (n = 3,600 per pair, over 1 h, starting 2026-03-02)". */
    private String basis(Collection<RegionPair> pairs) {
        List<Samples> all = pairs.stream().map(used::get).toList();
        DoubleSummaryStatistics dated = samples(pairs).mapToDouble(Sample::seconds).filter(Timestamps::hasDate)
                .summaryStatistics();
        double seconds = dated.getCount() > 0
                ? dated.getMax() - dated.getMin()
                : pairs.stream().filter(logs::containsKey).mapToDouble(pair -> logs.get(pair).seconds()).max()
                        .orElse(0);
        DoubleSummaryStatistics sizes = all.stream()
                .mapToDouble(samples -> samples.all().stream().mapToDouble(one -> Math.max(1, one.sent())).sum())
                .summaryStatistics();
        return files(all.stream()) + " (n = " + count(sizes.getMin())
                + (sizes.getMin() == sizes.getMax() ? "" : " to " + count(sizes.getMax())) + " per pair"
                + (seconds > 0 ? ", over " + span(seconds) : "")
                + (dated.getCount() > 0
                        ? ", starting "
                                + LocalDate.ofInstant(Instant.ofEpochSecond((long) dated.getMin()), ZoneOffset.UTC)
                        : "")
                + ")";
    }

    private Stream<Sample> samples(Collection<RegionPair> pairs) {
        return pairs.stream().flatMap(pair -> used.get(pair).all().stream());
    }

    private String slowest(Collection<RegionPair> pairs) {
        return count(samples(pairs).filter(Sample::answered).mapToDouble(Sample::millis).max().orElseThrow()) + " ms";
    }

    private static String files(Stream<Samples> samples) {
        List<String> files = samples.flatMap(one -> one.files().stream()).distinct().map(Estimates::name)
                .toList();
        return files.size() <= MOST_NAMED_FILES
                ? String.join(", ", files)
                : files.get(0) + " and " + (files.size() - 1) + " other files";
    }

    /** The sources repeat each file several times, so they omit its directory. */
    private static String name(String file) {
        return new File(file).getName();
    }

    private static String spikes(long count) {
        return count(count) + (count == 1 ? " spike" : " spikes");
    }

    private static String range(DoubleSummaryStatistics values, String unit) {
        String least = number(values.getMin()) + unit;
        String most = number(values.getMax()) + unit;
        return least.equals(most) ? least : least + " to " + most;
    }

    static String span(double seconds) {
        return seconds < 60
                ? number(seconds) + " s"
                : seconds < HOUR ? number(seconds / 60) + " min" : number(seconds / HOUR) + " h";
    }

    private static String count(double count) {
        return String.format(Locale.ROOT, "%,d", Math.round(count));
    }

    private static String number(double value) {
        return new BigDecimal(value, new MathContext(value < 10 ? 2 : 3)).stripTrailingZeros().toPlainString();
    }
}
