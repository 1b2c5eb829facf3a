package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.FigureSet.TwoLeaders;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ClientView;
import dev.longhaul.results.figure.trial.StaleLeaders;
import dev.longhaul.results.page.document.Words;
import java.util.stream.Stream;

/** The words for split-brain, shared by all pages and the console. */
public final class SplitBrainText {
    /** Precedes a time that only Longhaul's own heal ended. */
    public static final String UNTIL_HEAL = "until the heal";

    private SplitBrainText() {
    }

    /** Returns the longest of some periods: "none", "2.8 s" or "until the heal (over 2.8 s)". */
    public static String longest(Sample periods) {
        if (periods.isEmpty()) {
            return "none";
        }
        return periods.censoredCount() == 0 ? Words.longest(periods) : UNTIL_HEAL + " (" + Words.longest(periods) + ")";
    }

    /** Returns the split-brain of one trial. */
    public static String of(StaleLeaders trial) {
        return trial.tested() ? longest(trial.served()) : Figures.NOT_TESTED;
    }

    /** Returns "2 times in 3 trials", or else what is known about an overlap of roles, or nothing. */
    public static String note(TwoLeaders two) {
        if (!two.served().isEmpty()) {
            return Words.count(two.served().n(), "time", "times") + " in "
                    + Words.count(two.tested(), "trial", "trials");
        }
        if (two.stale().isEmpty()) {
            return "";
        }
        return (two.tested() > 0 ? "harmless " : "") + "role overlap of " + Words.longest(two.stale());
    }

    /** Returns the same in fewer words, for a tested configuration. */
    public static String brief(TwoLeaders two) {
        return two.served().isEmpty() && !two.stale().isEmpty() ? "harmless overlap" : note(two);
    }

    /** Returns "2 writes and 1 local read", or nothing if the old leader served no request. */
    public static String requests(ClientView.Outcomes served) {
        return Words.list(Stream.of(Words.count(served.writes(), "write", "writes"),
                Words.count(served.reads(), "linearizable read", "linearizable reads"),
                Words.count(served.local(), "local read", "local reads")).filter(part -> !part.startsWith("0 "))
                .toList());
    }
}
