package dev.longhaul.chaos.product.log;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Picks the lines of a log that most likely explain a failure. */
public final class LogExcerpt {
    /** A severity of error or worse, as common log formats write it, or an exception. */
    private static final Pattern SEVERE = Pattern
            .compile("\\b(ERROR|ERR|FATAL|FTL|PANIC|SEVERE|CRITICAL|ALERT|EMERG)\\b"
                    + "|(?i:^(error|fatal|panic)\\b|\\b(level|severity|s)\"?[:=] ?\"?(error|fatal|panic|e|f)\\b)"
                    + "|[a-zA-Z](Exception|Error)(:|$)");
    private static final Pattern SUSPECT = Pattern.compile("(?i)\\b(error|fail(ed|ure)?|cannot|can't|could not|unable"
            + "|denied|invalid|unknown|unrecognized|not (found|defined|permitted)|no such)\\b");
    /** Colour codes, and whatever else would steer a terminal. */
    private static final Pattern CONTROL = Pattern.compile("\\e\\[[\\d;]*[a-zA-Z]|[\\p{Cc}&&[^\\t]]");
    private static final int MOST_ERRORS = 6;
    private static final int LAST_LINES = 3;
    /** Leaves room for a stack trace after the error. */
    private static final int RECENT_LINES = 100;
    private static final int MOST_LINE = 400;

    private final List<String> lines;
    private final UnaryOperator<String> redaction;

    public LogExcerpt(List<String> lines, UnaryOperator<String> redaction) {
        this.lines = lines.stream().map(line -> CONTROL.matcher(line).replaceAll("").strip())
                .filter(line -> !line.isEmpty()).toList();
        this.redaction = redaction;
    }

    /** The error lines, then the last lines; each begins with a line break. */
    public String text() {
        if (lines.isEmpty()) {
            return "\n  The process produced no output.";
        }
        List<String> severe = matching(SEVERE);
        List<String> errors = bothEnds(severe.isEmpty() ? matching(SUSPECT) : severe);
        List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()).stream()
                .filter(line -> !errors.contains(line)).toList();
        return section("Error lines:", errors) + section("Last lines:", last);
    }

    /** The lines with a severity of error or worse, under a title; empty if there are none. */
    public String severe(String title) {
        return section(title, bothEnds(matching(SEVERE)));
    }

    /** The last error near the end of the log, or else its last line. An old error does not explain an exit. */
    public String lastError() {
        List<String> recent = lines.subList(Math.max(0, lines.size() - RECENT_LINES), lines.size());
        return Stream.<Predicate<String>>of(SEVERE.asPredicate(), SUSPECT.asPredicate(), any -> true)
                .flatMap(wanted -> recent.stream().filter(wanted).reduce((earlier, later) -> later).stream())
                .findFirst().map(this::shown).orElse("");
    }

    private String shown(String line) {
        String safe = redaction.apply(line);
        return safe.length() <= MOST_LINE ? safe : safe.substring(0, MOST_LINE) + "...";
    }

    private List<String> matching(Pattern pattern) {
        return lines.stream().filter(line -> pattern.matcher(line).find()).distinct().toList();
    }

    /** The first errors are often the cause, and the last ones what ended the process. */
    private static List<String> bothEnds(List<String> errors) {
        int half = MOST_ERRORS / 2;
        return errors.size() <= MOST_ERRORS
                ? errors
                : Stream.of(errors.subList(0, half), List.of("(" + (errors.size() - MOST_ERRORS) + " more)"),
                        errors.subList(errors.size() - half, errors.size())).flatMap(List::stream).toList();
    }

    private String section(String title, List<String> chosen) {
        return chosen.isEmpty()
                ? ""
                : chosen.stream().map(this::shown)
                        .collect(Collectors.joining("\n    ", "\n  " + title + "\n    ", ""));
    }
}
