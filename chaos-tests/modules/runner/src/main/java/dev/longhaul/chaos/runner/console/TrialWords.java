package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.record.TrialKind;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Counts of trials on the console. */
public final class TrialWords {
    private TrialWords() {
    }

    /** For example "9 leader kill, 8 partition". */
    public static String byKind(Map<TrialKind, Integer> counts, Function<TrialKind, String> name) {
        return counts.entrySet().stream().map(kind -> kind.getValue() + " " + name.apply(kind.getKey()))
                .collect(Collectors.joining(", "));
    }

    public static int total(Map<TrialKind, Integer> counts) {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** For example "1 trial" or "2 trials". */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
