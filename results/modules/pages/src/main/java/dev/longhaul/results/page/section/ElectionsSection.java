package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.TrafficRate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;

/** The steady state: spurious elections, time without a leader, and background traffic. */
record ElectionsSection(Configurations run) {
    void write(Section section) {
        List<CellResult> observed = run.shown(one -> run.figures(one).spuriousElections().isPresent());
        Table table = table();
        if (!observed.isEmpty()) {
            section.text("A spurious election replaces a healthy leader in steady state, when no fault is active. A "
                    + "latency spike can trigger a spurious election by delaying heartbeats beyond the election "
                    + "timeout.");
            section.grid(grid(observed));
            if (run.facts().backend().simulated() || !run.facts().twins().isEmpty()) {
                section.note(Words.SIMULATED_RATES);
            }
        } else if (!table.rows().isEmpty()) {
            section.text("The run observed too little steady state to estimate how often spurious elections occur.");
        }
        Tables.collapsed(section, "steady-state", "Steady state in the trials", "An election counts as “Necessary” if "
                + "the leader was down or had lost its quorum. The election rates exclude elections that happened "
                + "because the test machine itself stalled. A “campaign” is a Raft term in which at least one node "
                + "became a candidate. A failed campaign is a term in which no candidate won the vote. A "
                + "configuration gets the verdict Fail if it had no leader for more "
                + "than " + Numbers.percent(Quiet.LEADERLESS_LIMIT) + " of its steady state.", table);
        section.details("traffic", "Traffic between nodes in steady state").table("Traffic", traffic());
    }

    private Grid grid(List<CellResult> observed) {
        Grid grid = new Grid(List.of(Value.of("Configuration"), Value.of("Spurious elections"),
                Value.of("Time without a leader"))).compact();
        for (CellResult one : observed) {
            FigureSet.SpuriousElections spurious = run.figures(one).spuriousElections().orElseThrow();
            Rate rate = spurious.rate();
            String during = "in " + Numbers.duration(rate.nanos()) + (spurious.simulated() ? ", simulated" : "");
            Quiet real = one.quiet();
            grid.row(List.of(run.label(one), Value.of(Numbers.count(rate.events())).note(during), real.tooShort()
                    ? Value.missing("Not measured")
                    : Value.of(Numbers.percent(real.leaderlessShare())).note("of " + Numbers.duration(real.nanos()))
                            .note(real.excused() && !run.facts().rejected(one) ? "(host stalls)" : "")));
        }
        return grid;
    }

    private Table table() {
        Table table = new Table("Configuration", "Observed for", "Without a leader", "Elections", "Spurious",
                "Necessary", "Caused by the host", "Unfinished", "Campaigns", "Failed campaigns", "Refused pre-votes",
                "Latency spikes");
        for (CellResult one : run.all()) {
            Quiet state = one.quiet();
            if (state.nanos() > 0 && !one.leaderless()) {
                table.row(run.name(one.cell()), Tables.time(state.nanos()), Tables.percent(state.leaderlessShare()),
                        Tables.count(state.elections().events()), Tables.count(state.spurious().events()),
                        Tables.count(state.needed()), Tables.count(state.machine()), Tables.count(state.open()),
                        Tables.count(state.campaigns().events()), Tables.count(state.failedRounds()),
                        Tables.count(state.refusedPreVotes()), Tables.count(state.episodes()));
            }
        }
        return table;
    }

    private Table traffic() {
        Table table = new Table("Configuration", "From", "To", "Messages per hour", "Bytes per hour");
        for (CellResult one : run.all()) {
            one.traffic().stream().filter(rate -> rate.kind() == TrialKind.QUIET && rate.nanos() > 0)
                    .sorted(Comparator.comparing(TrafficRate::fromRegion).thenComparing(TrafficRate::toRegion))
                    .forEach(rate -> table.row(run.name(one.cell()), rate.fromRegion(), rate.toRegion(),
                            rate.messages() == 0 ? Tables.NONE : Tables.count(Math.round(rate.messagesPerHour())),
                            Table.Cell.of(Numbers.bytes(rate.bytesPerHour()), rate.bytesPerHour())));
        }
        return table;
    }
}
