package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.FaultRow.Target;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words for the figures of {@link Targets}, shared by all pages and the console. */
public final class ServiceText {
    /** Defines the figure of each target. */
    public static final String DOWNTIME = "Downtime is the longest outage during a fault or after its heal. "
            + "Isolated clients are excluded.";

    private static final long NOTABLE_READ_DOWNTIME = 1_000_000_000;
    /** Reads and writes see the ends of one partial outage a few probes apart. */
    private static final double SAME_OUTAGE = 0.9;

    private ServiceText() {
    }

    /** Returns the answer in one line: every single point of failure, and the worst case. */
    public static String headline(Targets project) {
        List<FaultRow> all = Stream.concat(project.faults().stream(), project.covered().linkCuts().stream()).toList();
        return project.worst().flatMap(_ -> Targets.worst(all))
                .map(worst -> Words.sentence(singlePoints(project)) + ". Worst case: " + worstCase(worst)
                        + readOutage(project) + unrecovered(project))
                .orElse("No valid trial measured a fault, so single points of failure are unknown");
    }

    /** Names a read outage that the worst write downtime would hide. */
    private static String readOutage(Targets project) {
        long writes = project.worst().orElseThrow().writes().longest();
        return project.faults().stream().max(Comparator.comparingLong(fault -> fault.reads().longest()))
                .filter(fault -> fault.reads().longest() > Math.max(2 * writes, NOTABLE_READ_DOWNTIME))
                .map(fault -> ". Read downtime: " + Words.longest(fault.reads()) + " after the " + fault(fault))
                .orElse("");
    }

    /** Returns "reads 3 s" for one target and kind of fault, or nothing. */
    public static String readDowntime(Targets project, Target target, TrialKind kind) {
        Sample reads = Targets.pooled(project.of(target, kind), FaultRow::reads);
        return reads.isEmpty() ? "" : "reads " + ProbeText.downtime(reads);
    }

    /** No objective covers recovery, so a good verdict would otherwise hide this. */
    private static String unrecovered(Targets project) {
        return project.faults().stream().filter(fault -> fault.recovery().censoredCount() > 0).findFirst()
                .map(fault -> ". No recovery within " + Numbers.duration(fault.recovery().longest())
                        + " of healing the " + fault(fault))
                .orElse("");
    }

    /** Returns "single points of failure: lb and us-east-1 (because of lb)", or how sure it is that there is none. */
    public static String singlePoints(Targets project) {
        int found = project.singlePoints().size();
        if (project.failsWithLeader()) {
            return (onlyPartial(project) ? "some writes" : "writes") + " keep failing after a "
                    + project.lasting().stream().map(one -> kind(one.kind())).distinct()
                            .collect(Collectors.joining(" or "))
                    + " of the leader";
        }
        if (found > 0 && onlyPartial(project)) {
            return "some writes keep failing after " + (found == 1 ? "a failure of " : "failures of ") + names(project);
        }
        if (found > 0) {
            return (found == 1 ? "single point" : "single points") + " of failure: " + names(project);
        }
        return project.worst().isEmpty()
                ? "no valid trial measured a fault"
                : "no single point of failure found" + (readOutage(project).isEmpty() ? "" : " for writes")
                        + (untested(project).isEmpty() ? "" : ", but " + untested(project));
    }

    /** Returns whether some writes succeeded in every outage that lasted until the heal. */
    public static boolean onlyPartial(Targets project) {
        return project.lasting().stream().allMatch(one -> one.partial().isPresent());
    }

    /** Returns the worst trial of a fault, if its partial outage accounts for the longest of these downtimes. */
    public static Optional<FaultRow> partial(Targets project, TrialKind kind, Sample downtimes) {
        return Targets.worst(project.faults().stream().filter(one -> one.kind() == kind).toList()).filter(
                worst -> worst.partial().isPresent() && worst.writes().longest() >= SAME_OUTAGE * downtimes.longest());
    }

    /** Returns "lb and us-east-1 (because of lb)". */
    public static String names(Targets project) {
        if (project.failsWithLeader()) {
            return "the leader";
        }
        return Words.list(project.singlePoints().stream().map(point -> point.target().name()
                + (point.causes().isEmpty() ? "" : " (because of " + Words.list(point.causes()) + ")")).toList());
    }

    /** Returns "3 of 14 faults are untested", or nothing. */
    public static String untested(Targets project) {
        Proportion tested = project.coverage();
        long open = tested.n() - tested.hits();
        return open == 0 ? "" : open + " of " + tested.n() + " faults " + (open == 1 ? "is" : "are") + " untested";
    }

    /** Returns "no writes for over 45 s after the kill of lb". */
    public static String worstCase(FaultRow worst) {
        return worstCase(worst, fault(worst));
    }

    /** Returns the same for a trial that aimed at the leader, which it names by its site. */
    public static String ofLeader(FaultRow row) {
        return row.target().wholeRegion()
                ? worstCase(row)
                : worstCase(row, kind(row.kind()) + " of the leader in " + row.region());
    }

    private static String worstCase(FaultRow worst, String fault) {
        String where = worst.stoppedSome() ? " from " + Words.list(worst.stopped()) : "";
        String requests = ProbeText.requests(worst.outage().map(Outage::kind).orElse(Probe.Kind.WRITE));
        String writes = worst.partial()
                .map(failed -> Numbers.percent(failed.share()) + " of " + requests + where + " failed for ")
                .orElse(worst.stoppedWrites() ? "no " + requests + where + " for " : requests + " waited ");
        return (worst.writes().longest() == 0
                ? "no write downtime"
                : writes + Words.longest(worst.writes()) + worst.outage().map(ProbeText::reason).orElse(""))
                + (worst.afterHeal() ? " after healing the " : " after the ") + fault;
    }

    /** Returns "kill of lb". */
    public static String fault(FaultRow fault) {
        return kind(fault.kind()) + " of " + fault.target().name();
    }

    /** Returns "kill", "partition" or "loss". */
    public static String kind(TrialKind kind) {
        return kind.label().replaceFirst("^(leader|region) ", "");
    }

    /** Returns the fault that takes a target down. */
    public static TrialKind takeDown(Target target) {
        return target.wholeRegion() ? TrialKind.REGION_LOSS : TrialKind.KILL;
    }

    /** Returns the longest write downtime of one target and kind of fault, or why there is none. */
    public static String downtime(Targets project, Target target, TrialKind kind) {
        List<FaultRow> trials = project.of(target, kind);
        return Targets.worst(trials).map(worst -> ProbeText.downtime(worst.writes()))
                .orElse(!project.applies(target, kind)
                        ? "–"
                        : !trials.isEmpty()
                                ? "inconclusive"
                                : project.covered().isCoveredByRole(target.name(), kind) ? "same role" : "untested");
    }

    /** Explains what a single point of failure means in this run, or returns nothing if there is none. */
    public static String lowerBound(Targets project) {
        return project.lasting().stream().map(FaultRow::length).max(Long::compare)
                .map(waited -> (onlyPartial(project)
                        ? "Some writes succeeded, but others failed"
                        : "Writes stayed down")
                        + " until Longhaul ended the fault, after up to "
                        + Numbers.duration(waited) + ". These downtimes are lower bounds.")
                .orElse("");
    }

    /** Returns the headline figures that a project's own tables do not show. */
    public static List<Figure> otherFigures(FigureSet figures) {
        return Figures.columns(List.of(figures), Figures.writeDowntime(TrialKind.KILL), Figures.SERVICE_RECOVERY,
                Figures.READ_DOWNTIME.get(0), Figures.WRITE_LATENCY, Figures.LOST_WRITES);
    }

    /** Returns "0 of 1,200", or "not checked" with the reason if it is known. */
    public static String lostWrites(FigureSet figures) {
        FigureSet.LostWrites writes = figures.lostWrites();
        if (writes.checked() > 0 || writes.lost() > 0) {
            return Numbers.count(writes.lost()) + " of " + Numbers.count(writes.checked())
                    + ProbeText.lossCaveat(figures);
        }
        return "not checked" + (localReads(figures) ? ", because reads are local" : "");
    }

    /** Returns "3 of 1,200", with the kind of read if staleness is allowed. */
    public static String staleReads(FigureSet figures) {
        Proportion stale = figures.staleReads();
        return stale.n() == 0
                ? "not checked"
                : Numbers.count(stale.hits()) + " of " + Numbers.count(stale.n())
                        + (localReads(figures) ? " local reads" : "");
    }

    private static boolean localReads(FigureSet figures) {
        return figures.result().targets().localReads();
    }
}
