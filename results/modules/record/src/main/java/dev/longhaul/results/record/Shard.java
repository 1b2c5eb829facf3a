package dev.longhaul.results.record;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One of the parts into which a plan is divided.
 *
 * @param number from 1 to {@code count}
 */
public record Shard(int number, int count) {
    /** The name of the property, and its key in {@link RunHeader#settings()}. */
    public static final String SETTING = "shard";
    public static final int MAX_COUNT = 1000;
    private static final Pattern TEXT = Pattern.compile("(\\d{1,4})/(\\d{1,4})");

    /** Parses "2/8". Returns nothing for text that names no shard. */
    public static Optional<Shard> parse(String text) {
        return Optional.of(TEXT.matcher(text)).filter(Matcher::matches)
                .map(found -> new Shard(Integer.parseInt(found.group(1)), Integer.parseInt(found.group(2))))
                .filter(shard -> shard.number >= 1 && shard.number <= shard.count && shard.count <= MAX_COUNT);
    }

    /** Returns the shard that a run executed, or nothing if it ran a whole plan. */
    public static Optional<Shard> of(RunHeader run) {
        return parse(run.settings().getOrDefault(SETTING, ""));
    }

    public static List<Shard> all(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> new Shard(number, count)).toList();
    }

    /** Returns the command that runs the whole plan of a shard's command. */
    public static String removeFrom(String command) {
        return command.replaceFirst(" -D" + SETTING + "=\\S+", "");
    }

    public String fileName() {
        return "shard-" + number + "-of-" + count;
    }

    @Override
    public String toString() {
        return number + "/" + count;
    }
}
