package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.run.TransferTimes;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.Transfer;
import dev.longhaul.results.page.text.Facts;
import java.util.ArrayList;
import java.util.List;

/** The console's table of catch-ups, node replacements and restores. It computes no figure. */
final class DataSizeTable {
    private static final List<String> HEAD = List.of("Data size", "Median time", "Bandwidth", "Minimum\ntime",
            "Longest write\ndowntime", "Failed\nwrites", "Keys intact");
    private static final String MINIMUM = "Minimum time: how long it takes to send the data once at this bandwidth."
            + System.lineSeparator();

    private DataSizeTable() {
    }

    /** Returns the table, or nothing if the run moved no data. */
    static String of(Facts facts) {
        List<List<String>> rows = new ArrayList<>(List.of(HEAD));
        StringBuilder notes = new StringBuilder();
        String configuration = "";
        for (Transfer transfer : Transfer.all(facts)) {
            if (!transfer.configuration().equals(configuration)) {
                configuration = transfer.configuration();
                rows.add(List.of(configuration, "", "", "", "", "", ""));
            }
            rows.add(row(transfer));
            transfer.problems().forEach(text -> notes.append(TerminalText.paragraph(text + "."))
                    .append(System.lineSeparator()));
        }
        return rows.size() == 1 ? "" : TerminalText.table(rows, TerminalText.WIDTH) + MINIMUM + notes;
    }

    private static List<String> row(Transfer transfer) {
        TransferTimes figures = transfer.figures();
        return List.of("  " + figures.kind().label(), FigureTables.median(figures.times()), transfer.bandwidth(),
                figures.leastTime().stream().mapToObj(Numbers::duration).findFirst().orElse("-"),
                figures.during().downtime().isEmpty()
                        ? "-"
                        : Words.longest(figures.during().downtime()).replace("over ", ">"),
                figures.during().errors().n() == 0 ? "-" : Numbers.percent(figures.during().errors().share()),
                transfer.keys());
    }
}
