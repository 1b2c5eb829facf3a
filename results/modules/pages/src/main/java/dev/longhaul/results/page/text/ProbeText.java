package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.PartialOutage;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialCause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words for downtime, its resolution and the limits of the lost-write count, for pages and the console. */
public final class ProbeText {
    private static final double NEARLY_ALL = 0.9;

    private ProbeText() {
    }

    /** Returns the longest downtime, or "none". */
    public static String downtime(Sample times) {
        return times.longest() == 0 ? "none" : Words.longest(times);
    }

    /** Returns "reads of old secrets". */
    public static String requests(Probe.Kind kind) {
        return switch (kind) {
            case OLD_READ -> "reads of old secrets";
            case UPDATE -> "updates";
            case DELETE -> "deletes";
            case LOGIN -> "logins";
            default -> kind.changesData() ? "writes" : "reads";
        };
    }

    /** Returns " (commonest error: HTTP 503)", or nothing if the run has no reasons. */
    public static String reason(Outage outage) {
        return reason(outage.reason());
    }

    /** Returns the same for a reason that may be empty. */
    public static String reason(String commonest) {
        if (commonest.isEmpty()) {
            return "";
        }
        boolean isStatus = commonest.matches("[1-5]\\d\\d") || commonest.equals(Probe.NO_SERVER);
        return " (commonest error: " + (isStatus ? "HTTP " : "") + commonest + ")";
    }

    /** Returns "50% failed". */
    public static String partial(Proportion failed) {
        return Numbers.percent(failed.share()) + " failed";
    }

    /** Says which connections the longest partial outage hit, or nothing if there was none. */
    public static String connections(Facts facts, FigureSet figures) {
        // A command or a client program decides by itself when to connect, whatever a probe asks for.
        String system = Cell.withoutFill(figures.result().cell().system());
        if (Pattern.compile("(^|; )" + Pattern.quote(system) + "[:+ ]")
                .matcher(facts.header().of(figures.result().cell()).backendFacts()
                        .getOrDefault("added_by_client_programs", ""))
                .find()) {
            return "";
        }
        return figures.disruptions().partialOutages().stream()
                .filter(outage -> outage.partial().orElseThrow().share() < NEARLY_ALL)
                .max(Comparator.comparingLong(outage -> outage.length().most())).map(outage -> {
                    Map<Boolean, List<Probe>> writes = facts.analysis.run().probes().stream()
                            .filter(probe -> probe.trial().equals(outage.cause().trial()) && probe.writes()
                                    && probe.measuresService() && probe.client().equals(outage.client())
                                    && outage.span().contains(probe.t()))
                            .collect(Collectors.groupingBy(Probe::newConnection));
                    return writes.size() < 2
                            ? ""
                            : "In the longest partial outage (trial " + outage.cause().trial() + "), "
                                    + failed(writes.get(true)) + " probe writes failed on new connections, and "
                                    + failed(writes.get(false)) + " on the others.";
                }).orElse("");
    }

    private static String failed(List<Probe> probes) {
        return Numbers.count(probes.stream().filter(probe -> probe.result() == Probe.Result.FAILED).count()) + " of "
                + Numbers.count(probes.size());
    }

    /** Returns what a scenario's downtime alone does not say, or nothing. */
    public static String note(ScenarioFigures.Requests requests) {
        return Stream.of(requests.partial().map(ProbeText::partial).orElse(""),
                requests.downAtEnd() ? "not resumed by the end" : "",
                requests.isolated().longest() > 0 ? Words.longest(requests.isolated()) + " while isolated" : "")
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }

    /** Says what the downtime omits. The clients of a Compose project or chart use its own load balancer, if any. */
    public static String loadBalancer(Facts facts, List<Cell> shown) {
        List<String> behindOwn = shown.stream().filter(cell -> !facts.header().services(cell).isEmpty())
                .map(facts::name).toList();
        if (behindOwn.size() == shown.size() || shown.stream().map(facts::figures).allMatch(
                figures -> Failovers.FAULTS.stream().map(figures::writeDowntime).allMatch(Sample::isEmpty))) {
            return "";
        }
        return (behindOwn.isEmpty() ? "Clients" : "Except with " + Words.list(behindOwn) + ", clients") + " find "
                + (facts.nobodyLeads() ? "a healthy node" : "the leader")
                + " at once; a load balancer’s health checks can add their interval times their count.";
    }

    /** Returns " (lower bound)", " (12 unchecked)" or nothing. */
    public static String lossCaveat(FigureSet figures) {
        return figures.lossCaveat().isEmpty() ? "" : " (" + figures.lossCaveat() + ")";
    }

    /** Returns sentences about what the run could and could not detect. */
    public static String limits(Facts facts) {
        List<FigureSet> all = facts.analysis.cells().stream().map(one -> facts.figures(one.cell())).toList();
        LongSummaryStatistics intervals = all.stream().mapToLong(figures -> figures.disruptions().interval())
                .filter(nanos -> nanos > 0).summaryStatistics();
        long interval = Math.max(0, intervals.getMax());
        List<String> sentences = new ArrayList<>();
        if (interval > 0) {
            String finest = Numbers.duration(intervals.getMin());
            sentences.add("Probes measure downtime with a resolution of "
                    + (finest.equals(Numbers.duration(interval)) ? "" : finest + " to ") + Numbers.duration(interval)
                    + ". They detect an outage of a tenth of the keys if it lasts "
                    + Numbers.duration(PartialOutage.PROBES_TO_DETECT * interval) + ".");
        }
        LongSummaryStatistics watched = all.stream().flatMap(figures -> figures.disruptions().probed())
                .filter(one -> one.trial().phases().healed() > 0).mapToLong(Downtime::watched).summaryStatistics();
        if (watched.getMax() > 0) {
            sentences.add("After each trial's heal, they watched for "
                    + (watched.getCount() > 1 ? Numbers.duration(watched.getMin()) + " to " : "")
                    + Numbers.duration(watched.getMax()) + ". Use -Dwatch to watch for longer.");
        }
        sentences.add(warnings(facts));
        return String.join(" ", sentences).strip();
    }

    /** Returns the part of {@link #limits} that casts doubt on the run's figures, or nothing. */
    public static String warnings(Facts facts) {
        List<FigureSet> all = facts.analysis.cells().stream().map(one -> facts.figures(one.cell())).toList();
        long unchecked = all.stream().mapToLong(figures -> figures.lossCoverage().unchecked()).sum();
        long skipped = facts.analysis.run().probes().stream().filter(probe -> probe.result() == Probe.Result.SKIPPED)
                .count();
        long limited = facts.analysis.run().trials().stream().filter(one -> one.cause() == TrialCause.CLIENT_LIMITED)
                .count();
        List<String> sentences = new ArrayList<>();
        facts.analysis.cells().forEach(one -> HandoverText.of(facts, one.cell()).forEach(sentences::add));
        if (skipped > 0) {
            sentences.add("Longhaul could not keep up, and skipped " + Words.count(skipped, "probe", "probes")
                    + ". The same overload can lengthen the measured downtime.");
        }
        if (limited > 0) {
            sentences.add("In " + Words.count(limited, "trial", "trials") + ", the workload reached Longhaul's limit of"
                    + " open requests, so its latencies and failures may include waiting in the client.");
        }
        if (unchecked > 0) {
            sentences.add(Words.count(unchecked, "acknowledged write", "acknowledged writes")
                    + " could not be read back, and may be lost.");
        }
        if (all.stream()
                .anyMatch(figures -> figures.lossCoverage().lowerBound() && figures.lostWrites().checked() > 0)) {
            sentences.add("Lost writes are a lower bound: in trials without write-once probes, a later write to the"
                    + " same key hides a loss.");
        }
        return String.join(" ", sentences);
    }
}
