package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.TransferTimes;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TransferRecord.Keys;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The catch-ups, node replacements or restores of one configuration, in words. */
public record Transfer(Facts facts, Cell cell, TransferTimes figures) {
    /** Returns those of a run, by system and then by rising size. */
    public static List<Transfer> all(Facts facts) {
        return DataSizeText.cells(facts).stream().flatMap(cell -> facts.figures(cell).transfers().stream()
                .map(figures -> new Transfer(facts, cell, figures))).toList();
    }

    /** Returns the name of the configuration, with its fill. */
    public String configuration() {
        return DataSizeText.configuration(facts, cell);
    }

    /** Returns whether an operation never finished. */
    public boolean unfinished() {
        return figures.times().censoredCount() > 0;
    }

    /** Returns "Catch-up of etcd (fill 1GB) did not finish within 300 s (1 of 2 trials)". */
    String unfinishedText() {
        return Words.sentence(figures.kind().label()) + " of " + configuration() + " did not finish within "
                + Numbers.duration(figures.times().censored().min().orElseThrow()) + " ("
                + figures.times().censoredCount() + " of " + Words.count(figures.times().n(), "trial", "trials") + ")";
    }

    /** Returns "3 of 1,000 keys were missing or wrong after a restore". */
    String lossText() {
        return Numbers.count(figures.lostKeys()) + " of " + Words.count(figures.keys().checked(), "key", "keys")
                + (figures.lostKeys() == 1 ? " was" : " were") + " missing or wrong after a " + figures.kind().label();
    }

    String namedLoss() {
        return configuration() + " lost data: " + lossText();
    }

    /** Returns a sentence, without its period, for lost keys and for operations that never finished. */
    public List<String> problems() {
        return Stream.of(figures.lostKeys() > 0 ? namedLoss() : "", unfinished() ? unfinishedText() : "")
                .filter(text -> !text.isEmpty()).toList();
    }

    /** Returns "100 Mbit/s". */
    public String bandwidth() {
        return figures.bandwidth() <= 0
                ? "unlimited"
                : Numbers.bytes(figures.bandwidth()).replace("B", "bit/s");
    }

    /** Returns "998 of 1,000". */
    public String keys() {
        Keys keys = figures.keys();
        return keys.checked() == 0
                ? "not checked"
                : Numbers.count(keys.found()) + " of " + Numbers.count(keys.checked());
    }

    /** Returns "2 missing, 1 wrong, 5 unanswered", without the counts that are 0. */
    String keysNotFound() {
        Keys keys = figures.keys();
        return Stream.of(counted(keys.missing(), "missing"), counted(keys.wrong(), "wrong"),
                counted(keys.unread(), "unanswered")).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }

    private static String counted(long keys, String state) {
        return keys == 0 ? "" : Numbers.count(keys) + " " + state;
    }
}
