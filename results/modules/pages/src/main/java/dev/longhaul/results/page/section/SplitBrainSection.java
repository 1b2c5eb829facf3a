package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.RunTotals;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.SplitBrain;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.trial.ClientView;
import dev.longhaul.results.figure.trial.SplitWindow;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.SplitBrainText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** Periods in which two nodes claimed leadership, and what clients saw in them. */
record SplitBrainSection(Configurations run) {
    private static final int MOST_PERIODS = 50;

    void write(Section section) {
        int partitions = new RunTotals(run.facts().analysis.figures()).partitionTrials();
        Grid grid = grid();
        RolesChart.worst(run).ifPresent(section::chart);
        if (!grid.isEmpty()) {
            section.text("Split-brain is the time in which an old leader served beside its successor. "
                    + "Overlaps without service are harmless if the terms differ." + protections())
                    .grid(grid);
        } else if (partitions > 0) {
            section.text("No two nodes had the role of leader at the same time in "
                    + Words.count(partitions, "partition trial", "partition trials") + ".");
        }
        Tables.collapsed(section, "split-brain-table", "Split-brain by fault", "The last six columns count client "
                + "operations by outcome. The counts include every request that was sent during a split-brain, "
                + "whichever node received it.",
                byFault());
        OptionalLong clocks = run.facts().analysis.figures().clockError();
        Tables.collapsed(section, "split-brain-windows", "The longest periods with two leaders",
                "Each row is one period with two leaders. “Over” marks one that lasted until the heal. "
                        + "The last five columns count the requests sent to the stale "
                        + "leader, by outcome."
                        + (clocks.isEmpty()
                                ? ""
                                : " The nodes’ timestamps are accurate to ± " + Numbers.duration(clocks.getAsLong())
                                        + ". Two leaders can therefore appear to overlap by up to twice this error, "
                                        + "even if they never did."),
                periods());
    }

    private String protections() {
        boolean control = run.facts().protections().contains("none");
        String late = " a leader still steps down late if its process stalls, or if its last acknowledgment was"
                + " delayed";
        boolean stale = run.all().stream().anyMatch(this::staleDespiteProtection);
        if (!control) {
            return stale ? " With CheckQuorum," + late + "." : "";
        }
        return " Configurations labeled “unprotected” ran without PreVote, CheckQuorum and leader stickiness"
                + (stale ? "; with them," + late + "." : ".");
    }

    private boolean staleDespiteProtection(CellResult one) {
        return one.cell().own() && one.cell().protection().equals("all")
                && !run.figures(one).twoLeaders().stale().isEmpty();
    }

    private Grid grid() {
        Grid grid = new Grid(List.of(Value.of("Configuration"), Value.of("Split-brain"),
                Value.of("Served by the old leader"), Value.of("Longest role overlap"))).compact();
        for (CellResult one : run.all()) {
            FigureSet.TwoLeaders two = run.figures(one).twoLeaders();
            if (two.sameTerm() > 0 || !two.stale().isEmpty() || !two.served().isEmpty()) {
                grid.row(List.of(run.label(one).note(Words.count(two.trials(), "trial", "trials")),
                        splitBrain(two), served(two), Value.of(Words.sentence(SplitBrainText.longest(two.stale())))
                                .note(two.tested() > 0 && two.served().isEmpty() && two.sameTerm() == 0
                                        ? "harmless"
                                        : "")));
            }
        }
        return grid;
    }

    private static Value splitBrain(FigureSet.TwoLeaders two) {
        if (two.sameTerm() > 0) {
            return Value.of("Two leaders in one term").note(Words.count(two.sameTerm(), "time", "times"))
                    .status(Status.UNSAFE);
        }
        if (two.served().isEmpty()) {
            return two.tested() == 0 ? Value.missing("Not tested") : Value.of("None");
        }
        return Value.of(Words.sentence(SplitBrainText.longest(two.served()))).note(SplitBrainText.note(two));
    }

    private static Value served(FigureSet.TwoLeaders two) {
        String requests = SplitBrainText.requests(two.servedByStaleLeader());
        if (requests.isEmpty()) {
            return two.tested() == 0 ? Value.missing("No client reached it") : Value.of("Nothing");
        }
        return Value.of(requests);
    }

    private Table byFault() {
        Table table = new Table("Configuration", "Fault", "Trials", "Tested", "Split-brain", "With a role overlap",
                "Longest overlap",
                "Same term", "Acknowledged", "Refused", "Outcome unknown", "Stale reads, all", "Stale local reads",
                "Lost writes");
        for (CellResult one : run.all()) {
            for (SplitBrain split : one.leaderless() ? List.<SplitBrain>of() : one.splitBrain()) {
                // Only a network fault leaves the old leader running, so other faults are listed only if they split.
                if (split.kind().nature().hits() == FaultNature.Hits.LINKS || !split.windows().isEmpty()
                        || split.sameTerm() > 0) {
                    ClientView seen = split.seen();
                    table.row(run.name(one.cell()), Words.kind(split.kind()), Tables.count(split.trials()),
                            Tables.count(split.tested()), Tables.longest(split.served()),
                            Tables.count(split.affected().hits()), Tables.longest(split.windows()),
                            Tables.count(split.sameTerm()),
                            Tables.count(seen.acknowledged()), Tables.count(seen.refused()),
                            Tables.count(seen.unknown()), Tables.count(seen.staleReads()),
                            Tables.count(seen.staleLocal()), Tables.count(seen.lost()));
                }
            }
        }
        return table;
    }

    private Table periods() {
        record Period(Cell cell, SplitWindow split) {}
        Table table = new Table("Configuration", "Trial", "Old leader", "Split-brain", "Role overlap", "Writes",
                "Linearizable reads",
                "Local reads", "Refused", "Never answered");
        run.facts().analysis.figures().clients().stream()
                .flatMap(clients -> clients.windows().stream().map(split -> new Period(clients.cell(), split)))
                .sorted(Comparator.comparing(Period::split, RolesChart.SEVERITY.reversed()))
                .limit(MOST_PERIODS).forEach(period -> {
                    SplitWindow split = period.split();
                    ClientView.Outcomes old = split.seen().atOldLeader();
                    table.row(run.name(period.cell()), split.trial(),
                            split.old()
                                    .map(leader -> run.node(period.cell(), leader.node()) + ", term " + leader.term())
                                    .orElse("both in the same term"),
                            Tables.longest(split.servedTime()), Tables.longest(split.overlap()),
                            Tables.count(old.writes()), Tables.count(old.reads()),
                            Tables.count(old.local()), Tables.count(old.refused()), Tables.count(old.unknown()));
                });
        return table;
    }
}
