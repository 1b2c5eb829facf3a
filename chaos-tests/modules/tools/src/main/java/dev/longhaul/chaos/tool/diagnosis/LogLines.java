package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.text.BadFile;
import dev.longhaul.text.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Streams the lines of a file, which may be compressed with gzip. */
final class LogLines {
    /** The rest of a longer line is skipped. etcd's start line grows with the cluster, from about 2,000. */
    static final int MOST_LINE = 16_384;

    private LogLines() {
    }

    /**
     * Passes each line to the action, while that returns true.
     *
     * @param limit of the characters after decompression
     * @return false if the file exceeds the limit
     */
    static boolean read(Path file, long limit, Predicate<String> action) {
        try (Reader in = TextFile.openText(file)) {
            char[] buffer = new char[1 << 16];
            StringBuilder line = new StringBuilder();
            long total = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                total += count;
                if (total > limit) {
                    return false;
                }
                String chunk = new String(buffer, 0, count);
                int start = 0;
                for (int end = chunk.indexOf('\n'); end >= 0; end = chunk.indexOf('\n', start)) {
                    append(line, chunk, start, end);
                    if (!action.test(line.toString().strip())) {
                        return true;
                    }
                    line.setLength(0);
                    start = end + 1;
                }
                append(line, chunk, start, count);
            }
            action.test(line.toString().strip());
            return true;
        } catch (IOException damaged) {
            throw new BadFile(file + ": the file is damaged or incomplete. Copy it again.");
        }
    }

    private static void append(StringBuilder line, String chunk, int start, int end) {
        line.append(chunk.substring(start, Math.min(end, start + MOST_LINE - line.length())));
    }
}
