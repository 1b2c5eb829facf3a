package dev.longhaul.results.page.run;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The key beneath the first screen. */
final class Terms {
    private static final List<Term> ALL = List.of(new Term("RTO", "RTO: longest acceptable downtime."),
            new Term("RPO", "RPO: acceptable data loss."),
            new Term("operator \\+ \\w+", "Operator +: plus the time until someone acts."),
            new Term("RTTs?", "RTT: round-trip time."), new Term("silences?", "Silence: a brief network outage."),
            new Term("revocation", "Revocation: how long a revoked token or replaced secret still works."),
            new Term("heal(s|ed)?", "Heal: end of a fault."),
            new Term("recovery", "Recovery: time until every node has rejoined."),
            new Term("provisional(ly)?", "Provisional: too few trials to be sure."));

    private record Term(String forms, String definition) {
        boolean occursIn(String text) {
            return Pattern.compile("\\b" + forms + "\\b", Pattern.CASE_INSENSITIVE).matcher(text).find();
        }
    }

    private Terms() {
    }

    /** Defines the terms that a text uses. */
    static String key(String text) {
        return ALL.stream().filter(term -> term.occursIn(text)).map(Term::definition).collect(Collectors.joining(" "));
    }
}
