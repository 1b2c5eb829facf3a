package dev.longhaul.results.record.store;

import dev.longhaul.results.record.RunFormat;
import dev.longhaul.results.record.RunFormatException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The run directories under a base, named after the second (UTC) in which they began: {@code 20260115-142530}, with {@code -2}, {@code -3}
 * behind it if that one exists. Longhaul never deletes a run.
 *
 * @param base usually {@code results/runs}; made when the first run begins
 */
public record RunDirectories(Path base) {
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
            .withZone(ZoneOffset.UTC);
    private static final Pattern OURS = Pattern.compile("\\d{8}-\\d{6}(-\\d{1,3})?");
    private static final int MOST_A_SECOND = 999;

    /**
     * Reserves the directory of a run that begins at {@code now}.
     *
     * @return the directory; {@link RunWriter} makes it
     */
    public Path reserve(Instant now) throws IOException {
        return reserveNamed(now, "");
    }

    /** Reserves a directory whose name has a suffix. {@link #all} does not list it. */
    public Path reserveNamed(Instant now, String suffix) throws IOException {
        Files.createDirectories(base);
        String name = NAME.format(now) + suffix;
        for (int i = 1; i <= MOST_A_SECOND; i++) {
            Path directory = base.resolve(i == 1 ? name : name + "-" + i);
            Path draft = draft(directory);
            try {
                Files.createDirectory(draft);
            } catch (FileAlreadyExistsException e) {
                continue;
            }
            if (Files.exists(directory)) {
                Files.delete(draft);
                continue;
            }
            return directory;
        }
        throw new IOException("cannot create a run directory in " + base + ": more than " + MOST_A_SECOND
                + " runs started in the same second");
    }

    /** What becomes the directory when it holds a run. */
    static Path draft(Path directory) {
        Path whole = directory.toAbsolutePath();
        return whole.resolveSibling("." + whole.getFileName() + ".new");
    }

    /** Returns the draft of a directory, after removing what a killed process has left there. */
    static Path freshDraft(Path directory) throws IOException {
        Path draft = draft(directory);
        if (RunLock.isHeld(draft)) {
            throw new RunFormatException("another command is writing " + directory
                    + ". Wait for it to finish, or choose another directory.");
        }
        if (Files.exists(draft.resolve(RunLock.FILE))) {
            remove(draft);
        }
        return draft;
    }

    /**
     * Makes a directory of any name for a run. A run that it holds moves to {@code NAME-earlier-N}.
     *
     * @return the directory
     * @throws RunFormatException if there is anything but a run in it, or one that is under way
     */
    public static Path inPlace(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            if (RunLock.isHeld(directory)) {
                throw new RunFormatException(directory.toAbsolutePath()
                        + " is in use by a run in progress. Wait for that run to finish, or choose another"
                        + " output directory.");
            }
            if (Files.isRegularFile(directory.resolve(RunFormat.HEADER))) {
                setAside(directory);
            } else if (!isEmpty(directory)) {
                throw new RunFormatException(
                        directory.toAbsolutePath() + " is not empty and is not a run directory (" + RunFormat.HEADER
                                + " is missing). Remove it, or choose another output directory.");
            }
        }
        return Files.createDirectories(directory);
    }

    private static void setAside(Path run) throws IOException {
        String prefix = run.getFileName() + "-earlier-";
        int number = 1;
        while (Files.exists(run.resolveSibling(prefix + number), LinkOption.NOFOLLOW_LINKS)) {
            number++;
        }
        Files.move(run, run.resolveSibling(prefix + number));
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    /** The newest directory that has a {@code run.json}. */
    public Optional<Path> latest() throws IOException {
        return all().stream().filter(d -> Files.isRegularFile(d.resolve(RunFormat.HEADER)))
                .reduce((older, newer) -> newer);
    }

    /** All run directories, the oldest first. */
    public List<Path> all() throws IOException {
        if (!Files.isDirectory(base)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(base)) {
            return entries.filter(d -> OURS.matcher(d.getFileName().toString()).matches())
                    .filter(d -> Files.isDirectory(d, LinkOption.NOFOLLOW_LINKS))
                    .sorted(Comparator.comparing(RunDirectories::second).thenComparingInt(RunDirectories::turn))
                    .toList();
        }
    }

    /** Removes a draft, with all in it. */
    static void remove(Path directory) throws IOException {
        try (Stream<Path> inside = Files.walk(directory)) {
            for (Path path : inside.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }

    private static String second(Path directory) {
        return directory.getFileName().toString().substring(0, 15);
    }

    private static int turn(Path directory) {
        String name = directory.getFileName().toString();
        return name.length() == 15 ? 1 : Integer.parseInt(name.substring(16));
    }
}
