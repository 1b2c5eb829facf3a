package dev.longhaul.results.page.export;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.FaultRow.Clients;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The columns of {@code summary.csv} for write and read downtime. */
final class SummaryDowntime {
    static final List<String> HEAD = head();

    private SummaryDowntime() {
    }

    private static String name(TrialKind fault) {
        return switch (fault) {
            case REGION_LOSS -> "region";
            case CUT_OFF -> "cut";
            default -> "kill";
        };
    }

    /** Scripts may read this text, so it does not follow the wording of the pages. */
    private static String nodes(Failovers.OfNodes hit) {
        String nodes = hit.nodes().size() == 1 ? "node " + hit.nodes().get(0) : hit.nodes().size() + " nodes";
        return hit.fault() == TrialKind.REGION_LOSS
                ? hit.region()
                : nodes + " in " + hit.region() + (hit.fault() == TrialKind.CUT_OFF ? ", cut off" : "");
    }

    private static List<String> head() {
        List<String> head = new ArrayList<>(List.of("leaderless"));
        for (TrialKind fault : Failovers.FAULTS) {
            head.add(name(fault) + "_worst_node");
            for (Clients clients : Clients.values()) {
                for (String what : List.of("no_writes", "no_reads")) {
                    String column = name(fault) + "_" + what + (clients == Clients.HIT ? "_region_hit" : "_others");
                    head.add(column + "_median_ms");
                    head.add(column + "_longest_ms");
                }
            }
        }
        return List.copyOf(head);
    }

    static List<String> of(Facts facts, CellResult cell) {
        List<String> row = new ArrayList<>(List.of(Boolean.toString(cell.leaderless())));
        Failovers all = facts.figures(cell.cell()).failovers();
        for (TrialKind fault : Failovers.FAULTS) {
            Optional<Failovers.OfNodes> worst = cell.leaderless() ? all.worstNodes(fault) : Optional.empty();
            row.add(worst.map(SummaryDowntime::nodes).orElse(""));
            Failovers told = worst.map(all::only).orElse(all);
            for (Clients clients : Clients.values()) {
                for (boolean writes : new boolean[]{true, false}) {
                    Sample times = told.times(fault, clients, writes);
                    row.add(times.median().filter(median -> !median.beyond())
                            .map(median -> SummaryCsv.milliseconds(median.value())).orElse(""));
                    row.add(times.max().filter(longest -> longest == times.longest()).map(SummaryCsv::milliseconds)
                            .orElse(""));
                }
            }
        }
        return row;
    }
}
