package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.FaultRow.Target;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The headline figures of a Compose project: downtime by target, latency by client region, and safety. */
public final class ServiceSummary {
    private final Facts facts;
    private final FigureSet figures;
    private final Targets project;

    public ServiceSummary(Facts facts, CellResult result) {
        this.facts = facts;
        figures = facts.figures(result.cell());
        project = result.targets();
    }

    /** Adds the verdict, both tables and the safety results. */
    public void addTo(Section section) {
        Status status = facts.status(figures.result());
        Prose verdict = new Prose().strong(status.text() + ".");
        if (project.singlePoints().isEmpty()) {
            section.text(verdict.text(" The ").link("decision page", PageFiles.DECISION)
                    .text(" has the test record."));
        } else {
            section.error(verdict.text(" " + ServiceText.lowerBound(project)));
        }
        section.text(ProbeText.connections(facts, figures)).grid(targets()).grid(latency()).strip(safety())
                .note(ServiceText.DOWNTIME
                        + (project.leaderSeen() ? "" : " Longhaul did not see which service was leader.")
                        + untested() + " "
                        + LatencySection.overheads(facts));
    }

    private String untested() {
        boolean discarded = figures.result().trials().values().stream().anyMatch(count -> count.valid() < count.run());
        if (ServiceText.untested(project).isEmpty()) {
            return "";
        }
        if (facts.evaluation().wasStopped(figures.result().cell())) {
            return " Testing stopped after the candidate was ruled out.";
        }
        return discarded
                ? " Some trials were discarded (see Method). Repeat the run to test every target."
                : " To test every target, run without -Dtrials, -Dfaults and -Dbudget.";
    }

    private Grid targets() {
        Grid grid = new Grid(List.of(Value.of("Region or service"), Value.of("Kill or region loss")
                .note("write downtime"), Value.of("Partition").note("write downtime"),
                Value.of("Recovery").note(RecoveryText.marked("longest, after the heal", facts.header())))).compact();
        for (Target target : project.targets()) {
            Sample recovery = Targets.pooled(project.of(target), FaultRow::recoveryTime);
            grid.row(List.of(Value.of(target.name()).note(target.wholeRegion() ? "region" : "")
                    .indent(!target.wholeRegion()), downtime(target, ServiceText.takeDown(target)),
                    downtime(target, TrialKind.CUT_OFF),
                    recovery.isEmpty() ? Value.missing("–") : Value.of(Words.longest(recovery))));
        }
        return grid;
    }

    private Value downtime(Target target, TrialKind kind) {
        List<FaultRow> trials = project.of(target, kind);
        String text = ServiceText.downtime(project, target, kind);
        List<Target> services = project.services(target.region());
        if (target.wholeRegion() && kind == TrialKind.CUT_OFF && services.size() == 1) {
            return Value.missing("see " + services.get(0).name());
        }
        return Targets.worst(trials).map(worst -> Value.of(text).link("faults")
                .status(worst.stoppedWrites() ? Status.FAIL : worst.conclusive() ? null : Status.UNKNOWN)
                .note(String.join(", ", notes(worst, trials, ServiceText.readDowntime(project, target, kind)))))
                .orElseGet(() -> Value.missing(text));
    }

    private static List<String> notes(FaultRow worst, List<FaultRow> trials, String reads) {
        List<String> notes = new ArrayList<>();
        worst.partial().map(ProbeText::partial).ifPresent(notes::add);
        if (!reads.isEmpty()) {
            notes.add(reads);
        }
        if (worst.stoppedSome()) {
            notes.add("clients in " + Words.list(worst.stopped()));
        }
        if (!worst.leadership().timeToLeader().isEmpty()) {
            notes.add("leader");
        }
        if (trials.size() > 1) {
            notes.add("worst of " + trials.size());
        }
        return notes;
    }

    private Grid latency() {
        Map<String, Sample> writes = figures.writeLatencies().stream()
                .collect(Collectors.toMap(WriteLatency::client, WriteLatency::latency));
        Grid grid = new Grid(List.of(Value.of("Client region"), Value.of("Median write latency"),
                Value.of("Median read latency"))).compact();
        if (!writes.isEmpty() || !project.readLatency().isEmpty()) {
            project.clients().forEach(client -> grid.row(List.of(Value.of(client), median(writes.get(client)),
                    median(project.readLatency().get(client)))));
        }
        return grid;
    }

    private static Value median(Sample sample) {
        return sample == null
                ? Value.missing("Not measured")
                : Value.of(Words.middle(sample)).note("n = " + Numbers.count(sample.n()));
    }

    private List<Value> safety() {
        FigureSet.LostWrites lost = figures.lostWrites();
        Proportion stale = figures.staleReads();
        List<Value> all = new ArrayList<>(List.of(
                Value.of("Lost writes: " + ServiceText.lostWrites(figures)).link("safety")
                        .status(status(Safety.NOTHING_LOST, lost.lost(),
                                figures.lossCoverage().unchecked() > 0 ? 0 : lost.checked())),
                Value.of("Stale reads: " + ServiceText.staleReads(figures)).link("safety")
                        .status(project.localReads() ? null : status(Safety.NOTHING_STALE, stale.hits(), stale.n()))));
        for (Figure figure : ServiceText.otherFigures(figures)) {
            all.add(Value.of(figure.label() + ": " + FigureText.value(figure, figures.get(figure))).link("figures")
                    .note((figure.statistic() == Figure.Statistic.MEDIAN ? "median, " : "")
                            + FigureText.basis(figure, figures.get(figure))));
        }
        return all;
    }

    /** What the RPO allows has no symbol: the check did not pass, and the project is not unsafe. */
    private Status status(String check, long violations, long checked) {
        boolean allowed = facts.analysis.figures().clients(figures.result().cell()).stream()
                .flatMap(clients -> clients.safety().checks().stream())
                .anyMatch(one -> one.name().equals(check) && one.answer() == CheckResult.Answer.ALLOWED);
        if (allowed) {
            return null;
        }
        return violations > 0 ? Status.UNSAFE : checked > 0 ? Status.PASS : Status.UNKNOWN;
    }
}
