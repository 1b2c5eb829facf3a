package dev.longhaul.chaos.product.draft;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a container's command, which may be a shell script. */
final class CommandText {
    private static final Pattern WRAPPERS = Pattern
            .compile("^(?:.*\\s--\\s+)?(?:(?:(?:\\S*/)?(?:(?:ba|a|da)?sh(?:\\s+-\\w+)*|exec|env|do|then|tini|dumb-init"
                    + "|gosu \\S+|\\S*entrypoint\\S*)|\\w+=\\S*)(?:\\s+|$))*+");
    private static final Pattern FILLER = Pattern
            .compile("(done|fi|esac|wait|echo|sleep|exit|true|tail)\\b.*|#.*|\\W*");
    private static final Pattern OPTION = Pattern.compile("(?<!\\S)--?([\\w.-]+)[= ]([^\\s-]\\S*)");

    private CommandText() {
    }

    /**
     * Returns the last program of a command with its subcommand, such as {@code cockroach start}, and without digits.
     * It is empty if the command only passes options to the image's own program.
     */
    static String program(String command) {
        List<String> words = Stream
                .of(command.replaceAll("\\\\\\n|\\n(?=\\s*-)|\\d?>&\\d|[\"']", " ").split("[;&|\\n]"))
                .map(statement -> WRAPPERS.matcher(statement.strip()).replaceFirst(""))
                .filter(statement -> !FILLER.matcher(statement).matches()).reduce((earlier, later) -> later).stream()
                .flatMap(statement -> Stream.of(statement.split("\\s+"))).takeWhile(word -> !word.startsWith("-"))
                .toList();
        String subcommand = words.size() > 1 && words.get(1).matches("[a-z][a-z-]+") ? " " + words.get(1) : "";
        return words.isEmpty() ? "" : words.get(0).replaceAll(".*/|\\d", "") + subcommand;
    }

    /** Returns the options that have a value, by their names without dashes. */
    static Map<String, String> options(String command) {
        Map<String, String> options = new TreeMap<>();
        OPTION.matcher(command).results().forEach(option -> options.put(option.group(1), option.group(2)));
        return options;
    }
}
