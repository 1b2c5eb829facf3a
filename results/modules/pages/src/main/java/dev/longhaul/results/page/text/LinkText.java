package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.Coverage;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.LinkCut;
import dev.longhaul.results.figure.run.LinkCut.Detour;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Says what the cuts of links showed, and which links no trial cut. */
public final class LinkText {
    /** Marks a figure that does not hold for the workload. */
    public static final String PROBES_ONLY = "probes only";
    /** The first side counts any more links than these. The grid names them all. */
    private static final int MOST_NAMED = 2;

    private LinkText() {
    }

    static String outage(FaultRow row) {
        String cut = "With " + row.target().name() + " cut, ";
        if (row.stoppedWrites()) {
            return cut + Words.list(row.stopped()) + " could not write until the heal, after "
                    + Numbers.duration(row.length()) + ".";
        }
        if (row.writes().longest() == 0) {
            return "No cut link interrupted the probes’ writes.";
        }
        return cut + "the probes could not write for " + Words.longest(row.writes()) + ".";
    }

    /** Returns what a cut link requires of the user, if any trial showed that it does. */
    public static Optional<String> risk(Coverage coverage) {
        Optional<FaultRow> stopped = Targets.worst(coverage.linkCuts()).filter(FaultRow::stoppedWrites);
        if (stopped.isPresent()) {
            return Optional.of(outage(stopped.get()) + " Add a second path.");
        }
        boolean unlikeWorkload = coverage.cuts().stream().anyMatch(LinkCut::triesEveryNode);
        boolean forwarded = coverage.cuts().stream().anyMatch(LinkCut::forwards);
        String advice = " Let your clients try every site" + (forwarded ? " and allow forwarding" : "")
                + (unlikeWorkload ? ", as the probes did." : ".");
        if (servedOnlyProbes(coverage)) {
            return probesOnly(coverage).map(text -> unlikeWorkload ? text + advice : text);
        }
        return during(coverage, Detour::leftSite).map(where -> where + " were served through another site." + advice);
    }

    /** Returns whether some figure of a cut link may not hold for the workload. */
    public static boolean differsFromWorkload(Coverage coverage) {
        return servedOnlyProbes(coverage)
                || coverage.cuts().stream().anyMatch(cut -> cut.triesEveryNode() && !cut.detours().isEmpty());
    }

    private static boolean servedOnlyProbes(Coverage coverage) {
        return coverage.cuts().stream().flatMap(cut -> cut.detours().stream()).anyMatch(Detour::probesOnly);
    }

    static Optional<String> probesOnly(Coverage coverage) {
        return during(coverage, Detour::probesOnly).map(where -> where + " were served, but the workload there failed "
                + "until the heal.");
    }

    /** Returns "With the link a–b or the link a–c cut, the probes in b and c". */
    private static Optional<String> during(Coverage coverage, Predicate<Detour> kind) {
        List<LinkCut> cuts = coverage.cuts().stream().filter(cut -> cut.detours().stream().anyMatch(kind)).toList();
        if (cuts.isEmpty()) {
            return Optional.empty();
        }
        List<String> links = cuts.stream().map(cut -> cut.row().target().name()).distinct().toList();
        List<String> clients = cuts.stream().flatMap(cut -> cut.detours().stream()).filter(kind).map(Detour::client)
                .distinct().toList();
        String named = links.size() > MOST_NAMED ? "one of " + links.size() + " links" : String.join(" or ", links);
        boolean ofProbes = cuts.stream().anyMatch(LinkCut::triesEveryNode) || servedOnlyProbes(coverage);
        return Optional.of("With " + named + " cut, the " + (ofProbes ? "probes" : "clients") + " in "
                + Words.list(clients));
    }

    /** Returns which clients a cut's figure is for, such as "probes only, via eu-west-1"; empty if for all. */
    public static String clients(LinkCut cut) {
        List<String> via = cut.detours().stream().flatMap(detour -> detour.via().stream()).distinct().toList();
        boolean probesOnly = cut.detours().stream().anyMatch(Detour::probesOnly);
        if (via.isEmpty()) {
            return probesOnly ? PROBES_ONLY : "";
        }
        if (probesOnly) {
            return PROBES_ONLY + ", via " + Words.list(via);
        }
        return (cut.triesEveryNode() ? "probes via " : "via ") + Words.list(via);
    }

    /** Returns the cuts that a configuration lacks, each as an entry of a list. */
    static List<String> untested(Coverage coverage) {
        List<List<String>> links = coverage.untestedLinks();
        if (links.size() > MOST_NAMED) {
            return List.of("cuts of " + links.size() + " links between sites");
        }
        if (!links.isEmpty()) {
            return links.stream().map(link -> "a cut of " + FaultRow.Target.ofLink(link).name()).toList();
        }
        // Longhaul cannot move every system's leader, so all links may have been cut with the leader on one side.
        List<LinkCut> cuts = coverage.cuts();
        boolean leadersKnown = cuts.stream().allMatch(cut -> cut.leader().isPresent());
        if (!leadersKnown || cuts.size() < coverage.standard().links().redundant().size() || cuts.isEmpty()) {
            return List.of();
        }
        long atLeader = cuts.stream().filter(cut -> cut.sites().contains(cut.leader().orElseThrow())).count();
        if (atLeader == 0) {
            return List.of("a cut link at the leader’s site");
        }
        return atLeader == cuts.size() ? List.of("a cut link away from the leader’s site") : List.of();
    }
}
