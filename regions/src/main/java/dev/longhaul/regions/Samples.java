package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;

/** Everything that was measured from one site to another. Every reader produces this form. */
final class Samples {
    /** So many consecutive failed pings are an outage. Random loss of up to 70% almost never produces them. */
    private static final int OUTAGE = 20;

    private final List<Sample> all = new ArrayList<>();
    private final Set<String> files = new LinkedHashSet<>();
    private final int line;
    private final boolean log;

    /**
     * Packet counts.
     *
     * @param skipped failed pings that belong to an outage, and are in neither of the other counts
     */
    record Loss(double sent, double lost, double skipped) {}

    /**
     * @param line where the first sample is
     * @param log whether the samples are raw measurements, as opposed to the one value that a table gives for a pair
     */
    Samples(String file, int line, boolean log) {
        files.add(file);
        this.line = line;
        this.log = log;
    }

    Samples add(Sample sample) {
        all.add(sample);
        return this;
    }

    void addAll(Samples more) {
        all.addAll(more.all);
        files.addAll(more.files);
    }

    /** Exports often list the newest sample first. */
    void sortByTime() {
        if (all.stream().allMatch(sample -> Timestamps.hasDate(sample.seconds()))) {
            all.sort(Comparator.comparingDouble(Sample::seconds));
        }
    }

    List<Sample> all() {
        return all;
    }

    Set<String> files() {
        return files;
    }

    String file() {
        return files.iterator().next();
    }

    int line() {
        return line;
    }

    boolean isLog() {
        return log;
    }

    boolean answered() {
        return all.stream().anyMatch(Sample::answered);
    }

    /** The median RTT in milliseconds. A summary counts once for each of its replies. */
    OptionalDouble median() {
        List<Sample> sorted = all.stream().filter(Sample::answered).sorted(Comparator.comparingDouble(Sample::millis))
                .toList();
        double left = sorted.stream().mapToDouble(Sample::replies).sum() / 2;
        for (int i = 0; i < sorted.size(); i++) {
            left -= sorted.get(i).replies();
            if (left <= 0) {
                return OptionalDouble.of((sorted.get(i).millis() + sorted.get(left == 0 ? i + 1 : i).millis()) / 2);
            }
        }
        return OptionalDouble.empty();
    }

    Loss loss() {
        double sent = 0;
        double lost = 0;
        double skipped = 0;
        for (int i = 0; i < all.size();) {
            if (all.get(i).answered()) {
                sent += all.get(i).sent();
                lost += all.get(i++).lost();
                continue;
            }
            double failed = 0;
            boolean counted = true;
            for (; i < all.size() && !all.get(i).answered(); i++) {
                failed += Math.max(1, all.get(i).sent());
                counted &= all.get(i).sent() > 0;
            }
            if (counted && failed < OUTAGE) {
                sent += failed;
                lost += failed;
            } else {
                skipped += failed;
            }
        }
        return new Loss(sent, lost, skipped);
    }
}
