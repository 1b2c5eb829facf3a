package dev.longhaul.results.page.export;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.ApplicationFigures;
import dev.longhaul.results.record.Measurement.Latency;
import java.util.Locale;

/** The latency and throughput of each operation in {@code metrics.json}. */
final class ApplicationExport {

    private ApplicationExport() {
    }

    static void addTo(ObjectNode configuration, ApplicationFigures figures) {
        for (Latency one : figures.latencies()) {
            ObjectNode node = configuration.withArray("operationLatency").addObject().put("operation", one.operation())
                    .put("client", one.client()).put("mode", one.mode().name().toLowerCase(Locale.ROOT))
                    .put("n", one.requests().succeeded()).put("failed", one.requests().failed())
                    .put("p50", one.requests().p50()).put("p99", one.requests().p99());
            figures.roundTrips(one).filter(any -> figures.nearest().contains(one))
                    .ifPresent(trips -> node.put(trips.upperBound() ? "maxRoundTrips" : "roundTrips", trips.count()));
        }
        figures.capacities().forEach(one -> configuration.withArray("throughput").addObject().put("load", one.load())
                .put("rate", one.rate()).put("lowerBound", one.lowerBound())
                .put("limit", one.limit().name().toLowerCase(Locale.ROOT)));
    }
}
