package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.ClientImpact;
import dev.longhaul.results.figure.run.TransferTimes;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.TransferRecord.Keys;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Status;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Data size section of the report and of the decision page. A run without a fill has none. */
public record DataSizeSection(Facts facts) {
    /** The anchor of the section. */
    public static final String ID = "data-size";
    public static final String TITLE = "Data size";
    private static final int MOST_ALERTS = 2;

    /** Adds banners to a first screen: for lost keys if wanted, and for operations that never finished. */
    public void addAlerts(Section top, boolean losses) {
        List<Transfer> all = Transfer.all(facts);
        alert(top, all.stream().filter(one -> losses && one.figures().lostKeys() > 0)
                .map(one -> Status.UNSAFE.symbol() + " " + one.namedLoss()));
        alert(top, all.stream().filter(Transfer::unfinished).map(Transfer::unfinishedText));
    }

    private static void alert(Section top, Stream<String> findings) {
        List<String> all = findings.toList();
        if (!all.isEmpty()) {
            top.error(Prose.of(all.stream().limit(MOST_ALERTS).collect(Collectors.joining(". ")) + ". See ")
                    .figure(TITLE, ID)
                    .text(all.size() > MOST_ALERTS ? " for " + (all.size() - MOST_ALERTS) + " more." : "."));
        }
    }

    /** Adds the chart, a table for each kind of operation, and the fills. */
    public void write(Section section) {
        SizePicture.of(facts).ifPresent(section::chart);
        List<Transfer> all = Transfer.all(facts);
        for (TrialKind kind : TrialKind.values()) {
            List<Transfer> rows = all.stream().filter(one -> one.figures().kind() == kind).toList();
            if (!rows.isEmpty()) {
                section.heading(Words.sentence(kind.label())).text(definition(kind)).grid(grid(rows));
            }
        }
        if (!all.isEmpty()) {
            section.note("Times are medians, and “over” marks a lower bound. Each link between two nodes was limited "
                    + "to the bandwidth shown. “Minimum time” is how long it takes to send the preloaded data (the "
                    + "fill) at that bandwidth, without compression. Write downtime is a maximum: the longest that any "
                    + "client region waited for a successful write in any trial. Write latency is the median in the "
                    + "slowest client region. The figure labeled “before” is a baseline, measured for "
                    + Numbers.duration(TransferTimes.BASELINE) + " ahead of the catch-up, replacement or "
                    + "restore. “Keys intact” "
                    + "counts the preloaded keys that were read back with the right value, summed over the trials that "
                    + "finished. A key whose read got no answer does not count as lost.");
        }
        section.list(notMeasured());
        section.details("fills", "Preloaded data (fills) and the settings changed for it").table("Fills", fills());
    }

    private static String definition(TrialKind kind) {
        return switch (kind) {
            case CATCH_UP -> "This test restarts a follower that has missed enough writes to need a snapshot. Catch-up "
                    + "is timed from the restart until the follower has the leader’s data and can vote.";
            case REPLACE -> "This test replaces a lost follower with a new node that has no data. The time runs from "
                    + "the first step of the procedure until the new node has the leader’s data and can vote.";
            default -> "All nodes are lost, and a backup is restored into an empty cluster. The time runs from the "
                    + "first step of the procedure until every node has the data and can vote. It does not include "
                    + "taking the backup or fetching it from remote storage.";
        };
    }

    private Grid grid(List<Transfer> rows) {
        Grid grid = new Grid(List.of(Value.of("Configuration"), Value.of("Time"), Value.of("Minimum time"),
                Value.of("Write downtime").note("longest"), Value.of("Write latency").note("slowest region"),
                Value.of("Failed writes"), Value.of("Keys intact")));
        for (Transfer row : rows) {
            TransferTimes figures = row.figures();
            grid.row(List.of(Value.of(row.configuration()), time(row), leastTime(row),
                    clients(figures, one -> one.downtime().isEmpty() ? "" : Words.longest(one.downtime())),
                    clients(figures, one -> one.latency().isEmpty() ? "" : Words.middle(one.latency())),
                    clients(figures, DataSizeSection::errors)
                            .note("n = " + Numbers.count(figures.during().errors().n())),
                    keys(row)));
        }
        return grid;
    }

    private static Value time(Transfer row) {
        TransferTimes figures = row.figures();
        Value time = Value.median(figures.times())
                .figure(figures.kind().name().toLowerCase(Locale.ROOT).replace('_', '-') + "-time", row.cell());
        if (row.unfinished()) {
            time.status(Status.FAIL).note(figures.times().censoredCount() + " did not finish");
        }
        return time.note(figures.withoutSnapshot() == 0 ? "" : figures.withoutSnapshot() + " needed no snapshot")
                .note(figures.backupTimes().isEmpty()
                        ? ""
                        : "backup: " + Numbers.bytes(figures.backupBytes()) + " in "
                                + Words.middle(figures.backupTimes()));
    }

    private static Value leastTime(Transfer row) {
        Value value = row.figures().leastTime().stream().mapToObj(least -> Value.of(Numbers.duration(least)))
                .findFirst().orElseGet(() -> Value.missing("–")).note(row.bandwidth());
        row.figures().bytesSent().ifPresent(bytes -> value.note(Numbers.bytes(bytes) + " sent"));
        return value;
    }

    private static Value clients(TransferTimes figures, Function<ClientImpact, String> figure) {
        String during = figure.apply(figures.during());
        String before = figure.apply(figures.before());
        return (during.isEmpty() ? Value.missing("–") : Value.of(during))
                .note(before.isEmpty() ? "" : "before: " + before);
    }

    private static String errors(ClientImpact clients) {
        return clients.errors().n() == 0 ? "" : Numbers.percent(clients.errors().share());
    }

    private static Value keys(Transfer row) {
        Keys keys = row.figures().keys();
        if (keys.checked() == 0) {
            return Value.missing("Not checked");
        }
        return Value.of(Numbers.count(keys.found()))
                .status(row.figures().lostKeys() > 0 ? Status.UNSAFE : keys.unread() > 0 ? Status.UNKNOWN : Status.PASS)
                .note("of " + Numbers.count(keys.checked())).note(row.keysNotFound())
                .note(keys.checked() < keys.expected() ? "a sample of " + Numbers.count(keys.expected()) : "")
                .note(keys.local() ? "" : "read through the leader");
    }

    private List<Prose> notMeasured() {
        Stream<String> discarded = facts.analysis.trials().stream().map(TrialResult::trial)
                .filter(trial -> trial.kind().movesData() && (!trial.valid() || trial.transfer().isEmpty()))
                .map(trial -> notMeasured(trial.kind(), trial.cell(),
                        (trial.valid() ? "could not begin" : "was discarded") + " in trial " + trial.trial(),
                        trial.reason()));
        Stream<String> skipped = facts.header().cells().stream()
                .flatMap(planned -> planned.leftOut().stream().filter(left -> left.kind().movesData())
                        .map(left -> notMeasured(left.kind(), planned.cell(), "was skipped", left.why())));
        return Stream.concat(discarded, skipped).distinct().map(Prose::of).toList();
    }

    private String notMeasured(TrialKind kind, Cell cell, String what, String why) {
        return Words.sentence(kind.label()) + " of " + DataSizeText.configuration(facts, cell) + " " + what
                + (why.isEmpty() ? "" : ": " + why.replaceFirst("\\.$", "")) + ".";
    }

    private Table fills() {
        Table table = new Table("Configuration", "Keys", "Value size", "Data size", "Other objects",
                "Time to leader, median (95% CI)", "Non-default settings");
        DataSizeText.cells(facts).forEach(cell -> facts.header().fill(cell).ifPresent(fill -> table.row(
                DataSizeText.configuration(facts, cell), Table.Cell.of(Numbers.count(fill.keys()), fill.keys()),
                Table.Cell.of(Numbers.bytes(fill.valueBytes()), fill.valueBytes()),
                Table.Cell.of(Numbers.bytes(fill.bytes()), fill.bytes()), objects(fill),
                SizePicture.median(facts.figures(cell).timeToLeader()),
                fill.settings().isEmpty() ? "none" : fill.settings())));
        return table;
    }

    private static String objects(FillRecord fill) {
        return fill.extras().isEmpty()
                ? "none"
                : fill.extras().entrySet().stream()
                        .map(extra -> extra.getKey() + ": " + Numbers.count(extra.getValue()))
                        .collect(Collectors.joining(", "));
    }
}
