package dev.longhaul.chaos.input;

import dev.longhaul.chaos.input.Setting.Parser;
import dev.longhaul.chaos.product.cluster.InstallationFile;
import dev.longhaul.chaos.product.cluster.InstalledSystem;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.Durations;
import dev.longhaul.text.NumberText;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.WordList;
import dev.longhaul.text.yaml.ProfileException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parsers for the value formats that several settings share. Each parser throws {@link BadChoice} on invalid text. */
final class Parsers {
    private static final int MAX_LINE = 200;

    private Parsers() {
    }

    /** A list whose entries are separated by commas. */
    static List<String> words(String name, String text) {
        List<String> words = WordList.list(text);
        if (words.contains("")) {
            throw new BadChoice(name, text, "the list has an empty entry. Remove the extra comma, or see the valid"
                    + " values with -D" + name + "=help.");
        }
        return words;
    }

    /** One of the valid words, in its released spelling. */
    static Parser<String> oneOf(Supplier<List<String>> valid) {
        return (name, text) -> Choices.oneOf(name, text, valid.get());
    }

    /** A list of built-in names and paths. */
    static Parser<List<String>> namesOrPaths(Supplier<List<String>> builtIn) {
        return (name, text) -> words(name, text).stream()
                .map(word -> UserPaths.isPath(word) ? word : Choices.oneOf(name, word, builtIn.get())).toList();
    }

    static Parser<Long> whole(long min, long max) {
        return (name, text) -> {
            OptionalLong number = NumberText.whole(text);
            if (number.isEmpty() || number.getAsLong() < min || number.getAsLong() > max) {
                throw new BadChoice(name, text, "invalid number. Use a whole number"
                        + (min == Long.MIN_VALUE ? "" : " from " + min + " to " + max) + ".");
            }
            return number.getAsLong();
        };
    }

    /** A duration above 0, in nanoseconds. */
    static long duration(String name, String text) {
        long nanos = nanos(name, text);
        if (nanos == 0) {
            throw new BadChoice(name, text, "the duration must be above 0.");
        }
        return nanos;
    }

    /** A duration in nanoseconds. Zero needs no unit. */
    static long durationOrZero(String name, String text) {
        return text.equals("0") ? 0 : nanos(name, text);
    }

    /** Stops at a number whose point can separate decimals or thousands. */
    static void doubtThousands(String name, String text) {
        NumberText.thousands(text).ifPresent(remark -> Doubts.raise(new BadChoice(name, text, remark)));
    }

    private static long nanos(String name, String text) {
        doubtThousands(name, text);
        try {
            return Durations.nanos(text);
        } catch (IllegalArgumentException wrong) {
            throw new BadChoice(name, text, wrong.getMessage());
        }
    }

    /** One line of free text. */
    static String line(String name, String text) {
        if (text.isBlank() || text.length() > MAX_LINE || text.chars().anyMatch(Character::isISOControl)) {
            throw new BadChoice(name, text, "invalid text. Use one line of 1 to " + MAX_LINE + " characters.");
        }
        return text;
    }

    static Path path(String name, String text) {
        return ProfileException.told(() -> UserPaths.find(text));
    }

    /** Adapts a parser to a value in a file. It then throws IllegalArgumentException, and the caller adds the place. */
    static <T> Function<String, T> inFile(String name, Parser<T> parser) {
        return text -> {
            try {
                return parser.parse(name, text);
            } catch (BadChoice wrong) {
                throw new IllegalArgumentException("'" + text + "': " + wrong.cure(), wrong);
            }
        };
    }

    static void refuseDuplicates(String name, List<String> entries) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.indexOf(entries.get(i)) < i) {
                throw new BadChoice(name, String.join(",", entries),
                        "'" + entries.get(i) + "' is listed twice. Remove one entry.");
            }
        }
    }

    static InstalledSystem existingCluster(String name, String text) {
        return InstallationFile.read(path(name, text), key -> Optional.ofNullable(System.getenv(key)));
    }

    static List<String> suiteNames() {
        return Stream.of(Suite.values()).map(Suite::text).toList();
    }

    static Set<Suite> suites(String name, String text) {
        return words(name, text).stream()
                .map(word -> Suite.values()[suiteNames().indexOf(Choices.oneOf(name, word, suiteNames()))])
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Suite.class)));
    }
}
