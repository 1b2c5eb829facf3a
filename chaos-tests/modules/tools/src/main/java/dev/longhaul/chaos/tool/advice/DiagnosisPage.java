package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.diagnosis.Bounds;
import dev.longhaul.chaos.tool.diagnosis.Cause;
import dev.longhaul.chaos.tool.diagnosis.Period;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.CauseChart;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import java.util.List;
import java.util.stream.Stream;

/** Lays out the advice on logs as a page. */
final class DiagnosisPage {
    private static final int MOST_SHOWN = 2000;

    private DiagnosisPage() {
    }

    static Document of(AdviceReport report, Diagnosis diagnosis) {
        List<Statement> answers = report.statements(Part.ANSWER).toList();
        Document page = new Document("Logs of " + diagnosis.logs.title(),
                answers.get(0).text().replaceFirst("\\.$", ""));
        Section top = page.top();
        Stream.concat(report.request.warnings().stream(),
                report.statements(Part.ASSUMED, Part.UNUSED, Part.WARNING, Part.CAVEAT).map(Statement::text))
                .forEach(text -> top.warning(Prose.of(text)));
        if (!diagnosis.periods.isEmpty()) {
            report.statements(Part.REASON).forEach(reason -> top.text(reason.text()));
            top.grid(causes(diagnosis)).chart(chart(diagnosis));
        }
        answers.stream().skip(1).forEach(answer -> {
            top.text(new Prose().strong(answer.text()));
            if (!answer.lines().isEmpty()) {
                top.grid(settings(diagnosis));
            }
        });
        report.statements(Part.PRICE, Part.READ).forEach(statement -> top.note(statement.text()));
        top.heading("Next steps");
        report.statements(Part.NEXT).forEach(step -> AdvicePage.addLines(top.text(step.text()), step));
        return page;
    }

    private static Grid causes(Diagnosis diagnosis) {
        Grid grid = Grid.plain("Cause", "Periods", "Without a leader", "Old leader out of reach");
        for (Cause cause : diagnosis.causes()) {
            List<Period> periods = diagnosis.periods(cause);
            grid.row(Stream.of(cause.key() + ": " + cause.meaning(), Numbers.count(periods.size()),
                    DiagnosisText.range(periods.stream().map(Period::length).reduce(Bounds::plus).orElseThrow()),
                    DiagnosisText.gaps(periods)).map(Value::of).toList());
        }
        return grid;
    }

    private static Grid settings(Diagnosis diagnosis) {
        Grid grid = Grid.plain("Setting", "Elections prevented", "Adds to a real failover");
        diagnosis.longer.forEach(one -> grid.row(List.of(
                Value.of(one.label()).highlight(diagnosis.advised().filter(one::equals).isPresent()),
                Value.of(DiagnosisText.prevented(one)), Value.of("up to " + Numbers.duration(one.price())))));
        return grid;
    }

    private static Picture chart(Diagnosis diagnosis) {
        int count = diagnosis.periods.size();
        List<Period> shown = diagnosis.periods.subList(Math.max(0, count - MOST_SHOWN), count);
        List<String> causes = diagnosis.causes().stream().map(Cause::key).distinct().toList();
        Table data = new Table("Start", "Without a leader", "End", "Old leader", "Cause", "Gap", "Nearest facts");
        shown.forEach(one -> data.row(DiagnosisFiles.time(one.start()),
                Table.Cell.of(DiagnosisText.range(one.length()), one.length().shortest()), end(one), one.oldLeader(),
                one.cause().key(), Table.Cell.of(DiagnosisText.gaps(List.of(one)), one.finding().gap().longest()),
                FactText.of(diagnosis.facts(one))));
        String title = count > MOST_SHOWN
                ? "The last " + Numbers.count(MOST_SHOWN) + " periods without a leader"
                : "Periods without a leader";
        String alternative = "The time and cause of each period, and how long the old leader was out of reach.";
        return new Picture("elections", title, alternative, CauseChart.draw("elections", title, alternative,
                count > MOST_SHOWN ? shown.getFirst().time() : diagnosis.first(), diagnosis.last(), causes,
                shown.stream().map(one -> new CauseChart.Point(one.time(), causes.indexOf(one.cause().key()),
                        one.finding().gap().shortest(), one.finding().gap().longest())).toList()),
                true, data);
    }

    private static String end(Period period) {
        return switch (period.end().outcome()) {
            case ELECTED -> period.end().term() == 0 ? "New leader" : "Election in term " + period.end().term();
            case ONGOING -> "None";
            case UNSEEN -> "Not in the logs";
        };
    }
}
