package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.WriteTimeline;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Availability;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.figure.trial.WriteOutage;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.SwimLanes;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.chart.Timeline;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FaultText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The writes of one trial, around its fault or during its schedule. */
final class TimelineChart {
    /** More dots would add megabytes to the page. */
    private static final int MOST_DOTS = 20_000;
    /** More fault labels would overlap. */
    private static final int MOST_LABELS = 6;

    private TimelineChart() {
    }

    /**
     * Returns the chart of one trial in the preferred setting: the trial with the median time to leader. A leaderless
     * system is judged by its worst node, so there it is the trial with the longest wait.
     */
    static Optional<Picture> typical(Configurations run, String topology) {
        for (TrialKind fault : DowntimeSection.FAULTS) {
            for (CellResult configuration : run.preferred(topology)) {
                boolean leaderless = configuration.leaderless();
                List<TrialResult> trials = run.facts().trials(configuration.cell(), fault).stream()
                        .filter(trial -> leaderless || trial.takeover().isPresent())
                        .sorted(Comparator.comparingLong(trial -> leaderless
                                ? trial.firstWrite().values().stream().mapToLong(Sample::longest).max().orElse(0)
                                : trial.takeover().orElseThrow().total()))
                        .toList();
                Optional<Picture> chart = trials.stream().skip(Math.max(0, trials.size() - 1) / (leaderless ? 1 : 2))
                        .findFirst().flatMap(trial -> of(run, trial, "timeline-" + Facts.slug(topology),
                                Words.kind(fault, leaderless)));
                if (chart.isPresent()) {
                    return chart;
                }
            }
        }
        return Optional.empty();
    }

    /** @param kind names the fault */
    static Optional<Picture> of(Configurations run, TrialResult trial, String id, String kind) {
        return WriteTimeline.of(run.facts().analysis.run(), trial)
                .map(timeline -> draw(run, trial, timeline, id, kind));
    }

    /** Returns the chart of a scenario's whole schedule: the one that the first screen describes. */
    static Optional<Picture> schedule(Configurations run) {
        Analysis analysis = run.facts().analysis;
        if (!ScenarioFigures.onlySchedules(analysis.figures())) {
            return Optional.empty();
        }
        TrialResult trial = ScenarioFigures.worst(analysis.figures(), ScenarioFigures.of(analysis.figures())).trial();
        return WriteTimeline.of(analysis.run(), trial)
                .filter(timeline -> timeline.clients().stream().mapToInt(one -> one.writes().size()).sum() <= MOST_DOTS)
                .map(timeline -> drawSchedule(analysis, trial.trial().trial(), timeline));
    }

    private static Picture drawSchedule(Analysis analysis, String trial, WriteTimeline timeline) {
        List<FaultRecord> faults = analysis.run().faults().stream()
                .filter(fault -> fault.trial().equals(trial) && fault.inEffect() >= timeline.from()).toList();
        List<SwimLanes.Stretch> stretches = faults.stream().map(fault -> new SwimLanes.Stretch(fault.inEffect(),
                fault.healed() > 0 ? Math.min(timeline.to(), fault.healed()) : timeline.to(),
                faults.size() <= MOST_LABELS ? FaultText.name(fault) : "")).toList();
        String id = "timeline-schedule";
        String title = "Writes during the schedule";
        String description = legend(trial, timeline) + " Shading marks each fault.";
        return new Picture(id, title, description, Timeline.draw(id, title, description, clients(timeline),
                timeline.from(), timeline.to(), timeline.from(), Availability.WINDOW, stretches,
                "seconds into the schedule"), true, data(timeline));
    }

    private static Picture draw(Configurations run, TrialResult trial, WriteTimeline timeline, String id, String kind) {
        Cell cell = trial.trial().cell();
        FaultRecord fault = trial.fault().orElseThrow();
        String title = "One " + kind + " (" + run.name(cell) + "): " + timeline.worst()
                .map(client -> (timeline.probed()
                        ? "write downtime was "
                        : "the longest gap between acknowledged writes was ")
                        + length(client.gap().orElseThrow()) + ", in " + client.region())
                .or(() -> timeline.clients().stream().filter(client -> client.hidden() && !client.isolated()).findAny()
                        .map(any -> "write downtime is unknown, because the test host stalled"))
                .orElse((timeline.probed() ? "no write downtime" : "no write gap filled a 100 ms window")
                        + (trial.cutOffClients().isEmpty() ? "" : " outside the isolated region"));
        String description = legend(trial.trial().trial(), timeline) + (timeline.probed()
                ? ""
                : " A gap between acknowledged writes usually begins just before the fault, so it is slightly longer "
                        + "than the write downtime, which is measured from the fault.");
        long healed = fault.healBegun() > 0 ? Math.min(timeline.to(), fault.healBegun()) : timeline.to();
        return new Picture(id, title, description,
                Timeline.draw(id, title, description, clients(timeline), timeline.from(), timeline.to(),
                        fault.inEffect(), Availability.WINDOW,
                        List.of(new SwimLanes.Stretch(fault.inEffect(), healed, kind))),
                true, data(timeline), trial.trial().trial());
    }

    private static String legend(String trial, WriteTimeline timeline) {
        return "The chart shows the " + (timeline.probed() ? "probe" : "clients’") + " writes during trial " + trial
                + ". A dot is an acknowledged write and a cross is a write that failed or timed out. The strips show "
                + "when each client region could write.";
    }

    private static List<Timeline.Client> clients(WriteTimeline timeline) {
        return timeline.clients().stream().map(client -> new Timeline.Client(name(client), client.writes().stream()
                .map(op -> new Timeline.Dot(op.t(), op.end() - op.t(), op.outcome() == Operation.Outcome.OK))
                .toList(), client.available())).toList();
    }

    private static Table data(WriteTimeline timeline) {
        Table data = new Table("Client region", "Writes", "Acknowledged",
                timeline.probed() ? "Write downtime" : "Longest write gap");
        for (WriteTimeline.Client client : timeline.clients()) {
            data.row(name(client), Tables.count(client.writes().size()), Tables.count(client.acknowledged()),
                    client.gap().map(gap -> Table.Cell.of(length(gap), gap.length()))
                            .orElse(client.hidden() ? Table.Cell.of("unknown") : Tables.NONE));
        }
        return data;
    }

    private static String name(WriteTimeline.Client client) {
        return client.region() + (client.isolated() ? " (isolated)" : "");
    }

    private static String length(WriteOutage gap) {
        return (gap.over() ? "" : "over ") + Numbers.duration(gap.length());
    }
}
