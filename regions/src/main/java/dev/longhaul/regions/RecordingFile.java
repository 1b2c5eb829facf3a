package dev.longhaul.regions;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * The file that {@code longhaul record} writes at one site: a header, and then {@link RecordingLine}s.
 *
 * @param site empty if the file has no complete line
 * @param intact the length in bytes, without a last line that a crash has cut short
 */
@API(status = API.Status.INTERNAL)
public record RecordingFile(String site, long intact) {
    public static final long MOST_BYTES = 1_000_000_000;

    private static final String FORMAT = "longhaul-recording ";
    private static final String HEADER = FORMAT + "1 ";
    private static final int LONGEST_LINE = 200;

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
        byte[] chunk = new byte[1 << 16];
        StringBuilder line = new StringBuilder();
        String site = "";
        long position = 0;
        long intact = 0;
        int number = 1;
        for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
            for (int i = 0; i < length; i++) {
                position++;
                if (chunk[i] == '\n') {
                    String text = line.toString().stripTrailing();
                    if (number == 1) {
                        site = site(name, text);
                    } else {
                        action.accept(parse(name, number, text));
                    }
                    line.setLength(0);
                    intact = position;
                    number++;
                } else if (line.length() < LONGEST_LINE) {
                    line.append((char) (chunk[i] & 0xff));
                }
            }
            if (position > MOST_BYTES) {
                throw new ProfileException(name + ": the file exceeds the limit of 1 GB. Use a shorter recording.");
            }
        }
        if (number == 1 && !HEADER.startsWith(line.toString())) {
            site(name, line.toString());
        }
        return new RecordingFile(site, intact);
    }

    private static String site(String name, String header) {
        if (header.startsWith(HEADER) && header.substring(HEADER.length()).matches(RecordingLine.SITE)) {
            return header.substring(HEADER.length());
        }
        throw new ProfileException(name, 1, header.startsWith(FORMAT) && !header.startsWith(HEADER)
                ? "this version of Longhaul cannot read the recording's format. Use the version that wrote it."
                : "the file is not a recording, or its first line is damaged. A recording of 'longhaul record'"
                        + " starts with '" + header("SITE") + "'.");
    }

    private static RecordingLine parse(String name, int number, String text) {
        return RecordingLine.parse(text).orElseThrow(() -> new ProfileException(name, number,
                "the recording is damaged at this line. Copy the file from its host again, or delete the line."));
    }
}
