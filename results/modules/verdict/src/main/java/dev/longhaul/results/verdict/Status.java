package dev.longhaul.results.verdict;

import java.util.Locale;

/** The symbols of all pages and of the console. A symbol has the same meaning everywhere and never relies on color. */
public enum Status {
    PASS("✓", "Pass", "Every objective was met, with enough evidence."),
    PROVISIONAL("○", "Provisional pass", "No objective was missed, but there is too little evidence to confirm "
            + "that every objective was met."),
    FRAGILE("△", "Fragile", "The setting passes, but a leader pause shorter than 200 ms can trigger an election."),
    MISSES_OBJECTIVE("!", "Misses an objective", "The cluster works, but a measured figure exceeds its objective."),
    FAIL("✕", "Fail", "The cluster cannot keep or elect a leader, writes do not resume after a failure, or a node does"
            + " not rejoin."),
    UNSAFE("‼", "Unsafe", "A safety check failed: for example, a write was lost or a term had two leaders."),
    UNKNOWN("?", "Not enough data", "The run has too little evidence for a verdict, or Longhaul's own setup or load "
            + "could explain the result."),
    CONTROL("◇", "Control", "The nodes ran without PreVote, CheckQuorum and leader stickiness, to show what "
            + "difference these protections make. Do not use this setting.");

    private final String symbol;
    private final String label;
    private final String meaning;

    Status(String symbol, String label, String meaning) {
        this.symbol = symbol;
        this.label = label;
        this.meaning = meaning;
    }

    /** Returns whether this is a pass or a provisional pass. */
    public boolean passes() {
        return this == PASS || this == PROVISIONAL;
    }

    public String symbol() {
        return symbol;
    }

    public String label() {
        return label;
    }

    /** Returns one sentence for a legend. */
    public String meaning() {
        return meaning;
    }

    /** Returns the symbol and the label: "✓ Pass". */
    public String text() {
        return symbol + " " + label;
    }

    /** Returns whether this is Fail or Unsafe. */
    public boolean rejects() {
        return this == FAIL || this == UNSAFE;
    }

    /** Returns the name in exports: "misses_objective". */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
