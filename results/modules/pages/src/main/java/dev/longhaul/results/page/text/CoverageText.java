package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Coverage;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.FaultStandard;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ServiceInstance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says which faults of the {@link FaultStandard} a product has had. */
public final class CoverageText {
    /** A longer list of untested faults would hide the rest of the page. */
    private static final int MAX_LISTED = 12;
    /** A run with one candidate never stops it. */
    public static final String TEST_FULLY = "To test a stopped candidate fully, run it alone.";

    private CoverageText() {
    }

    /** Says that the tests of a candidate stopped, and what that leaves open; empty if they did not. */
    public static Optional<String> stopped(Facts facts, Cell cell) {
        if (!facts.evaluation().wasStopped(cell)) {
            return Optional.empty();
        }
        return Optional.of("Testing stopped after it was ruled out"
                + (mayBeWorse(facts, cell) ? ", and further faults could show worse." : "."));
    }

    /** Returns whether a candidate was stopped before it had all required faults. */
    public static boolean mayBeWorse(Facts facts, Cell cell) {
        Proportion tested = facts.figures(cell).result().targets().coverage();
        return facts.evaluation().wasStopped(cell) && tested.hits() < tested.n();
    }

    /** Returns a paragraph about one configuration; empty for built-in nodes, and without failover trials. */
    public static Optional<String> of(Facts facts, CellResult result) {
        Coverage coverage = result.targets().covered();
        List<RequiredFault> all = coverage.required();
        if (all.isEmpty() || Targets.KINDS.stream().noneMatch(result.trials()::containsKey)) {
            return Optional.empty();
        }
        List<RequiredFault> untested = coverage.untested();
        String covered = untested.isEmpty()
                ? " had all " + all.size() + " faults that a provisional pass needs: " + list(all) + "."
                : " had " + (all.size() - untested.size()) + " of the " + all.size()
                        + " faults that a provisional pass needs. Untested: " + list(untested) + ".";
        String exempt = coverage.binding() || untested.isEmpty()
                ? ""
                : facts.header().existingCluster(result.cell())
                        ? " The verdict on an existing cluster does not depend on them."
                        : " This run is older than that rule, and keeps its verdict.";
        return Optional.of(facts.name(result.cell()) + covered + exempt + roles(coverage.standard())
                + links(coverage));
    }

    /** Says what the cuts of links showed, and names the other links, unless they are among the untested faults. */
    private static String links(Coverage coverage) {
        String worst = linkCut(coverage).map(text -> " " + text).orElse("");
        List<List<String>> listed = coverage.untested().stream().map(RequiredFault::link).toList();
        List<String> others = coverage.untestedLinks().stream().filter(link -> !listed.contains(link))
                .map(link -> FaultRow.Target.ofLink(link).name()).toList();
        if (others.isEmpty()) {
            return worst;
        }
        boolean older = coverage.binding() && coverage.predatesLinks();
        return worst + " No trial cut " + Words.list(others) + ", which can stop clients without an election."
                + (older ? " This run is older than the rule that requires it, and keeps its verdict." : "");
    }

    /** Returns what the worst cut of a link did, and where only the probes were served. */
    public static Optional<String> linkCut(Coverage coverage) {
        String probesOnly = LinkText.probesOnly(coverage).map(text -> " " + text).orElse("");
        return Targets.worst(coverage.linkCuts()).map(worst -> LinkText.outage(worst) + probesOnly);
    }

    private static String roles(FaultStandard standard) {
        List<String> shared = standard.roles().stream().map(FaultStandard.Role::members)
                .filter(members -> members.size() > 1 && !isNode(members.get(0)))
                .map(members -> Words.list(members.stream().map(ServiceInstance::name).toList())).toList();
        return shared.isEmpty() ? "" : " These share a role: " + String.join("; ", shared) + ".";
    }

    /** Returns "kill and partition of the leader and a follower; loss of us-east-1". */
    private static String list(List<RequiredFault> faults) {
        Map<String, List<String>> kinds = faults.stream().collect(Collectors.groupingBy(CoverageText::target,
                LinkedHashMap::new, Collectors.mapping(one -> ServiceText.kind(one.kind()), Collectors.toList())));
        Map<List<String>, List<String>> targets = kinds.keySet().stream().limit(MAX_LISTED)
                .collect(Collectors.groupingBy(kinds::get, LinkedHashMap::new, Collectors.toList()));
        return targets.entrySet().stream().map(one -> Words.list(one.getKey()) + " of " + Words.list(one.getValue()))
                .collect(Collectors.joining("; "))
                + (kinds.size() > MAX_LISTED
                        ? "; and faults on " + Words.count(kinds.size() - MAX_LISTED, "other target", "other targets")
                        : "");
    }

    /** Returns "the leader", "us-east-1" or "one of etcd1/etcd2/etcd3". */
    public static String target(RequiredFault fault) {
        return switch (fault.scope()) {
            case LEADER -> "the leader";
            case LINK -> FaultRow.Target.ofLink(fault.link()).name();
            case REGION -> fault.region();
            case SINGLE -> fault.members().get(0).name();
            case FOLLOWER -> "a follower";
            case ROLE -> "one of "
                    + fault.members().stream().map(ServiceInstance::name).collect(Collectors.joining("/"));
        };
    }

    private static boolean isNode(ServiceInstance process) {
        return process.kind().equals(ServiceInstance.NODE);
    }
}
