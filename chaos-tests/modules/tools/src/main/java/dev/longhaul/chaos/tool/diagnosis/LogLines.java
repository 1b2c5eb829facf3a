package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.text.BadFile;
import dev.longhaul.text.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

/** Streams the lines of a file, which may be compressed with gzip. */
final class LogLines {
    /** The rest of a longer line is skipped. etcd's start line grows with the cluster, from about 2,000. */
    static final int MOST_LINE = 16_384;

    private final Predicate<String> action;
    private final LongConsumer holes;
    private final StringBuilder line = new StringBuilder();
    private long number = 1;
    private long total;
    private boolean inHole;

    private LogLines(Predicate<String> action, LongConsumer holes) {
        this.action = action;
        this.holes = holes;
    }

    static boolean read(Path file, long limit, Predicate<String> action) {
        return read(file, limit, action, _ -> {});
    }

    /**
     * Passes each line to the action, while that returns true.
     *
     * @param limit of the characters after decompression, without NULs
     * @param holes gets the line number of each run of NULs that has text on both sides
     * @return false if the file exceeds the limit
     */
    static boolean read(Path file, long limit, Predicate<String> action, LongConsumer holes) {
        LogLines lines = new LogLines(action, holes);
        try (Reader in = TextFile.openLog(file)) {
            char[] buffer = new char[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (!lines.accept(buffer, count)) {
                    return true;
                }
                if (lines.total > limit) {
                    return false;
                }
            }
            lines.endLine();
            return true;
        } catch (IOException damaged) {
            throw new BadFile(file + ": the file is damaged or incomplete. Copy it again.");
        }
    }

    private boolean accept(char[] buffer, int count) {
        int start = 0;
        for (int at = 0; at < count; at++) {
            if (buffer[at] == '\0') {
                // A line that was cut short could give a wrong number.
                line.setLength(0);
                inHole = true;
                start = at + 1;
                continue;
            }
            if (inHole && total > 0) {
                holes.accept(number);
            }
            inHole = false;
            total++;
            if (buffer[at] == '\n') {
                append(buffer, start, at);
                start = at + 1;
                if (!endLine()) {
                    return false;
                }
            }
        }
        append(buffer, start, count);
        return true;
    }

    private void append(char[] buffer, int start, int end) {
        line.append(buffer, start, Math.min(end - start, MOST_LINE - line.length()));
    }

    private boolean endLine() {
        String text = line.toString().strip();
        line.setLength(0);
        number++;
        return action.test(text);
    }
}
