package dev.longhaul.results.report.run;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.report.Markdown;
import dev.longhaul.results.report.page.Busy;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.HarnessNotes;
import dev.longhaul.results.report.page.VerdictWords;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.section.ClientChecks;
import dev.longhaul.results.report.section.TwinWords;
import dev.longhaul.results.report.section.Unserved;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** {@code report.md}: the two minutes, for a pull request. */
@API(status = API.Status.INTERNAL)
public final class MarkdownReport {
    private MarkdownReport() {
    }

    public static String of(Facts facts) {
        StringBuilder out = new StringBuilder();
        out.append("# Longhaul: ").append(Markdown.escape(Headline.of(facts))).append("\n\n");
        out.append(HtmlReport.status(facts).markdown()).append("\n\n");
        HarnessNotes.details(facts.header()).forEach(note -> out.append(Markdown.escape(note)).append("\n\n"));
        Busy.seen(facts).ifPresent(busy -> out.append(busy.markdown()).append("\n\n"));
        for (WorldAnswer answer : WorldAnswer.all(facts)) {
            out.append("## ").append(Markdown.escape(answer.world())).append(": ")
                    .append(Markdown.escape(answer.headline())).append("\n\n");
            answer.sentences().forEach(s -> out.append("- ").append(s.markdown()).append('\n'));
            out.append('\n');
        }
        out.append("## For the whole run\n\n");
        RunFindings.general(facts).forEach(s -> out.append("- ").append(s.markdown().strip()).append('\n'));
        clients(out, facts);
        unserved(out, facts);
        out.append("\n## Worlds and settings\n\n").append(VerdictTable.objectives(facts).markdown()).append("\n\n");
        Table table = table(facts);
        out.append(table.rows().isEmpty() ? "No cell was measured.\n" : Markdown.table(table));
        if (!facts.schedules().isEmpty()) {
            out.append("\n## Schedules of faults\n\n").append(Markdown.table(ScheduleSection.table(facts)));
        }
        out.append(
                "\n★ the setting to take in that world. The pictures, the intervals and how it was measured are in `report.html`.\n\n");
        return repeat(out, facts);
    }

    /** Of a test, which chooses nothing. */
    public static String of(Facts facts, FailedTest test) {
        StringBuilder out = new StringBuilder();
        out.append("# Longhaul: ").append(Markdown.escape(FailedTestSection.title(test))).append("\n\n");
        test.failure().lines().forEach(line -> out.append("    ").append(line).append('\n'));
        Table happened = FailedTestSection.table(facts);
        if (!happened.rows().isEmpty()) {
            out.append('\n').append(Markdown.table(happened));
        }
        clients(out, facts);
        return repeat(out.append('\n'), facts);
    }

    private static String repeat(StringBuilder out, Facts facts) {
        return out.append("Repeat it with:\n\n    ").append(facts.header().command().replace('\n', ' ')).append('\n')
                .toString();
    }

    private static void clients(StringBuilder out, Facts facts) {
        out.append("\n## What clients saw\n\n");
        Table table = ClientChecks.table(facts);
        if (table.rows().isEmpty()) {
            out.append("Not measured: no cell had a cluster.\n");
            return;
        }
        out.append(Markdown.table(table))
                .append("\n✓ all examined agree, ‼ some contradict each other, ? not decided.\n");
        String examples = ClientChecks.examples(facts).stream().map(s -> "- " + s.markdown().strip() + '\n')
                .collect(Collectors.joining());
        out.append(examples.isEmpty() ? "" : '\n' + examples);
    }

    private static void unserved(StringBuilder out, Facts facts) {
        Table table = Unserved.table(facts);
        if (!table.rows().isEmpty()) {
            out.append("\n## ").append(Unserved.TITLE).append("\n\n").append(Unserved.NOTE).append("\n\n")
                    .append(Markdown.table(table));
        }
    }

    private static Table table(Facts facts) {
        boolean twins = !facts.twins().isEmpty();
        List<String> head = new ArrayList<>(List.of("world", "timeouts, ms", "verdict", "decided by",
                "time to leader, median", "n", "elections an hour (95 %)", "quiet time"));
        if (twins) {
            head.addAll(List.of("time to leader, p99, simulated", "n, simulated", "spurious elections, simulated"));
        }
        Table table = new Table(head.toArray(String[]::new));
        for (CellResult cell : facts.analysis.cells()) {
            Sample losing = Facts.losing(cell);
            List<Object> row = new ArrayList<>(List.of(cell.cell().world(),
                    facts.name(cell.cell()) + (facts.isRecommended(cell.cell()) ? " ★" : ""),
                    VerdictWords.signed(cell),
                    VerdictWords.decided(cell), cell.leaderless() ? Words.NO_LEADER : Words.median(losing),
                    Words.n(losing),
                    cell.leaderless() ? Words.NO_LEADER : Words.rate(cell.quiet().elections()),
                    Numbers.duration(cell.quiet().nanos())));
            if (twins) {
                Sample simulated = TwinWords.losing(cell);
                row.addAll(List.of(simulated.p99().map(Words::quantile).orElse("–"), Words.n(simulated),
                        cell.twin().map(twin -> TwinWords.daily(twin.spurious())).orElse("–")));
            }
            table.row(row.toArray());
        }
        return table;
    }
}
