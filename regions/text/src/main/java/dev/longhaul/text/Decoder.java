package dev.longhaul.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.commons.io.input.XmlStreamReader;

/**
 * Turns the bytes of a user's file into text. A byte-order mark selects the encoding, and any other file is UTF-8.
 * Nothing is guessed: other input is a {@link BadFile} that names the line and the likely cause.
 */
public final class Decoder extends Reader {
    /** What the library makes of bytes that are invalid in the encoding. */
    private static final char REPLACEMENT = '\uFFFD';
    private static final int SIGNATURE_BYTES = 8;
    /** UTF-16 and binary data have fewer characters than this between their NULs. */
    private static final int LEAST_TEXT = 4;
    private static final String ARCHIVE = "this is a spreadsheet or an archive, not a text file. Extract the archive,"
            + " or export the sheet as CSV in UTF-8.";
    /** The first bytes of common binary files, which explain an error better than a line number does. */
    private static final Map<String, String> SIGNATURES = Map.of(
            "PK\003\004", ARCHIVE,
            "\u00D0\u00CF\021\u00E0", ARCHIVE,
            "\037\u008B", "the file is compressed with gzip. Decompress it with gunzip.",
            "BZh", "the file is compressed with bzip2. Decompress it with bunzip2.",
            "(\u00B5/\u00FD", "the file is compressed with zstd. Decompress it with unzstd.",
            "\u00FD7zXZ", "the file is compressed with xz. Decompress it with unxz.");

    private final String source;
    private final XmlStreamReader text;
    private long line = 1;
    /** Whether text may follow a run of NULs. */
    private final boolean holes;
    private boolean afterNul;
    private long sinceHole = LEAST_TEXT;

    private Decoder(String source, InputStream bytes, boolean holes) throws IOException {
        this.holes = holes;
        this.source = source;
        // Despite its name, this reader takes any text.
        text = XmlStreamReader.builder().setInputStream(bytes).setCharset(StandardCharsets.UTF_8).get();
    }

    /**
     * Opens a log, or the start of a file. Invalid bytes become U+FFFD, because a log may quote binary data and may end
     * within a character.
     *
     * @param source the file's name in errors
     * @throws BadFile here or on a later read, if the bytes are not text
     */
    public static Decoder open(String source, InputStream bytes) throws IOException {
        return open(source, bytes, false);
    }

    /** @param holes whether to pass on the runs of NULs that a power cut or a rotation leaves within a log */
    static Decoder open(String source, InputStream bytes, boolean holes) throws IOException {
        InputStream buffered = new BufferedInputStream(bytes);
        buffered.mark(SIGNATURE_BYTES);
        String start = new String(buffered.readNBytes(SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
        buffered.reset();
        for (Map.Entry<String, String> signature : SIGNATURES.entrySet()) {
            if (start.startsWith(signature.getKey())) {
                throw new BadFile(source + ": " + signature.getValue());
            }
        }
        return new Decoder(source, buffered, holes);
    }

    /**
     * Returns the start of a file, by the rules of {@link #open}.
     *
     * @throws BadFile if the bytes are not text
     */
    public static String head(String source, byte[] bytes) throws IOException {
        return open(source, new ByteArrayInputStream(bytes)).rest(bytes.length);
    }

    /**
     * Returns the exact text of a whole file, without its byte-order mark.
     *
     * @throws BadFile if any of the bytes are not text
     */
    public static String whole(String source, byte[] bytes) throws IOException {
        Decoder decoder = open(source, new ByteArrayInputStream(bytes));
        String whole = decoder.rest(bytes.length);
        if (decoder.afterNul) {
            throw decoder.containsNul();
        }
        int invalid = whole.indexOf(REPLACEMENT);
        if (invalid >= 0) {
            long invalidLine = whole.substring(0, invalid + 1).lines().count();
            throw new BadFile(source + ":" + invalidLine + ": invalid " + decoder.text.getEncoding()
                    + " text. The file may use another encoding, such as Windows-1252. Save it as UTF-8.");
        }
        return whole;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int count = text.read(buffer, offset, length);
        for (int i = offset; i < offset + count; i++) {
            if (buffer[i] == '\0') {
                // A crash can leave NULs at the end of a log, so only text after one can be an error.
                afterNul = true;
            } else {
                accept(buffer[i]);
            }
        }
        return count;
    }

    private void accept(char character) {
        if (afterNul && (!holes || sinceHole < LEAST_TEXT)) {
            throw containsNul();
        }
        sinceHole = afterNul ? 1 : sinceHole + 1;
        afterNul = false;
        if (character == '\n') {
            line++;
        }
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    private String rest(int capacity) throws IOException {
        StringWriter rest = new StringWriter(capacity);
        transferTo(rest);
        return rest.toString();
    }

    private BadFile containsNul() {
        return new BadFile(source + ":" + line + ": the file contains a NUL character. It may be binary, or UTF-16"
                + " without a byte-order mark. Save it as plain text in UTF-8.");
    }
}
