package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/** Everything that was measured from one site to another. Every reader produces this form. */
final class Samples {
    private Collection<Sample> all;
    private final Set<String> files = new LinkedHashSet<>();
    private final int line;
    private final boolean log;

    /**
     * @param line where the first sample is
     * @param log whether the samples are raw measurements, as opposed to the one value that a table gives for a pair
     */
    Samples(String file, int line, boolean log) {
        files.add(file);
        this.line = line;
        this.log = log;
        all = log ? new PackedSamples() : new ArrayList<>();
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
            all = all.stream().sorted(Comparator.comparingDouble(Sample::seconds))
                    .collect(Collectors.toCollection(PackedSamples::new));
        }
    }

    Collection<Sample> all() {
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
        Map<Double, Double> replies = new HashMap<>();
        all.stream().filter(Sample::answered).forEach(one -> replies.merge(one.millis(), one.replies(), Double::sum));
        List<Double> sorted = replies.keySet().stream().sorted().toList();
        double left = sorted.stream().mapToDouble(replies::get).sum() / 2;
        for (int i = 0; i < sorted.size(); i++) {
            left -= replies.get(sorted.get(i));
            if (left <= 0) {
                return OptionalDouble.of((sorted.get(i) + sorted.get(left == 0 ? i + 1 : i)) / 2);
            }
        }
        return OptionalDouble.empty();
    }
}
