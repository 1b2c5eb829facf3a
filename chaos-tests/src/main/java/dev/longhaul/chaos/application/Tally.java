package dev.longhaul.chaos.application;

import dev.longhaul.results.record.Measurement.Requests;
import org.HdrHistogram.Histogram;

/** Counts requests and their latencies in constant memory. */
final class Tally {

    private final Histogram latencies = new Histogram(3);
    private long failed;

    void add(Request request) {
        if (request.succeeded()) {
            add(request.age());
        } else if (!request.unsent()) {
            failed++;
        }
    }

    void add(long latency) {
        latencies.recordValue(latency);
    }

    double mean() {
        return latencies.getMean();
    }

    Requests summary() {
        return new Requests(latencies.getTotalCount(), failed, latencies.getValueAtPercentile(50),
                latencies.getValueAtPercentile(99));
    }
}
