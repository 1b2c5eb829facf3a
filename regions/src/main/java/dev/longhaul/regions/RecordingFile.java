package dev.longhaul.regions;

import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * The file that {@code longhaul record} writes at one site: a header, and then {@link RecordingLine}s.
 *
 * @param site empty if the file has no complete line
 * @param intact the length in bytes, without a last line that a crash has cut short
 */
public record RecordingFile(String site, long intact) {
    public static final long MOST_BYTES = 1_000_000_000;

    private static final String FORMAT = "longhaul-recording ";
    private static final String HEADER = FORMAT + "2 ";
    private static final String FIRST_HEADER = FORMAT + "1 ";
    private static final int LONGEST_LINE = 300;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    /** The first line, without its line feed. */
    public static String header(String site) {
        return HEADER + site;
    }

    /**
     * Passes each line to the action, without holding the file in memory.
     *
     * @param name how errors call the file
     * @throws ProfileException if it is no recording, or is damaged
     */
    public static RecordingFile read(String name, InputStream in, Consumer<RecordingLine> action) throws IOException {
        // In this charset, each character is one byte.
        return read(name, new InputStreamReader(in, StandardCharsets.ISO_8859_1), action);
    }

    /** The same for decoded text. Copies of a recording may follow each other, each with its header. */
    static RecordingFile read(String name, Reader in, Consumer<RecordingLine> action) throws IOException {
        char[] chunk = new char[1 << 16];
        StringBuilder line = new StringBuilder();
        String site = "";
        long position = 0;
        long intact = 0;
        int number = 1;
        for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
            for (int i = 0; i < length; i++) {
                position++;
                if (chunk[i] == '\n') {
                    site = accept(name, number, line.toString().strip(), site, action);
                    line.setLength(0);
                    intact = position;
                    number++;
                } else if (line.length() < LONGEST_LINE && chunk[i] != BYTE_ORDER_MARK) {
                    line.append(chunk[i]);
                }
            }
            if (position > MOST_BYTES) {
                throw new ProfileException(name + ": the file exceeds the limit of 1 GB. Use a shorter recording.");
            }
        }
        if (site.isEmpty() && !HEADER.startsWith(line.toString()) && !FIRST_HEADER.startsWith(line.toString())) {
            site(name, number, line.toString());
        }
        return new RecordingFile(site, intact);
    }

    /** Handles one line, and returns the site that is known after it. */
    private static String accept(String name, int number, String text, String site, Consumer<RecordingLine> action) {
        if (text.isEmpty()) {
            return site;
        }
        if (site.isEmpty()) {
            return site(name, number, text);
        }
        // A copy can end in the middle of a line, so that the next header does not start one.
        int header = text.indexOf(FORMAT);
        if (header < 0) {
            action.accept(parse(name, number, text));
        } else if (!site(name, number, text.substring(header)).equals(site)) {
            throw new ProfileException(name, number,
                    "a recording of another site than " + site + " starts here. Keep one file for each site.");
        }
        return site;
    }

    private static String site(String name, int number, String header) {
        boolean known = header.startsWith(HEADER) || header.startsWith(FIRST_HEADER);
        if (known && header.substring(HEADER.length()).matches(RecordingLine.SITE)) {
            return header.substring(HEADER.length());
        }
        throw new ProfileException(name, number, header.startsWith(FORMAT) && !known
                ? "this version of Longhaul cannot read the recording's format. Use the version that wrote it."
                : "the file is not a recording, or its first line is damaged. A recording of 'longhaul record'"
                        + " starts with '" + header("SITE") + "'.");
    }

    private static RecordingLine parse(String name, int number, String text) {
        return RecordingLine.parse(text).orElseThrow(() -> new ProfileException(name, number,
                "the recording is damaged at this line. Copy the file from its host again, or delete the line."));
    }
}
