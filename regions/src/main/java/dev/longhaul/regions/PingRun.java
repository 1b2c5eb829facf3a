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

    /** The pings that a late reply can still change, by sequence number without the 16-bit wraparound. */
    private final TreeMap<Long, Sample> pings = new TreeMap<>();
    private final PackedSamples settled = new PackedSamples();
    /** The sequence number after the last settled ping. */
    private long settledEnd;

    PingRun(List<String> names, int line) {
        this.names = names;
        this.line = line;
    }

    boolean hasPings() {
        return !pings.isEmpty() || !settled.isEmpty();
    }

    boolean hasCounts() {
        return !Double.isNaN(sent);
    }

    boolean hasMean() {
        return mean > 0;
    }

    /** The sequence number of the next ping, for tools that print none. */
    long next() {
        return pings.isEmpty() ? settledEnd : pings.lastKey() + 1;
    }

    /** Whether a ping with this sequence number can be part of this run. */
    boolean accepts(long sequence) {
        long position = unwrapped(sequence);
        Sample before = pings.get(position);
        return !hasCounts() && (before == null || !before.answered()) && position > next() - MOST_LATE
                && isOpen(position);
    }

    /** A late reply replaces the timeout that was printed for it. */
    void add(long sequence, Sample ping) {
        if (isOpen(unwrapped(sequence))) {
            pings.merge(unwrapped(sequence), ping, (before, now) -> before.answered() ? before : now);
        }
        settle(MOST_LATE);
    }

    private boolean isOpen(long position) {
        return settled.isEmpty() || position >= settledEnd;
    }

    /** Packs all pings except this many of the latest. */
    void settle(int keep) {
        while (pings.size() > keep) {
            Map.Entry<Long, Sample> oldest = pings.pollFirstEntry();
            if (!settled.isEmpty() && oldest.getKey() > settledEnd) {
                settled.add(Sample.failed(oldest.getKey() - settledEnd));
            }
            settled.add(oldest.getValue());
            settledEnd = oldest.getKey() + 1;
        }
    }

    private long unwrapped(long sequence) {
        return hasPings() ? next() - 1 + (short) (sequence - next() + 1) : sequence;
    }

    /** @param interval seconds between two pings, as the user gave them; NaN if unknown */
    Samples samples(String file, double interval) {
        Samples samples = new Samples(file, line, true);
        settle(0);
        long replies = settled.stream().filter(Sample::answered).count();
        // In a shortened listing, the missing replies were not lost. The summary still covers the whole run.
        if (hasCounts() && replies < received && hasMean()) {
            return samples.add(Sample.summary(sent, received, least, mean, deviation));
        }
        if (!hasCounts() && !hasPings()) {
            return samples.add(Sample.value(mean));
        }
        double step = Double.isNaN(interval) && sent > 1 ? elapsed / (sent - 1) : interval;
        double listed = 0;
        for (Sample ping : settled) {
            samples.add(ping.answered() && Double.isNaN(ping.seconds())
                    ? Sample.ping(listed * step, ping.millis())
                    : ping);
            listed += ping.sent();
        }
        double unlisted = sent - received - (listed - replies);
        return unlisted > 0 ? samples.add(Sample.failed(unlisted)) : samples;
    }
}
