package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.TransferTimes;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The titles, names and verdict reasons of a run with fills. */
public final class DataSizeText {
    private static final int MOST_NAMES = 3;

    private DataSizeText() {
    }

    /**
     * Returns the answer of a run that cannot recommend a product or a setting, because it compares several fills or
     * only moved data.
     */
    public static Optional<String> title(Facts facts) {
        List<Transfer> transfers = Transfer.all(facts);
        boolean onlyTransfers = !transfers.isEmpty() && facts.analysis.trials().stream()
                .map(result -> result.trial().kind())
                .allMatch(kind -> kind.movesData() || kind == TrialKind.COLD_START);
        if (!onlyTransfers && !facts.severalFills()) {
            return Optional.empty();
        }
        return transfers.stream().filter(one -> one.figures().lostKeys() > 0).findFirst()
                .map(Transfer::namedLoss)
                .or(() -> unsafe(facts)).or(() -> unfinished(facts)).or(() -> atLargestFill(facts))
                .or(() -> Optional.of("Not enough data to compare the data sizes"));
    }

    /** Returns another kind of title, followed by an operation that never finished if there is one. */
    public static String append(String title, Facts facts) {
        return title + unfinished(facts).map(text -> ". " + text).orElse("");
    }

    private static Optional<String> unsafe(Facts facts) {
        return facts.analysis.cells().stream().filter(result -> facts.status(result) == Status.UNSAFE).findFirst()
                .map(result -> configuration(facts, result.cell()) + " failed a safety check");
    }

    private static Optional<String> unfinished(Facts facts) {
        return Transfer.all(facts).stream().filter(Transfer::unfinished)
                .min(Comparator.comparingLong(one -> one.figures().fillBytes())).map(Transfer::unfinishedText);
    }

    private static Optional<String> atLargestFill(Facts facts) {
        return Stream.of(TrialKind.values()).filter(TrialKind::movesData)
                .flatMap(kind -> atLargestFill(facts, kind.label() + " takes", cell -> times(facts, cell, kind))
                        .stream())
                .findFirst()
                .or(() -> atLargestFill(facts, "write downtime after a leader kill is", cell -> failover(facts, cell)));
    }

    private static Optional<String> atLargestFill(Facts facts, String what, Function<Cell, Sample> times) {
        List<Cell> measured = cells(facts).stream()
                .filter(cell -> facts.header().fill(cell).isPresent() && !times.apply(cell).isEmpty()).toList();
        return measured.stream().max(bySize(facts)).map(Cell::fillLabel).map(fill -> {
            List<String> each = measured.stream().filter(cell -> cell.fillLabel().equals(fill))
                    .sorted(Comparator.comparingLong(cell -> -times.apply(cell).median().orElseThrow().value()))
                    .map(cell -> Words.middle(times.apply(cell)) + " for " + system(facts, cell)).toList();
            return "With a fill of " + fill + ", " + what + " "
                    + (each.size() > MOST_NAMES
                            ? "from " + each.get(each.size() - 1) + " to " + each.get(0)
                            : Words.list(each));
        });
    }

    /** Returns a sentence for each loss of keys in a configuration. */
    public static List<String> losses(Facts facts, Cell cell) {
        return Transfer.all(facts).stream().filter(one -> one.cell().equals(cell) && one.figures().lostKeys() > 0)
                .map(one -> one.lossText() + ".").toList();
    }

    /** Returns a sentence for each kind of operation that a configuration did not always finish. */
    public static List<String> unfinished(Facts facts, Cell cell) {
        return Transfer.all(facts).stream().filter(one -> one.cell().equals(cell) && one.unfinished())
                .map(one -> one.unfinishedText() + ".").toList();
    }

    /** Returns the configurations of the systems that have a fill, by system and then by rising size. */
    static List<Cell> cells(Facts facts) {
        List<Cell> all = facts.analysis.cells().stream().map(CellResult::cell).toList();
        List<String> filled = all.stream().filter(cell -> facts.header().fill(cell).isPresent())
                .map(cell -> system(facts, cell)).distinct().toList();
        return filled.stream().flatMap(
                name -> all.stream().filter(cell -> system(facts, cell).equals(name)).sorted(bySize(facts))).toList();
    }

    private static Comparator<Cell> bySize(Facts facts) {
        return Comparator.comparingLong((Cell cell) -> bytes(facts, cell))
                .thenComparingLong(cell -> objects(facts, cell));
    }

    static long bytes(Facts facts, Cell cell) {
        return facts.header().fill(cell).map(FillRecord::bytes).orElse(0L);
    }

    /** Returns the number of mounts, leases and other objects of a fill that are not keys. */
    static long objects(Facts facts, Cell cell) {
        return facts.header().fill(cell).stream().flatMap(fill -> fill.extras().values().stream())
                .mapToLong(Long::longValue).sum();
    }

    /** Clients notice the work that a new leader does before it serves, which the time to leader may leave out. */
    static Sample failover(Facts facts, Cell cell) {
        return facts.figures(cell).writeDowntime(TrialKind.KILL);
    }

    static Sample times(Facts facts, Cell cell, TrialKind kind) {
        return facts.figures(cell).transfers().stream().filter(one -> one.kind() == kind).findFirst()
                .map(TransferTimes::times).orElse(Sample.EMPTY);
    }

    /** Returns the name that all sizes of a configuration share. */
    static String system(Facts facts, Cell cell) {
        return new ChoiceNames(facts.header()).withoutFill(cell) + place(facts, cell);
    }

    static String configuration(Facts facts, Cell cell) {
        return new ChoiceNames(facts.header()).of(cell) + place(facts, cell);
    }

    private static String place(Facts facts, Cell cell) {
        return Words.protection(cell) + new ChoiceNames(facts.header()).place(cell);
    }
}
