package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.Question;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.run.WorldWrites;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.section.ToleranceSection;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A figure by which products are compared.
 *
 * @param key the figure's key in a file of documented products
 * @param section the section that explains it
 */
record Column(String key, String head, String section, Function<Product, Answer> answer) {
    private static final Column RECOVERY = new Column("recovery", Figures.SERVICE_RECOVERY.label(), "recovery",
            product -> product.recovery(Figures.SERVICE_RECOVERY, Stage.SERVICE));
    static final Column LATENCY = of(Question.WRITE, "cost", Product::writeLatency);
    private static final Column SINGLE_POINTS = new Column("single_points", "Single points of failure", "downtime",
            Product::singlePoints);
    private static final Column STEPS = new Column("steps", "Manual steps", "cost", Product::manualSteps);
    /** The columns whose answers have details of their own. */
    private static final List<Column> DETAILED = List.of(
            of(Question.DIES, "downtime", product -> product.downtime(TrialKind.KILL)),
            of(Question.REGION, "downtime", product -> product.downtime(TrialKind.REGION_LOSS)),
            of(Question.CUT_OFF, "downtime", product -> product.downtime(TrialKind.CUT_OFF)),
            SINGLE_POINTS, RECOVERY,
            new Column("redundancy", Figures.REDUNDANCY_RECOVERY.label(), "recovery",
                    product -> product.recovery(Figures.REDUNDANCY_RECOVERY, Stage.REDUNDANCY)),
            LATENCY, of(Question.LOST, "safety", Product::lostWrites),
            of(Question.WITHDRAWN, "safety", Product::revocation),
            of(Question.TWO_ACTIVE, "safety", Product::splitBrain));
    /** The headline figures that have such a column or a section, and those that clients do not notice. */
    private static final Figure[] COVERED = {Figures.writeDowntime(TrialKind.KILL), Figures.READ_DOWNTIME.get(0),
            Figures.SERVICE_RECOVERY,
            Figures.REDUNDANCY_RECOVERY, Figures.WRITE_LATENCY, Figures.LOST_WRITES, Figures.SPLIT_BRAIN,
            Figures.CATCH_UP, Figures.TIME_TO_LEADER, Figures.SPURIOUS_ELECTIONS, Figures.TOLERANCE,
            Figures.EXPECTED_ELECTIONS, Figures.EXPECTED_DOWNTIME};

    private static Column of(Question question, String section, Function<Product, Answer> answer) {
        return new Column(question.key(), question.head(), section, answer);
    }

    /** Returns the columns of the headline figures. Single points of failure need trials by target. */
    static List<Column> headline(Facts facts) {
        List<Column> columns = new ArrayList<>(DETAILED);
        columns.removeIf(column -> column == SINGLE_POINTS && facts.analysis.cells().stream()
                .allMatch(one -> one.targets().faults().isEmpty()));
        columns.addAll(columns.indexOf(RECOVERY), Stream
                .of(Figures.TOLERANCE, Figures.EXPECTED_ELECTIONS, Figures.EXPECTED_DOWNTIME)
                .filter(figure -> facts.analysis.cells().stream()
                        .anyMatch(one -> facts.figures(one.cell()).get(figure).measured()))
                .map(figure -> new Column(figure.key(), FigureText.name(figure, facts.header()), ToleranceSection.ID,
                        product -> product.plain(figure)))
                .toList());
        Figures.columns(facts.analysis.cells().stream().map(one -> facts.figures(one.cell())).toList(), COVERED)
                .forEach(figure -> columns.add(new Column(figure.key(), FigureText.name(figure, facts.header()),
                        figure.scope().fault().isPresent() ? "downtime" : "cost", product -> product.plain(figure))));
        columns.add(STEPS);
        return columns;
    }

    static List<Column> in(String section, Facts facts) {
        return Stream.of(headline(facts).stream(), ifMeasured(facts, Figures.LOGIN_DOWNTIME, "downtime"),
                ifMeasured(facts, Figures.TIME_TO_LEADER, "downtime"),
                ifMeasured(facts, Figures.SPURIOUS_ELECTIONS, "cost"),
                ifMeasured(facts, Figures.STALE_READ_AGE, "safety"),
                Stream.of(of(Question.RUN, "cost", Product::machines),
                        new Column("traffic", "Inter-region traffic", "cost", Product::traffic)))
                .flatMap(columns -> columns)
                .filter(column -> column.section.equals(section)).toList();
    }

    private static Stream<Column> ifMeasured(Facts facts, Figure figure, String section) {
        return facts.analysis.cells().stream().anyMatch(one -> facts.figures(one.cell()).get(figure).measured())
                ? Stream.of(new Column(figure.key(), figure.label(), section, product -> product.plain(figure)))
                : Stream.empty();
    }

    /** Returns the heading, with what a reader must know before comparing the figures of these products. */
    Value heading(Facts facts, List<Product> products) {
        boolean unlike = this == LATENCY
                && WorldWrites.leadersDiffer(products.stream().map(product -> product.figures().result()).toList());
        return Value.of(head(facts))
                .note(isRecovery() ? RecoveryText.mark(facts.header()) : "")
                .note(unlike ? Words.LEADERS_DIFFER : "");
    }

    private boolean isRecovery() {
        return section.equals(RECOVERY.section);
    }

    private String head(Facts facts) {
        return head.replace(TrialKind.KILL.label(), Words.kind(TrialKind.KILL, facts.header()))
                .replace(TrialKind.CUT_OFF.label(), Words.kind(TrialKind.CUT_OFF, facts.header()));
    }
}
