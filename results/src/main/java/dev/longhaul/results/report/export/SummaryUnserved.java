package dev.longhaul.results.report.export;

import dev.longhaul.results.decision.Interruption.Clients;
import dev.longhaul.results.decision.Interruptions;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.decision.DecisionWords;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.section.Unserved;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The columns of {@code summary.csv} on how long clients could not write, and not read, after a failure. */
@API(status = API.Status.INTERNAL)
public final class SummaryUnserved {
    public static final List<String> HEAD = head();

    private SummaryUnserved() {
    }

    private static String name(TrialKind fault) {
        return switch (fault) {
            case REGION_LOSS -> "region";
            case CUT_OFF -> "cut";
            default -> "kill";
        };
    }

    private static List<String> head() {
        List<String> head = new ArrayList<>(List.of("leaderless"));
        for (TrialKind fault : DecisionWords.LOSSES) {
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

    public static List<String> of(Facts facts, CellResult cell) {
        List<String> row = new ArrayList<>(List.of(Boolean.toString(cell.leaderless())));
        Interruptions all = facts.interruptions(cell.cell()).orElse(new Interruptions(List.of()));
        for (TrialKind fault : DecisionWords.LOSSES) {
            Optional<Interruptions.OfNodes> worst = Unserved.worst(cell, all, fault);
            row.add(worst.map(Unserved::lost).orElse(""));
            Interruptions told = worst.map(all::only).orElse(all);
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
