package dev.longhaul.chaos.cli;

import dev.longhaul.results.safety.history.Assumption;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormat;
import dev.longhaul.results.safety.history.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One way to read a history file: what the options of {@code longhaul check} say about it.
 *
 * @param format null to detect it from the file
 */
record Reading(HistoryFormat format, ObjectOfHistory object, Map<Assumption, String> assumed) {
    /** Parses the values of {@code --assume}. */
    static Map<Assumption, String> assumptions(List<String> options) {
        Map<Assumption, String> assumed = new EnumMap<>(Assumption.class);
        for (String option : options) {
            String[] parts = option.toLowerCase(Locale.ROOT).split("=", 2);
            Assumption assumption = Assumption.of(parts[0]).orElseThrow(() -> BadOption.noneOf("--assume", parts[0],
                    Arrays.stream(Assumption.values()).map(Assumption::word).toList()));
            String answer = parts.length == 2 ? parts[1] : "";
            if (answer.isEmpty() || !assumption.takesField() && !assumption.answers().contains(answer)) {
                throw new BadOption("--assume", option, "use " + choices(assumption));
            }
            if (!answer.equals(assumed.getOrDefault(assumption, answer))) {
                throw new BadOption("--assume", option, assumption.word() + " has two different answers. Remove one.");
            }
            assumed.put(assumption, answer);
        }
        return assumed;
    }

    /** "--assume cas=expected-first|new-first|version-first". */
    static String choices(Assumption assumption) {
        return "--assume " + assumption.word() + "=" + (assumption.takesField() ? "FIELD|" : "")
                + String.join("|", assumption.answers());
    }

    HistoryFormat formatOf(Path file) throws IOException {
        return format == null ? HistoryFormat.guess(file) : format;
    }

    History read(Path file) throws IOException {
        HistoryFormat spelling = formatOf(file);
        return Recording.of(file, spelling).read(spelling, assumed);
    }

    Reading with(HistoryFormat other) {
        return new Reading(other, object, assumed);
    }

    Reading with(ObjectOfHistory other) {
        return new Reading(format, other, assumed);
    }

    Reading with(Assumption assumption, String answer) {
        Map<Assumption, String> more = new EnumMap<>(Assumption.class);
        more.putAll(assumed);
        more.put(assumption, answer);
        return new Reading(format, object, more);
    }

    /** Whether only the order within each process is known, so that any interleaving of the processes counts. */
    boolean unordered() {
        return "processes".equals(assumed.get(Assumption.ORDER));
    }
}
