package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.election.Lane;
import dev.longhaul.results.figure.election.Lanes;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.SplitWindow;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.SwimLanes;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.FaultRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The role of each node over time, in the trial with the worst split-brain. */
final class RolesChart {
    /** Two leaders in one term are the worst. An old leader that served is worse than one that only kept its role. */
    static final Comparator<SplitWindow> SEVERITY = Comparator.comparing((SplitWindow one) -> one.window().sameTerm())
            .thenComparingLong(one -> one.servedTime().longest()).thenComparingLong(one -> one.window().length());

    private RolesChart() {
    }

    static Optional<Picture> worst(Configurations run) {
        return run.facts().analysis.trials().stream()
                .filter(trial -> trial.trial().valid() && !trial.dualLeaders().isEmpty() && !windows(trial).isEmpty())
                .max(Comparator.comparing(RolesChart::worst, SEVERITY)).map(trial -> draw(run, trial));
    }

    private static List<SplitWindow> windows(TrialResult trial) {
        return trial.staleLeaders().windows();
    }

    private static SplitWindow worst(TrialResult trial) {
        return Collections.max(windows(trial), SEVERITY);
    }

    private static String title(TrialResult trial) {
        SplitWindow worst = worst(trial);
        if (worst.window().sameTerm()) {
            return "Two nodes were leader in the same term for " + Numbers.duration(worst.window().length());
        }
        if (worst.served().isPresent()) {
            return "An old leader served requests for " + Words.longest(worst.servedTime());
        }
        return "An old leader kept its role for " + Words.longest(worst.overlap())
                + (trial.staleLeaders().tested() ? ", but served nothing" : "");
    }

    private static Picture draw(Configurations run, TrialResult trial) {
        DualLeader worst = worst(trial).window();
        long zero = trial.fault().map(FaultRecord::inEffect).orElse(worst.from());
        Span shown = shown(trial, Math.min(zero, worst.from()));
        Table data = new Table("Node", "Role", "Term", "From", "To");
        List<SwimLanes.Lane> lanes = new ArrayList<>();
        for (Lane lane : Lanes.of(run.facts().analysis.run(), trial.trial().cluster(), shown)) {
            String name = run.node(trial.trial().cell(), lane.node());
            lanes.add(new SwimLanes.Lane(name, lane.spans().stream().map(RolesChart::piece).toList()));
            lane.spans().forEach(span -> data.row(name,
                    span.up() ? span.role() + (span.paused() ? ", paused" : "") : "Down", Tables.count(span.term()),
                    Tables.time(span.from() - zero), Tables.time(span.to() - zero)));
        }
        String kind = Words.kind(trial.trial().kind());
        List<SwimLanes.Stretch> faults = trial.fault().stream().map(fault -> new SwimLanes.Stretch(fault.inEffect(),
                fault.healBegun() > 0 ? Math.min(shown.to(), fault.healBegun()) : shown.to(), kind)).toList();
        List<SwimLanes.Stretch> splits = windows(trial).stream().map(SplitWindow::window)
                .map(split -> new SwimLanes.Stretch(split.from(),
                        split.to(), split.sameTerm() ? "two leaders, same term" : "two leaders"))
                .toList();
        String title = title(trial) + " (" + run.name(trial.trial().cell()) + ")";
        String description = "Each lane is one node in trial " + trial.trial().trial() + ". L marks a leader, C a "
                + "candidate and P a pre-candidate; the number after the letter is the Raft term. A thin bar is a "
                + "follower, and a dashed line is a node that is down. Shading marks the fault, and stripes mark the "
                + "time with two leaders.";
        String axis = "seconds since " + (trial.fault().isPresent() ? "the fault" : "the split-brain began");
        return new Picture("worst-split", title, description, SwimLanes.draw("worst-split", title, description, lanes,
                shown.from(), shown.to(), zero, axis, faults, splits), true, data, trial.trial().trial());
    }

    /** Returns the time from {@code first} to the end of the split-brain or a prompt healing, with margins. */
    private static Span shown(TrialResult trial, long first) {
        long last = windows(trial).stream().map(SplitWindow::window).mapToLong(DualLeader::to).max().orElseThrow();
        long healed = trial.fault().map(FaultRecord::healBegun).filter(time -> time > first).orElse(last);
        long length = Math.max(last, Math.min(healed, last + (last - first) / 2)) - first;
        return new Span(Math.max(trial.trial().t(), first - length / 4), first + length + length / 3);
    }

    private static SwimLanes.Piece piece(Lane.RoleSpan span) {
        SwimLanes.State state = !span.up() ? SwimLanes.State.DOWN : switch (span.role()) {
            case Follower -> SwimLanes.State.FOLLOWER;
            case PreCandidate -> SwimLanes.State.PRE_CANDIDATE;
            case Candidate -> SwimLanes.State.CANDIDATE;
            case Leader -> SwimLanes.State.LEADER;
        };
        return new SwimLanes.Piece(span.from(), span.to(), state, span.term(), span.paused());
    }
}
