package dev.longhaul.results.report.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.decision.Interruptions;
import java.util.Optional;
import org.apiguardian.api.API;

/** How long the clients of a cell could not write, and not read, after a failure, for {@code metrics.json}. */
@API(status = API.Status.INTERNAL)
public final class MetricsUnserved {
    private MetricsUnserved() {
    }

    public static void add(ObjectNode cell, Optional<Interruptions> interruptions) {
        ArrayNode regions = cell.putArray("unserved");
        ArrayNode nodes = cell.putArray("nodesLost");
        interruptions.ifPresent(all -> {
            all.regions()
                    .forEach(one -> MetricsDecision.gap(regions.addObject().put("regionHit", one.hit()), one.gap()));
            all.nodes().forEach(one -> {
                ObjectNode lost = nodes.addObject().put("kind", one.fault().name()).put("region", one.region());
                ArrayNode ids = lost.putArray("nodes");
                one.nodes().forEach(ids::add);
                ArrayNode clients = lost.putArray("unserved");
                one.gaps().forEach(gap -> MetricsDecision.gap(clients.addObject(), gap));
            });
        });
    }
}
