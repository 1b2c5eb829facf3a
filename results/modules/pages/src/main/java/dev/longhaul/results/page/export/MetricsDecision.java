package dev.longhaul.results.page.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.RegionTraffic;
import dev.longhaul.results.figure.Withdrawn.Meanwhile;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.RegionWait;
import java.util.List;
import java.util.OptionalDouble;

/** The figures of the decision page in {@code metrics.json}. */
final class MetricsDecision {
    private MetricsDecision() {
    }

    static void add(ObjectNode cell, FigureSet figures) {
        ObjectNode node = cell.putObject("decision");
        gaps(node.putArray("gaps"), figures.failovers().waits());
        gaps(node.putArray("returns"), figures.failovers().returns());
        ObjectNode after = node.putObject("lost").put("writes", figures.clients().lost().writes())
                .put("examined", figures.clients().lost().examined()).put("reach", figures.clients().lost().reach())
                .put("lowerBound", figures.clients().lost().coverage().lowerBound())
                .put("unchecked", figures.clients().lost().coverage().unchecked()).putObject("after");
        figures.clients().lost().after().entrySet().stream().sorted(java.util.Map.Entry.comparingByKey())
                .forEach(one -> after.put(one.getKey().name(), one.getValue()));
        ArrayNode withdrawn = node.putArray("withdrawn");
        figures.clients().withdrawn()
                .forEach(w -> withdrawn.addObject().put("thing", w.thing()).put("client", w.client())
                        .put("cutOff", w.meanwhile() == Meanwhile.CUT_OFF)
                        .put("regionLost", w.meanwhile() == Meanwhile.REGION_LOST)
                        .set("honoured", MetricsJson.sample(w.honoured())));
        node.put("machines", figures.clients().effort().machines());
        ArrayNode work = node.putArray("manualSteps");
        figures.clients().effort().work()
                .forEach(w -> work.addObject().put("kind", w.fault().name()).put("trials", w.trials())
                        .put("most", w.most()).put("undone", w.undone()).set("time", MetricsJson.sample(w.time())));
        RegionTraffic traffic = figures.clients().effort().traffic();
        number(node, "idleBytesPerHour", traffic.idle());
        number(node, "bytesPerWrite", traffic.write());
        node.put("writesCounted", traffic.writes());
    }

    /** Adds the downtime by client region, and by the nodes that were lost. */
    static void downtime(ObjectNode cell, Failovers all) {
        ArrayNode regions = cell.putArray("unserved");
        all.regions().forEach(one -> gap(regions.addObject().put("regionHit", one.hit()), one.waits()));
        ArrayNode nodes = cell.putArray("nodesLost");
        for (Failovers.OfNodes one : all.nodes()) {
            ObjectNode lost = nodes.addObject().put("kind", one.fault().name()).put("region", one.region());
            one.nodes().forEach(lost.putArray("nodes")::add);
            gaps(lost.putArray("unserved"), one.waits());
        }
    }

    private static void gaps(ArrayNode node, List<RegionWait> gaps) {
        gaps.forEach(gap -> gap(node.addObject(), gap));
    }

    private static void gap(ObjectNode node, RegionWait gap) {
        node.put("kind", gap.fault().name()).put("client", gap.client()).put("cutOff", gap.isolated());
        node.set("writes", MetricsJson.sample(gap.writes()));
        node.set("reads", MetricsJson.sample(gap.reads()));
        node.put("late", gap.late()).put("lateTrials", gap.lateTrials());
    }

    private static void number(ObjectNode node, String name, OptionalDouble value) {
        MetricsJson.number(node, name, value.orElse(Double.NaN));
    }
}
