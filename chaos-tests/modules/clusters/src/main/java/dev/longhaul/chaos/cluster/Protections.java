package dev.longhaul.chaos.cluster;

import dev.longhaul.text.WordList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The Raft extensions with which the built-in node prevents spurious elections and stale leaders. */
public record Protections(boolean preVote, boolean checkQuorum, boolean stickiness) {
    /** The names of the extensions in properties and files, in the order of the components. */
    public static final List<String> NAMES = List.of("prevote", "checkquorum", "stickiness");
    public static final Protections ALL = new Protections(true, true, true);
    public static final Protections NONE = new Protections(false, false, false);

    /** Enables those of {@link #NAMES} that are in the collection. */
    public static Protections of(Collection<String> names) {
        return new Protections(names.contains(NAMES.get(0)), names.contains(NAMES.get(1)),
                names.contains(NAMES.get(2)));
    }

    /**
     * Parses {@code all}, {@code none} or a list such as {@code prevote,checkquorum}.
     *
     * @throws IllegalArgumentException if the text contains any other name
     */
    public static Protections parse(String text) {
        List<String> names = WordList.list(text.toLowerCase(Locale.ROOT));
        if (names.equals(List.of("all"))) {
            return ALL;
        }
        if (!names.equals(List.of("none")) && !names.equals(List.of("")) && !NAMES.containsAll(names)) {
            throw new IllegalArgumentException("unknown protection '" + text + "'. Use all, none, or a list of "
                    + String.join(", ", NAMES) + ".");
        }
        return of(names);
    }

    /** Returns the one spelling that result files and the node's command line use. */
    public String text() {
        boolean[] enabled = {preVote, checkQuorum, stickiness};
        List<String> names = IntStream.range(0, enabled.length).filter(i -> enabled[i]).mapToObj(NAMES::get).toList();
        return equals(ALL) ? "all" : names.isEmpty() ? "none" : String.join(",", names);
    }
}
