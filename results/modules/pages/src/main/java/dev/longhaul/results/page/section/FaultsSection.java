package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.FaultRow.Target;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.page.chart.DotChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.CoverageText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.SplitBrainText;
import dev.longhaul.results.page.text.SystemNotes;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;

/** Which faults each product has had, and what those on its nodes, services and regions did to its clients. */
record FaultsSection(Configurations run) {
    /** In the order of the decision page, so that each fault has the same symbol on both pages. */
    private static final List<TrialKind> SERIES = List.of(TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.CUT_OFF);

    void write(Section section) {
        for (CellResult result : run.facts().analysis.cells()) {
            Targets project = result.targets();
            List<Prose> recoveries = recoveries(result);
            CoverageText.of(run.facts(), result).filter(any -> project.covered().binding()).ifPresent(section::text);
            if (!project.covered().roleFaults().isEmpty()) {
                section.table("Role faults of " + run.name(result.cell()), table(project.byRole()));
            }
            if (project.faults().isEmpty()
                    && (project.required().isEmpty() || result.writes().isEmpty() && recoveries.isEmpty())) {
                continue;
            }
            if (run.facts().soleByTarget().isEmpty()) {
                section.heading(run.name(result.cell()) + ": " + ServiceText.singlePoints(project));
                new ServiceSummary(run.facts(), result).addTo(section);
            }
            project.worst().ifPresent(worst -> details(section, result, project, worst));
            project.faults().stream().sorted(Targets.SEVERITY.reversed()).forEach(fault -> section
                    .details("Timeline of the " + ServiceText.fault(fault) + " (" + fault.trial() + ")",
                            changes(result, fault)));
            section.list(recoveries);
        }
    }

    /** The Recovery suite's partitions. Healthy containers prove no redundancy, so only service is shown. */
    private List<Prose> recoveries(CellResult result) {
        return RecoveryTimes.of(run.facts().analysis.figures(), result.cell()).stream()
                .filter(RecoveryTimes::fixedLength)
                .map(times -> Prose.of("Recovery after a " + times.label() + ": "
                        + Words.middle(times.times(RecoveryTimes.Stage.SERVICE))
                        + " (median, n = " + Words.n(times.service()) + ")."))
                .toList();
    }

    private void details(Section section, CellResult result, Targets project, FaultRow worst) {
        String id = Facts.slug(result.cell().world()) + "-" + run.facts().analysis.cells().indexOf(result);
        String legend = "Each row is one trial. Downtime includes outages after the heal, and failed requests do not. "
                + "Both exclude clients that the fault isolated. Clients never retry. Recovery is the time from the "
                + "heal until clients can write in every region that the fault hit. “Over” marks a lower bound.";
        String polls = " Leaders were polled every 100 ms. Split-brain is the longest time for which two services both "
                + "served requests as leader.";
        section.chart(chart("faults-" + id, project)).text(legend + (project.leaderSeen() ? polls : ""))
                .table("Figures of each fault", table(project));
        run.facts().trials(result.cell(), worst.kind()).stream()
                .filter(trial -> trial.trial().trial().equals(worst.trial()))
                .flatMap(trial -> TimelineChart.of(run, trial, "timeline-" + id, ServiceText.fault(worst)).stream())
                .forEach(section::chart);
    }

    /** What the system reported about its cluster during a trial. */
    private Table changes(CellResult result, FaultRow fault) {
        Table table = new Table("Since the fault", "Fault", "Event");
        run.facts().trials(result.cell(), fault.kind()).stream().map(one -> one.trial())
                .filter(trial -> trial.trial().equals(fault.trial()))
                .forEach(trial -> SystemNotes.notes(run.facts(), RunEvent.Note.Kind.CHANGE)
                        .filter(note -> note.trial().equals(fault.trial()) && note.t() >= trial.phases().from())
                        .forEach(note -> table.row(Tables.time(note.t() - trial.phases().from()),
                                note.t() < trial.phases().to() ? "active" : "healed", note.text())));
        return table;
    }

    private static Picture chart(String id, Targets project) {
        List<DotChart.Row> rows = new ArrayList<>();
        Table data = new Table("Fault", "Write downtime");
        for (Target target : project.targets()) {
            List<FaultRow> trials = project.of(target).stream().filter(one -> !one.writes().isEmpty()).toList();
            trials.forEach(one -> data.row(ServiceText.fault(one), Tables.longest(one.writes())));
            rows.add(new DotChart.Row(target.name(), trials.stream()
                    .map(one -> new DotChart.Dot(SERIES.indexOf(one.kind()),
                            one.writes().longest() / Tables.SECOND, one.writes().censoredCount() > 0))
                    .toList()));
        }
        String title = "Write downtime by region and service, one mark per trial";
        String description = "Each row is a region or a service. An arrow marks an outage that lasted until the heal.";
        return new Picture(id, title, description, DotChart.draw(id, title, description, "seconds",
                List.of("Kill", "Region loss", "Partition"), rows), true, data)
                .orSentence(rows.stream().flatMap(row -> row.dots().stream()).mapToDouble(DotChart.Dot::seconds));
    }

    private static Table table(Targets project) {
        List<String> head = new ArrayList<>(List.of("Trial", "Fault", "Lasted", "Write downtime", "Read downtime",
                "Failed requests", "Recovery", "Lost writes", "Stale reads"));
        head.addAll(project.leaderSeen() ? List.of("Leader", "Time to leader", "Split-brain") : List.of());
        Table table = new Table(head, new ArrayList<>());
        project.faults().stream().sorted(Targets.SEVERITY.reversed())
                .forEach(fault -> table.row(row(fault).subList(0, head.size()).toArray()));
        return table;
    }

    private static List<Object> row(FaultRow fault) {
        FaultRow.Leadership leadership = fault.leadership();
        return List.of(fault.trial(), (fault.stoppedWrites() ? Status.FAIL.symbol() + " " : "")
                + ServiceText.fault(fault), Tables.time(fault.length()), Tables.longest(fault.writes()),
                Tables.longest(fault.reads()),
                fault.failed().n() == 0 ? Tables.NONE : Tables.percent(fault.failed().share()),
                Tables.longest(fault.recoveryTime()),
                fault.lostWrites().isPresent()
                        ? Tables.count(fault.lostWrites().getAsLong())
                        : Table.Cell.of("not checked", -1),
                Tables.count(fault.staleReads()),
                leadership.leaders().isEmpty() ? "not seen" : Words.list(leadership.leaders()),
                Tables.longest(leadership.timeToLeader()),
                Table.Cell.of(SplitBrainText.of(leadership.staleLeaders()),
                        leadership.staleLeaders().served().longest()));
    }
}
