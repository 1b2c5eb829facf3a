package dev.longhaul.results.report.section;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Interruption;
import dev.longhaul.results.decision.Interruption.Clients;
import dev.longhaul.results.decision.Interruptions;
import dev.longhaul.results.decision.Interruptions.OfNodes;
import dev.longhaul.results.decision.Interruptions.Worst;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.decision.DecisionWords;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Figures;
import dev.longhaul.results.report.page.Html;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** How long clients could not write, and not read, after a failure: of every system, whether somebody leads in it or not. */
@API(status = API.Status.INTERNAL)
public final class Unserved {
    /** What the table says, for the pages that have it. */
    public static final String NOTE = "The longest time after the failure in which no write was acknowledged, and no read, though clients asked: the median over "
            + "the trials and the longest of all, in the region that waited longest. The region hit is that of the lost node. Where it was cut off with "
            + "the node nobody could serve it.";
    public static final String TITLE = "How long nobody could write, or read";

    private Unserved() {
    }

    public static void write(Html html, Facts facts) {
        html.add("h3", TITLE, "id", "unserved");
        Table table = table(facts);
        if (table.rows().isEmpty()) {
            html.add("p", "Not measured: no trial that lost a node had clients.");
            return;
        }
        html.add("p", NOTE, "class", "note");
        Figures.evidence(html, TITLE, table);
    }

    public static Table table(Facts facts) {
        Table table = new Table("world", "timeouts, ms", "lost", "trials", "no writes, other regions",
                "no reads, other regions", "no writes, region hit", "no reads, region hit");
        for (String world : facts.worlds()) {
            for (CellResult cell : facts.cells(world)) {
                for (TrialKind fault : DecisionWords.LOSSES) {
                    facts.interruptions(cell.cell()).ifPresent(all -> row(table, facts, cell, fault, all));
                }
            }
        }
        return table;
    }

    private static void row(Table table, Facts facts, CellResult cell, TrialKind fault, Interruptions all) {
        Optional<OfNodes> worst = worst(cell, all, fault);
        Interruptions told = worst.map(all::only).orElse(all);
        List<Interruption> trials = told.trials().stream().filter(trial -> trial.fault() == fault).toList();
        if (!trials.isEmpty()) {
            boolean apart = trials.stream().flatMap(trial -> trial.gaps().stream()).anyMatch(gap -> gap.apart());
            table.row(cell.cell().world(), facts.name(cell.cell()),
                    worst.map(nodes -> lost(nodes) + among(all, fault)).orElse(lost(fault)),
                    Table.Cell.of(Numbers.count(trials.size()), trials.size()),
                    time(told, fault, Clients.OTHERS, true, false), time(told, fault, Clients.OTHERS, false, false),
                    time(told, fault, Clients.HIT, true, apart), time(told, fault, Clients.HIT, false, apart));
        }
    }

    /** Where nobody leads: which of the nodes hit one after the other is told of. Empty where it is the leader. */
    public static Optional<OfNodes> worst(CellResult cell, Interruptions all, TrialKind fault) {
        return cell.leaderless() ? worst(all, fault).map(Worst::nodes) : Optional.empty();
    }

    /** By their writes; where nobody wrote by their reads. */
    public static Optional<Worst> worst(Interruptions all, TrialKind fault) {
        return all.worst(fault, true).or(() -> all.worst(fault, false));
    }

    /**
     * "without node 1 in eu, the worst of 3": which of the nodes that were hit one after the other the times of a choice are of, where nobody leads. That
     * may be another one for reads.
     */
    public static Optional<String> without(Choice choice, TrialKind fault) {
        Interruptions all = choice.interruptions();
        Optional<String> writes = all.worst(fault, true).map(worst -> lost(worst.nodes()));
        Optional<String> reads = all.worst(fault, false).map(worst -> lost(worst.nodes()));
        String told = writes.isEmpty() || reads.isEmpty() || writes.equals(reads)
                ? writes.or(() -> reads).orElse("")
                : writes.get() + ", for reads " + reads.get();
        return choice.cell().leaderless() && !told.isEmpty()
                ? Optional.of("without " + told + among(all, fault))
                : Optional.empty();
    }

    /** ", the worst of 3": how many were hit in this way, one after the other. */
    public static String among(Interruptions all, TrialKind fault) {
        int tried = all.tried(fault);
        return tried == 1 ? ", the only one tried" : ", the worst of " + tried;
    }

    private static String lost(TrialKind fault) {
        return switch (fault) {
            case REGION_LOSS -> "the leader’s region";
            case CUT_OFF -> "the leader, cut off";
            default -> "the leader";
        };
    }

    /** "node 1 in eu-west-1", "eu-west-1". */
    public static String lost(OfNodes hit) {
        String nodes = hit.nodes().size() == 1 ? "node " + hit.nodes().get(0) : hit.nodes().size() + " nodes";
        return hit.fault() == TrialKind.REGION_LOSS
                ? hit.region()
                : nodes + " in " + hit.region() + (hit.fault() == TrialKind.CUT_OFF ? ", cut off" : "");
    }

    private static Table.Cell time(Interruptions all, TrialKind fault, Clients clients, boolean writes, boolean apart) {
        Sample times = all.times(fault, clients, writes);
        String typical = DecisionWords.typical(times);
        String longest = (times.censoredCount() > 0 ? "over " : "") + Numbers.duration(times.longest());
        return times.median()
                .map(median -> Table.Cell.of(typical + (typical.endsWith(longest) ? "" : ", longest " + longest),
                        median.value()))
                .orElse(Table.Cell.of(apart ? "cut off" : "not measured", -1));
    }
}
