package dev.longhaul.chaos.client.application;

import java.util.Map;
import java.util.TreeMap;
import dev.longhaul.results.record.Measurement.Requests;
import org.HdrHistogram.Histogram;

/** Counts requests and their latencies in constant memory. */
final class Tally {

    private final Histogram latencies = new Histogram(3);
    private final Map<String, Long> failures = new TreeMap<>();

    void add(Request request) {
        if (request.succeeded()) {
            add(request.age());
        } else if (!request.unsent()) {
            failures.merge(request.status(), 1L, Long::sum);
        }
    }

    void add(long latency) {
        latencies.recordValue(latency);
    }

    double mean() {
        return latencies.getMean();
    }

    /** Returns the failed requests by their status. */
    Map<String, Long> failures() {
        return new TreeMap<>(failures);
    }

    Requests summary() {
        long failed = failures.values().stream().mapToLong(Long::longValue).sum();
        return new Requests(latencies.getTotalCount(), failed, latencies.getValueAtPercentile(50),
                latencies.getValueAtPercentile(99));
    }
}
