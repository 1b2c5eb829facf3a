package dev.longhaul.results.figure.run;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * Links that lose packets, or are slow for a share of the time. In a cell's record it is the name of a disturbance, for example {@code loss 10}.
 *
 * @param percent of the packets, or of the time, for each link by itself
 */
public record LinkTrouble(What what, int percent) implements Comparable<LinkTrouble> {
    private static final Comparator<LinkTrouble> ORDER = Comparator.comparing(LinkTrouble::what)
            .thenComparingInt(LinkTrouble::percent);

    /** What is wrong with a link meanwhile. */
    public enum What {
        /** It loses packets, and stands still until they are sent again. */
        LOSS,
        /** It takes longer than usual. */
        SLOW
    }

    /** The name of the disturbance. */
    public String fault() {
        return what.name().toLowerCase(Locale.ROOT) + " " + percent;
    }

    /** What a disturbance of that name was about; empty if it was another kind of fault. */
    public static Optional<LinkTrouble> of(String fault) {
        for (What what : What.values()) {
            String name = what.name().toLowerCase(Locale.ROOT) + " ";
            if (fault.startsWith(name) && fault.substring(name.length()).matches("\\d{1,2}")) {
                return Optional.of(new LinkTrouble(what, Integer.parseInt(fault.substring(name.length()))));
            }
        }
        return Optional.empty();
    }

    @Override
    public int compareTo(LinkTrouble other) {
        return ORDER.compare(this, other);
    }
}
