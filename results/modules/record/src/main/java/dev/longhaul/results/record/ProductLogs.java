package dev.longhaul.results.record;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the line of a product's log that a text quotes. Paths are relative to the run directory. */
public final class ProductLogs {
    private static final Pattern NAMED = Pattern.compile("Full logs?: [^|]*[/\\\\]logs[/\\\\]([\\w-]+)");
    /** What a quote hides or drops, but the log may have. */
    private static final Pattern UNQUOTED = Pattern
            .compile("\\e\\[[\\d;]*[a-zA-Z]|[\\w+/-]{20,}=*|" + Pattern.quote(Masking.HIDDEN) + "|[\\s\\p{Cc}]");
    private static final int SHORTEST_LINE = 8;
    /** Quotes cut long lines short. */
    private static final int COMPARED = 120;

    private final Path run;
    private final List<Path> files;

    public ProductLogs(Path run) {
        this.run = run;
        files = list(run.resolve("logs"));
    }

    private static List<Path> list(Path logs) {
        try (Stream<Path> found = Files.find(logs, 2, (file, type) -> type.isRegularFile())) {
            return found.sorted().toList();
        } catch (IOException | UncheckedIOException none) {
            return List.of();
        }
    }

    /** Returns the line that a failure's message quotes. A merge has put a prefix on the folder that it names. */
    public Optional<String> quotedBy(String message) {
        return NAMED.matcher(message).results().map(named -> named.group(1))
                .flatMap(named -> files.stream().filter(file -> folder(file).matches("(h\\d+p\\d+-)*" + named)))
                .flatMap(file -> line(file, message).stream()).min(Comparator.comparingInt(Line::offset))
                .map(Line::place);
    }

    /** Returns a node's log, with the line that the quote has, if any. */
    public Optional<String> of(String cluster, int node, String quote) {
        return files.stream()
                .filter(file -> folder(file).startsWith(cluster + "-")
                        && file.getFileName().toString().startsWith("n" + node + "-"))
                .findFirst().map(file -> line(file, quote).map(Line::place).orElse(name(file)));
    }

    /** @param offset where the text quotes it */
    private record Line(String place, int offset) {}

    private Optional<Line> line(Path file, String text) {
        String quote = comparable(text);
        Optional<Line> first = Optional.empty();
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            int number = 1;
            for (String line = lines.readLine(); line != null && !quote.isEmpty(); line = lines.readLine(), number++) {
                String logged = comparable(line);
                int offset = logged.length() < Math.min(SHORTEST_LINE, quote.length())
                        ? -1
                        : quote.indexOf(logged.substring(0, Math.min(logged.length(), COMPARED)));
                if (offset >= 0 && first.stream().allMatch(other -> offset < other.offset)) {
                    first = Optional.of(new Line(name(file) + ", line " + number, offset));
                }
            }
        } catch (IOException unreadable) {
            // The page then names no line.
        }
        return first;
    }

    private static String comparable(String text) {
        return UNQUOTED.matcher(text).replaceAll("");
    }

    private static String folder(Path file) {
        return file.getParent().getFileName().toString();
    }

    private String name(Path file) {
        return run.relativize(file).toString().replace(File.separatorChar, '/');
    }
}
