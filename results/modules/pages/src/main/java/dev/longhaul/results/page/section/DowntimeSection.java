package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.LeaderCoverage;
import dev.longhaul.results.figure.run.CellClients;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.Healing;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.run.RegionWait;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Availability;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** How long clients could not write after each fault, and how soon they could after the fault was healed. */
record DowntimeSection(Configurations run) {
    static final List<TrialKind> FAULTS = List.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS);

    void write(Section section) {
        List<Picture> timelines = run.widestFirst().stream()
                .flatMap(topology -> TimelineChart.typical(run, topology).stream()).toList();
        timelines.stream().findFirst().or(() -> TimelineChart.schedule(run)).ifPresent(section::chart);
        Grid grid = grid();
        if (!grid.isEmpty()) {
            section.text("Write downtime is the longest time that a region’s clients are unable to write after a "
                    + "fault. The table gives the median write downtime over all trials. Clients that the fault "
                    + "isolated from the quorum are excluded." + (run.facts().backend().existingCluster()
                            ? " All clients ran on the test host, whichever region they are named after."
                            : ""));
        }
        section.grid(grid);
        section.details("timelines", "Timelines of the other topologies").charts(timelines.stream().skip(1).toList());
        Tables.collapsed(section, "downtime-by-region", "Write and read downtime by client region",
                "“Over” marks a lower bound: the trial ended before the clients were served.", byRegion());
        String victim = run.facts().nobodyLeads() ? "the failed node" : "the leader";
        Tables.collapsed(section, "first-writes", "Time to first write", "Time to first write starts at the fault, "
                + "and ends when the cluster first acknowledges a new write. A partition can isolate both a client and "
                + victim + " from the quorum. An isolated client cannot write however well the cluster works, so the "
                + "table and the verdicts leave it out.", firstWrites());
        Tables.collapsed(section, "availability-table", "Availability", "Longhaul splits the time from the fault to "
                + "the end of the measurement into 100 ms windows. A write is stuck if it eventually fails, or takes "
                + "over 100 ms longer than the client’s median write. A window is unavailable if it has a stuck write "
                + "and no successful write. Availability is the percentage of windows that were available. A write "
                + "gap runs from the last acknowledged write before an outage to the first one after "
                + "it."
                + (run.facts().analysis.run().probes().isEmpty()
                        ? ""
                        : " This table describes the workload, not the probes."),
                availability());
        Tables.collapsed(section, "healing-table",
                RecoveryText.marked("First write after the heal", run.facts().header()),
                "After the heal, each trial ended as soon as a client in any region completed a write. The table "
                        + "therefore does not show when all regions had recovered. Clients in the region that the "
                        + "fault hit may have waited much longer than the table shows.",
                healing());
    }

    private Grid grid() {
        List<CellResult> rows = run.shown(one -> FAULTS.stream().anyMatch(fault -> measured(one, fault)));
        List<TrialKind> faults = FAULTS.stream().filter(fault -> rows.stream().anyMatch(one -> measured(one, fault)))
                .toList();
        List<Value> head = new ArrayList<>(List.of(Value.of("Configuration")));
        faults.forEach(fault -> head.add(Value.of(Words.sentence(Words.kind(fault, run.facts().nobodyLeads())))));
        Grid grid = new Grid(head).compact();
        for (CellResult one : rows) {
            List<Value> row = new ArrayList<>(List.of(run.label(one)));
            faults.forEach(fault -> row.add(downtime(one, fault)));
            grid.row(row);
        }
        return grid;
    }

    private boolean measured(CellResult one, TrialKind fault) {
        return !run.figures(one).writeDowntime(fault).isEmpty();
    }

    private Value downtime(CellResult one, TrialKind fault) {
        LeaderCoverage leaders = run.figures(one).coverage(Figures.writeDowntime(fault));
        if (leaders.stall().isPresent()) {
            return FigureText.cell(Figures.writeDowntime(fault), run.figures(one), true);
        }
        Value value = Value.median(run.figures(one).writeDowntime(fault));
        Failovers all = run.figures(one).failovers();
        all.worst(fault, true).filter(any -> one.leaderless()).ifPresent(worst -> value
                .note("· " + failed(worst.nodes()) + (all.tried(fault) > 1 ? ", worst of " + all.tried(fault) : "")));
        Sample reads = run.figures(one).readDowntime(fault);
        value.note(reads.isEmpty() ? "" : "· reads " + Words.middle(reads)).note(leaders.gap());
        return measured(one, fault)
                ? value.figure("write-downtime-" + fault.name().toLowerCase(Locale.ROOT), one.cell())
                : value;
    }

    private static String failed(Failovers.OfNodes hit) {
        return (hit.nodes().size() == 1 ? "node " + hit.nodes().get(0) : hit.nodes().size() + " nodes") + " in "
                + hit.region();
    }

    private Table byRegion() {
        Table table = new Table("Configuration", "Fault", "Client region", "What failed", "n", "Writes, median",
                "Writes, longest", "Reads, median", "Reads, longest");
        for (CellResult one : run.all()) {
            Failovers all = run.figures(one).failovers();
            if (one.leaderless()) {
                all.nodes().forEach(hit -> hit.waits().forEach(gap -> row(table, one, gap, failed(hit))));
            } else {
                all.regions().forEach(region -> row(table, one, region.waits(),
                        region.hit() ? "leader in this region" : "leader elsewhere"));
            }
        }
        return table;
    }

    private void row(Table table, CellResult one, RegionWait gap, String failed) {
        if (!gap.writes().isEmpty() || !gap.reads().isEmpty()) {
            table.row(run.name(one.cell()), Words.kind(gap.fault(), one.leaderless()),
                    gap.client() + (gap.isolated() ? " (isolated)" : ""), failed,
                    Tables.size(gap.writes().isEmpty() ? gap.reads() : gap.writes()), Tables.median(gap.writes()),
                    Tables.longest(gap.writes()), Tables.median(gap.reads()), Tables.longest(gap.reads()));
        }
    }

    private Table firstWrites() {
        Table table = new Table("Configuration", "Fault", "Client region", "n", "Median", "Longest", "Trials isolated");
        for (CellResult one : run.all()) {
            for (Recovery recovery : one.recoveries()) {
                Set<String> regions = new TreeSet<>(recovery.firstWrite().keySet());
                regions.addAll(recovery.cutOffClients().keySet());
                for (String region : regions) {
                    Sample sample = recovery.firstWrite().getOrDefault(region, Sample.EMPTY);
                    int isolated = recovery.cutOffClients().getOrDefault(region, 0);
                    table.row(run.name(one.cell()), Words.kind(recovery.kind(), one.leaderless()), region,
                            Tables.size(sample), Tables.median(sample), Tables.longest(sample),
                            Table.Cell.of(isolated + " of " + recovery.trialsWith(region), isolated));
                }
            }
        }
        return table;
    }

    private Table availability() {
        Table table = new Table("Configuration", "Fault", "Client region", "Trials", "Availability", "Windows",
                "Write gaps", "Median gap", "p90 gap", "Longest gap");
        for (CellResult one : run.all()) {
            for (Availability region : one.availability()) {
                Sample gaps = region.outages();
                table.row(run.name(one.cell()), Words.kind(region.kind(), one.leaderless()), region.client(),
                        Tables.count(region.trials()), Tables.percent(region.windows().share()),
                        Tables.count(region.windows().n()), Tables.size(gaps), Tables.median(gaps),
                        Tables.quantile(gaps.p90()), Tables.longest(gaps));
            }
        }
        return table;
    }

    private Table healing() {
        Table table = new Table("Configuration", "Fault", "Client region", "n", "Median", "p90", "Longest");
        for (CellResult one : run.all()) {
            for (Healing healing : run.facts().analysis.figures().clients(one.cell()).map(CellClients::healings)
                    .orElse(List.of())) {
                if (run.figures(one).recoveries().stream().anyMatch(times -> times.kind() == healing.kind())) {
                    continue;
                }
                Map<String, Sample> regions = new LinkedHashMap<>(Map.of("any", healing.live()));
                regions.putAll(healing.firstWrite());
                regions.forEach((region, sample) -> table.row(run.name(one.cell()),
                        Words.kind(healing.kind(), one.leaderless()), region, Tables.size(sample),
                        Tables.median(sample), Tables.quantile(sample.p90()), Tables.longest(sample)));
            }
        }
        return table;
    }
}
