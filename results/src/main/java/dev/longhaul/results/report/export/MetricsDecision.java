package dev.longhaul.results.report.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Gap;
import dev.longhaul.results.decision.Interruptions;
import dev.longhaul.results.decision.RegionTraffic;
import dev.longhaul.results.decision.Withdrawn.Meanwhile;
import java.util.List;
import java.util.OptionalDouble;

/** The figures of the decision page in {@code metrics.json}. */
final class MetricsDecision {
    private MetricsDecision() {
    }

    static void add(ObjectNode cell, Choice choice) {
        ObjectNode node = cell.putObject("decision");
        gaps(node.putArray("gaps"), choice.gaps());
        gaps(node.putArray("returns"), choice.returns());
        ObjectNode after = node.putObject("lost").put("writes", choice.lost().writes())
                .put("examined", choice.lost().examined()).put("reach", choice.lost().reach())
                .put("lowerBound", choice.lost().coverage().lowerBound())
                .put("unchecked", choice.lost().coverage().unchecked()).putObject("after");
        choice.lost().after().entrySet().stream().sorted(java.util.Map.Entry.comparingByKey())
                .forEach(one -> after.put(one.getKey().name(), one.getValue()));
        ArrayNode withdrawn = node.putArray("withdrawn");
        choice.withdrawn().forEach(w -> withdrawn.addObject().put("thing", w.thing()).put("client", w.client())
                .put("cutOff", w.meanwhile() == Meanwhile.CUT_OFF)
                .put("regionLost", w.meanwhile() == Meanwhile.REGION_LOST)
                .set("honoured", MetricsJson.sample(w.honoured())));
        node.put("machines", choice.effort().machines());
        ArrayNode work = node.putArray("manualSteps");
        choice.effort().work().forEach(w -> work.addObject().put("kind", w.fault().name()).put("trials", w.trials())
                .put("most", w.most()).put("undone", w.undone()).set("time", MetricsJson.sample(w.time())));
        RegionTraffic traffic = choice.effort().traffic();
        number(node, "idleBytesPerHour", traffic.idle());
        number(node, "bytesPerWrite", traffic.write());
        node.put("writesCounted", traffic.writes());
    }

    /** Adds the downtime by client region, and by the nodes that were lost. */
    static void downtime(ObjectNode cell, Interruptions all) {
        ArrayNode regions = cell.putArray("unserved");
        all.regions().forEach(one -> gap(regions.addObject().put("regionHit", one.hit()), one.gap()));
        ArrayNode nodes = cell.putArray("nodesLost");
        for (Interruptions.OfNodes one : all.nodes()) {
            ObjectNode lost = nodes.addObject().put("kind", one.fault().name()).put("region", one.region());
            one.nodes().forEach(lost.putArray("nodes")::add);
            gaps(lost.putArray("unserved"), one.gaps());
        }
    }

    private static void gaps(ArrayNode node, List<Gap> gaps) {
        gaps.forEach(gap -> gap(node.addObject(), gap));
    }

    private static void gap(ObjectNode node, Gap gap) {
        node.put("kind", gap.fault().name()).put("client", gap.client()).put("cutOff", gap.apart());
        node.set("writes", MetricsJson.sample(gap.writes()));
        node.set("reads", MetricsJson.sample(gap.reads()));
        node.put("late", gap.late()).put("lateTrials", gap.untold());
    }

    private static void number(ObjectNode node, String name, OptionalDouble value) {
        MetricsJson.number(node, name, value.orElse(Double.NaN));
    }
}
