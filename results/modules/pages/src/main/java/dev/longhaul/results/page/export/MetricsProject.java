package dev.longhaul.results.page.export;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.figure.run.Coverage;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.FaultRow.Target;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.StaleLeaders;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.record.ServiceInstance;

/** A product's coverage of the required faults, and the figures of a Compose project, in {@code metrics.json}. */
final class MetricsProject {
    private MetricsProject() {
    }

    static void add(ObjectNode cell, Targets project) {
        if (!project.covered().standard().faults().isEmpty()) {
            coverage(cell.putObject("coverage"), project.covered());
        }
        if (project.required().isEmpty()) {
            return;
        }
        ObjectNode node = cell.putObject("compose").put("localReads", project.localReads())
                .put("leaderSeen", project.leaderSeen())
                .put("worstTrial", project.worst().map(FaultRow::trial).orElse(null));
        ArrayNode points = node.putArray("singlePoints");
        project.singlePoints().forEach(
                point -> point.causes().forEach(target(points, point.target()).putArray("causes")::add));
        ArrayNode targets = node.putArray("targets");
        for (Target target : project.targets()) {
            ObjectNode entry = target(targets, target);
            ArrayNode untested = entry.putArray("untested");
            Targets.KINDS.stream().filter(kind -> project.applies(target, kind)
                    && project.of(target, kind).stream().noneMatch(FaultRow::conclusive))
                    .forEach(kind -> untested.add(kind.name()));
            ArrayNode faults = entry.putArray("faults");
            project.of(target).forEach(fault -> fault(faults.addObject(), fault, project.leaderSeen()));
        }
        ObjectNode reads = node.putObject("readLatency");
        project.readLatency().forEach((client, sample) -> reads.set(client, MetricsJson.sample(sample)));
    }

    private static void coverage(ObjectNode node, Coverage coverage) {
        node.put("binding", coverage.binding()).put("required", coverage.required().size());
        ArrayNode roles = node.putArray("roles");
        coverage.standard().roles().forEach(
                role -> role.members().stream().map(ServiceInstance::name).forEach(roles.addArray()::add));
        ArrayNode untested = node.putArray("untested");
        coverage.untested().forEach(
                fault -> untested.addObject().put("kind", fault.kind().name()).put("target",
                        CoverageText.target(fault)));
        ArrayNode faults = node.putArray("roleFaults");
        coverage.roleFaults()
                .forEach(fault -> fault(faults.addObject().put("target", fault.target().name()), fault, false));
    }

    private static ObjectNode target(ArrayNode list, Target target) {
        return list.addObject().put("name", target.name()).put("type", target.wholeRegion() ? "region" : "service")
                .put("region", target.region());
    }

    private static void fault(ObjectNode node, FaultRow fault, boolean leaderSeen) {
        node.put("trial", fault.trial()).put("kind", fault.kind().name()).put("length", fault.length());
        time(node, "writeDowntime", fault.writes());
        time(node, "readDowntime", fault.reads());
        fault.stopped().forEach(node.putArray("stoppedClients")::add);
        node.put("requests", fault.failed().n()).put("failedRequests", fault.failed().hits());
        time(node, "recovery", fault.recoveryTime());
        node.put("lostWrites", fault.lostWrites().isPresent() ? Long.valueOf(fault.lostWrites().getAsLong()) : null)
                .put("staleReads", fault.staleReads());
        if (leaderSeen) {
            fault.leadership().leaders().forEach(node.putArray("leaders")::add);
            time(node, "timeToLeader", fault.leadership().timeToLeader());
            StaleLeaders stale = fault.leadership().staleLeaders();
            node.put("splitBrain", stale.tested() ? Long.valueOf(stale.served().longest()) : null)
                    .put("splitBrainBeyond", stale.served().censoredCount() > 0);
            time(node, "roleOverlap", stale.overlaps());
        }
    }

    private static void time(ObjectNode node, String name, Sample one) {
        if (one.isEmpty()) {
            node.putNull(name);
        } else {
            node.putObject(name).put("value", one.longest()).put("beyond", one.censoredCount() > 0);
        }
    }
}
