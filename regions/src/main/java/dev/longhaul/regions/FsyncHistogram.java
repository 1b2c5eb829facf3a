package dev.longhaul.regions;

import dev.longhaul.regions.Exposure.Bin;
import dev.longhaul.text.TimeUnits;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import java.io.File;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads one histogram of fsync times from a scrape in Prometheus's text format. */
final class FsyncHistogram {
    private static final String ETCD = "etcd_disk_wal_fsync_duration_seconds";
    private static final String BUCKET = "_bucket";
    /** Buckets that end below this, in nanoseconds, hold ordinary fsyncs, which no election timeout notices. */
    static final long STALL = 100_000_000;
    private static final int MOST_BUCKETS = 1000;
    private static final int MOST_LINE = 10_000;
    private static final int MOST_HINTS = 5;
    /** Labels, a value, and perhaps a timestamp and an OpenMetrics exemplar. */
    private static final Pattern LINE = Pattern.compile(
            "\\s*\\{((?:[^\"}]++|\"(?:[^\"\\\\]++|\\\\.)*+\")*+)}\\s*(\\S+)(?:\\s+[-\\d.eE+]+)?(?:\\s+#.*)?");
    private static final Pattern LABEL = Pattern
            .compile("\\G\\s*(\\w+)\\s*=\\s*\"((?:[^\"\\\\]++|\\\\.)*+)\"\\s*,?\\s*");
    private static final Pattern NUMBER = Pattern.compile("\\+?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,3})?");

    private final String file;
    private final String metric;
    private final Map<String, String> wanted = new LinkedHashMap<>();
    private final Set<String> otherMetrics = new TreeSet<>();
    /** By upper bound, in the metric's unit. */
    private final TreeMap<Double, Bucket> buckets = new TreeMap<>();
    private final double unit;
    private Map<String, String> labels;
    private int line;
    private boolean hasSummary;
    private boolean hasMetric;

    private record Bucket(double cumulative, int line) {}

    /** @param entry the topology's entry, which selects the series */
    FsyncHistogram(Fields entry, ProfileFiles.Found found) {
        file = found.label();
        metric = entry.has("metric") ? entry.text("metric").replaceFirst(BUCKET + "$", "") : ETCD;
        if (entry.has("labels")) {
            Fields given = entry.fields("labels");
            given.keys().forEach(key -> wanted.put(key, given.text(key)));
        }
        found.forEachLine(this::read);
        if (buckets.isEmpty() && hasSummary && !hasMetric && otherMetrics.isEmpty()) {
            throw new ProfileException(file + ": the file has summaries, but no histogram of fsync times. OpenBao,"
                    + " Vault and Consul export only quantiles, which do not count stalls. Measure the disk with"
                    + " 'longhaul record' instead.");
        }
        if (buckets.isEmpty()) {
            throw new ProfileException(file + ": no line has " + metric + BUCKET
                    + (wanted.isEmpty() ? "" : " with the labels " + wanted)
                    + ". Save the output of the product's /metrics endpoint, and name its histogram with 'metric'"
                    + (otherMetrics.isEmpty() ? "." : " (found: " + String.join(", ", otherMetrics) + ")."));
        }
        unit = unit(entry);
        check();
    }

    private double unit(Fields entry) {
        String name = entry.has("unit")
                ? entry.word("unit", List.of("s", "ms", "us", "ns"))
                : metric.substring(metric.lastIndexOf('_') + 1);
        if (!TimeUnits.has(name)) {
            throw entry.error("metric", "the name does not end in a unit of time. Add 'unit' with s, ms, us or ns.");
        }
        return TimeUnits.nanos(name).doubleValue();
    }

    private void read(String raw) {
        line++;
        String text = raw.strip();
        String name = text.split("[{\\s]", 2)[0];
        if (!name.equals(metric + BUCKET)) {
            // Every Go program exports a summary of its garbage collections.
            hasSummary |= text.contains("quantile=") && !name.startsWith("go_");
            if (name.endsWith(BUCKET) && name.contains("sync") && otherMetrics.size() < MOST_HINTS) {
                otherMetrics.add(name.substring(0, name.length() - BUCKET.length()));
            }
            return;
        }
        hasMetric = true;
        Matcher sample = LINE.matcher(text.substring(name.length()));
        Map<String, String> own = text.length() <= MOST_LINE && sample.matches() ? labels(sample.group(1)) : Map.of();
        if (!own.containsKey("le")) {
            throw error(line, "invalid bucket. Expected a line such as " + name + "{le=\"0.128\"} 42.");
        }
        String bound = own.remove("le");
        if (own.entrySet().containsAll(wanted.entrySet())) {
            add(own, bound.matches("(?i)\\+?inf") ? Double.POSITIVE_INFINITY : number(bound), number(sample.group(2)));
        }
    }

    private static Map<String, String> labels(String text) {
        Map<String, String> found = new TreeMap<>();
        for (Matcher label = LABEL.matcher(text); label.find();) {
            found.put(label.group(1), label.group(2));
        }
        return found;
    }

    private double number(String text) {
        if (!NUMBER.matcher(text).matches() || Double.isInfinite(Double.parseDouble(text))) {
            throw error(line, "invalid number '" + text + "'. Bounds and counts must be finite and at least 0.");
        }
        return Double.parseDouble(text);
    }

    private void add(Map<String, String> own, double bound, double cumulative) {
        if (labels != null && !labels.equals(own)) {
            // A sum would multiply one disk's rate by the number of disks.
            throw error(line, "the file has several series of " + metric + ", such as " + labels + " and " + own
                    + ". Select one disk's series in the topology file, as in 'labels: {NAME: VALUE}'.");
        }
        labels = own;
        if (buckets.put(bound, new Bucket(cumulative, line)) != null) {
            throw error(line, "this bucket occurs twice. Keep only one scrape in the file.");
        }
        if (buckets.size() > MOST_BUCKETS) {
            throw error(line, "the histogram has more than " + MOST_BUCKETS + " buckets. Export fewer.");
        }
    }

    private void check() {
        Bucket last = buckets.lastEntry().getValue();
        if (!buckets.lastKey().isInfinite()) {
            throw error(last.line, "the bucket le=\"+Inf\" is missing, so the longest stalls are unknown. Save the"
                    + " whole histogram.");
        }
        double below = 0;
        for (Bucket bucket : buckets.values()) {
            if (bucket.cumulative < below) {
                throw error(bucket.line, "this count is lower than that of a smaller bucket. Buckets must be"
                        + " cumulative, and come from one scrape.");
            }
            below = bucket.cumulative;
        }
        if (last.cumulative == 0) {
            throw error(last.line, "the histogram has no fsyncs. Scrape a node that has been running for some days.");
        }
    }

    /** The buckets that can hold stalls. */
    List<Bin> stalls() {
        List<Bin> bins = new ArrayList<>();
        long lower = 0;
        double below = 0;
        for (Map.Entry<Double, Bucket> bucket : buckets.entrySet()) {
            long upper = Math.round(bucket.getKey() * unit);
            double count = bucket.getValue().cumulative - below;
            if (count > 0 && upper >= STALL) {
                bins.add(new Bin(lower, upper, count));
            }
            lower = upper;
            below = bucket.getValue().cumulative;
        }
        return bins;
    }

    String source() {
        return String.format(Locale.ROOT, "%s in %s (n = %,.0f fsyncs; buckets that end below %d ms are not stalls)",
                metric, new File(file).getName(), buckets.lastEntry().getValue().cumulative, STALL / 1_000_000);
    }

    private ProfileException error(int at, String message) {
        return new ProfileException(file + ":" + at + ": " + message);
    }
}
