package dev.longhaul.results.page.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.WriteStop;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.DistanceCurve;
import dev.longhaul.results.verdict.DistanceCurve.Reach;
import dev.longhaul.results.verdict.DistanceRule.Judged;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The results by distance, of a run or of {@code longhaul distance}. Times are in nanoseconds. */
public final class DistanceJson {
    public static final String FILE = "distance.json";
    private static final int FORMAT = 1;

    private DistanceJson() {
    }

    public static String of(List<DistanceCurve> curves) {
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("format", FORMAT);
        ArrayNode candidates = root.putArray("candidates");
        curves.forEach(curve -> candidate(candidates.addObject(), curve));
        return root.toPrettyString().replace(System.lineSeparator(), "\n") + "\n";
    }

    private static void candidate(ObjectNode node, DistanceCurve curve) {
        Cell cell = curve.cell();
        // A curve of 'longhaul distance' spans topologies of its own making.
        if (curve.ownRtt() > 0) {
            node.put("ownRtt", curve.ownRtt());
        }
        node.put("system", cell.system()).put("timeoutMin", cell.timeouts().min())
                .put("timeoutMax", cell.timeouts().max()).put("heartbeat", cell.timeouts().heartbeat())
                .put("adaptive", cell.timeouts().adaptive()).put("protection", cell.protection());
        Reach reach = curve.reach();
        reach.holds().ifPresent(rtt -> place(node.putObject("holds"), rtt, !reach.holdsInTrials()));
        place(node, "undecided", reach.open());
        place(node, "breaks", reach.broken());
        ArrayNode points = node.putArray("points");
        curve.points().forEach(point -> point(points.addObject(), point));
    }

    private static void place(ObjectNode parent, String key, Optional<Judged> judged) {
        judged.map(Judged::point).ifPresent(point -> place(parent.putObject(key), point.rtt(), point.simulated()));
    }

    private static void place(ObjectNode node, long rtt, boolean simulated) {
        node.put("rtt", rtt).put("simulated", simulated);
    }

    private static void point(ObjectNode node, Judged judged) {
        DistancePoint point = judged.point();
        place(node, point.rtt(), point.simulated());
        ArrayNode missed = node.putArray("missed");
        judged.missed().forEach(criterion -> missed.add(criterion.key()));
        ArrayNode doubted = node.putArray("doubted");
        judged.doubted().stream().sorted().forEach(topic -> doubted.add(topic.name().toLowerCase(Locale.ROOT)));
        node.put("elections", point.elections().events()).put("observed", point.elections().nanos())
                .put("excusedElections", point.steadyState().machine());
        point.lostSites().forEach(node.putArray("lostSites")::add);
        point.untestedSite().ifPresent(site -> node.put("untestedSite", site));
        node.set("timeToLeader", MetricsJson.sample(point.timeToLeader(false)));
        node.set("writeDowntime", MetricsJson.sample(point.downtime()));
        point.stop().ifPresent(stop -> stop(node.putObject("writesStopped"), stop));
        if (point.splitBrain().measured()) {
            node.put("splitBrain", point.splitBrain().times().longest());
        }
        if (point.silence().measured()) {
            node.putObject("silence").put("value", point.silence().value()).put("beyond", point.silence().beyond());
        }
        if (point.forecast().measured()) {
            node.put("forecast", point.forecast().value());
        }
        ArrayNode writes = node.putArray("writes");
        point.figures().writeLatencies().forEach(route -> writes.addObject().put("client", route.client())
                .put("leader", route.leader()).set("latency", MetricsJson.sample(route.latency())));
    }

    private static void stop(ObjectNode node, WriteStop stop) {
        node.put("site", stop.site().region()).put("losses", stop.site().losses())
                .put("unserved", stop.site().unserved()).put("waited", stop.waited());
        stop.lease().ifPresent(lease -> node.put("lease", lease.length()).put("quorumRtt", lease.quorumRtt()));
    }
}
