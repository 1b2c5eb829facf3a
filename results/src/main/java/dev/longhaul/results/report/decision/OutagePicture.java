package dev.longhaul.results.report.decision;

import dev.longhaul.results.chart.DotChart;
import dev.longhaul.results.chart.DotChart.Dot;
import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.decision.Outage;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Each choice's times without writes, every trial a dot, beside the limit. */
@API(status = API.Status.INTERNAL)
public final class OutagePicture {
    private static final double SECOND = 1e9;

    private OutagePicture() {
    }

    /** Of the choices of one world; empty where no trial tells such a time. */
    public static Optional<Picture> of(RunHeader run, Goals goals, String world, List<Choice> choices) {
        ChoiceNames names = new ChoiceNames(run);
        List<DotChart.Row> rows = new ArrayList<>();
        Table data = new Table("what", "failure", "no writes for", "your limit");
        Sample products = Sample.EMPTY;
        for (Choice choice : choices.stream().sorted(Comparator.comparing(choice -> choice.cell().cell().yardstick()))
                .toList()) {
            String name = names.of(choice.cell().cell());
            List<Dot> dots = new ArrayList<>();
            for (Outage outage : choice.outages().stream().filter(one -> !one.writes().isEmpty()).toList()) {
                boolean over = outage.writes().censoredCount() > 0;
                long time = outage.writes().longest();
                if (DecisionWords.LOSSES.contains(outage.fault())) {
                    dots.add(new Dot(DecisionWords.LOSSES.indexOf(outage.fault()), time / SECOND, over));
                    data.row(name, choice.cell().leaderless() ? hit(outage.fault()) : kind(outage.fault()),
                            Table.Cell.of((over ? "over " : "") + Numbers.duration(time), time),
                            Table.Cell.of(Numbers.duration(goals.service()), goals.service()));
                    products = choice.cell().cell().yardstick() ? products : products.plus(outage.writes());
                }
            }
            rows.add(new DotChart.Row(name, dots));
        }
        if (data.rows().isEmpty()) {
            return Optional.empty();
        }
        String id = "outages-" + Facts.slug(world);
        String title = title(products, goals);
        String alternative = "For each choice a row of dots, one for each trial: how long after the failure no write was "
                + "acknowledged, " + DecisionWords.longest(run)
                + ". Shapes tell the failures apart. The dashed line is your limit of "
                + Numbers.duration(goals.service()) + ".";
        return Optional.of(new Picture(id, title, alternative,
                DotChart.draw(id, title, alternative, "seconds without writes, every trial a mark",
                        DecisionWords.LOSSES.stream().map(OutagePicture::kind).toList(),
                        new DotChart.Limit("your limit: " + Numbers.duration(goals.service()),
                                goals.service() / SECOND),
                        rows),
                true, data));
    }

    private static String title(Sample products, Goals goals) {
        if (products.isEmpty()) {
            return "How long nobody could write after a failure";
        }
        long least = Stream.of(products.observed(), products.censored()).flatMapToLong(times -> times).min()
                .orElseThrow();
        String most = (products.censored().anyMatch(time -> time == products.longest()) ? "over " : "")
                + Numbers.duration(products.longest());
        return "After a failure clients could not write for "
                + (products.n() == 1 ? most : Numbers.duration(least) + " to " + most) + "; your limit is "
                + Numbers.duration(goals.service());
    }

    /** Where there is no active node, and any may be lost. */
    private static String hit(TrialKind fault) {
        return switch (fault) {
            case KILL -> "a node died";
            case REGION_LOSS -> "a region was lost";
            case CUT_OFF -> "a node was cut off";
            default -> Words.kind(fault);
        };
    }

    private static String kind(TrialKind fault) {
        return switch (fault) {
            case KILL -> "active node died";
            case REGION_LOSS -> "its region was lost";
            case CUT_OFF -> "it was cut off";
            default -> Words.kind(fault);
        };
    }
}
