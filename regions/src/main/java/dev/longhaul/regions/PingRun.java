package dev.longhaul.regions;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What one invocation of a tool printed about one target: replies, a summary, or both. */
final class PingRun {
    /** A reply that is so many sequence numbers behind belongs to a new run. */
    private static final int MOST_LATE = 1000;

    /** The target's name and address, as far as the output gives them. */
    final List<String> names;
    final int line;
    /** The host that sent the pings; empty if the output does not say. */
    String origin = "";
    double sent = Double.NaN;
    double received = Double.NaN;
    /** Error messages that the summary counts as replies. */
    int errors;
    double least = Double.NaN;
    double mean = Double.NaN;
    double deviation = Double.NaN;
    /** Seconds from the first ping to the last. */
    double elapsed = Double.NaN;

    /** By sequence number, without the 16-bit wraparound. */
    private final TreeMap<Long, Sample> pings = new TreeMap<>();

    PingRun(List<String> names, int line) {
        this.names = names;
        this.line = line;
    }

    boolean hasPings() {
        return !pings.isEmpty();
    }

    boolean hasCounts() {
        return !Double.isNaN(sent);
    }

    boolean hasMean() {
        return mean > 0;
    }

    /** The sequence number of the next ping, for tools that print none. */
    long next() {
        return pings.isEmpty() ? 0 : pings.lastKey() + 1;
    }

    /** Whether a ping with this sequence number can be part of this run. */
    boolean accepts(long sequence) {
        long position = unwrapped(sequence);
        Sample before = pings.get(position);
        return !hasCounts() && (before == null || !before.answered()) && position > next() - MOST_LATE;
    }

    /** A late reply replaces the timeout that was printed for it. */
    void add(long sequence, Sample ping) {
        pings.merge(unwrapped(sequence), ping, (before, now) -> before.answered() ? before : now);
    }

    private long unwrapped(long sequence) {
        return pings.isEmpty() ? sequence : pings.lastKey() + (short) (sequence - pings.lastKey());
    }

    /** @param interval seconds between two pings, as the user gave them; NaN if unknown */
    Samples samples(String file, double interval) {
        Samples samples = new Samples(file, line, true);
        long replies = pings.values().stream().filter(Sample::answered).count();
        // In a shortened listing, the missing replies were not lost. The summary still covers the whole run.
        if (hasCounts() && replies < received && hasMean()) {
            return samples.add(Sample.summary(sent, received, least, mean, deviation));
        }
        if (!hasCounts() && !hasPings()) {
            return samples.add(Sample.value(mean));
        }
        double step = Double.isNaN(interval) && sent > 1 ? elapsed / (sent - 1) : interval;
        long expected = pings.isEmpty() ? 0 : pings.firstKey();
        for (Map.Entry<Long, Sample> entry : pings.entrySet()) {
            Sample ping = entry.getValue();
            if (entry.getKey() > expected) {
                samples.add(Sample.failed(entry.getKey() - expected));
            }
            samples.add(ping.answered() && Double.isNaN(ping.seconds())
                    ? Sample.ping((entry.getKey() - pings.firstKey()) * step, ping.millis())
                    : ping);
            expected = entry.getKey() + 1;
        }
        double unlisted = sent - received - (pings.isEmpty() ? 0 : next() - pings.firstKey() - replies);
        return unlisted > 0 ? samples.add(Sample.failed(unlisted)) : samples;
    }
}
