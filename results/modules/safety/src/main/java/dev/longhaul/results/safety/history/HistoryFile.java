package dev.longhaul.results.safety.history;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

import dev.longhaul.results.record.FileFailure;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Decoder;

/** The file that a path names, and its text: packed by gzip or not, in the encodings that editors write. */
final class HistoryFile {
    /** In a run directory, and in the directory of a test that Jepsen stored. */
    private static final List<String> NAMES = List.of("history.ndjson", "history.ndjson.gz", "history.edn",
            "history.edn.gz", "history.txt");

    /** A line of a run is shorter, nearly always. */
    private static final int LINE = 1 << 16;
    private static final int BLANKS = 64;
    private static final byte[] JEPSEN_STORE = "JEPSEN".getBytes(StandardCharsets.US_ASCII);

    private final String source;
    private final Path file;

    private HistoryFile(String source, Path file) {
        this.source = source;
        this.file = file;
    }

    /** @throws HistoryFormatException if there is none, or it may not be read */
    static HistoryFile of(Path path) throws HistoryFormatException {
        if (Files.notExists(path)) {
            throw new HistoryFormatException(path + " does not exist. Pass the path of a history file.");
        }
        if (!Files.isReadable(path)) {
            throw notPermitted(path.toString());
        }
        Path file = path;
        if (Files.isDirectory(path)) {
            file = NAMES.stream().map(path::resolve).filter(Files::isRegularFile).findFirst()
                    .orElseThrow(() -> new HistoryFormatException(
                            path + " contains neither history.ndjson nor history.edn. Pass a history file or a"
                                    + " run directory."));
        }
        return new HistoryFile(path.toString(), file);
    }

    String source() {
        return source;
    }

    Path path() {
        return file;
    }

    /** Whether a directory was named, whose file has to be whole; a file that is named itself may have been cut on purpose. */
    boolean isOfDirectory() {
        return !source.equals(file.toString());
    }

    /** All of its text. */
    String text() throws IOException {
        byte[] whole = packed(bytes(4, false)) ? bytes(Integer.MAX_VALUE, true) : Files.readAllBytes(file);
        try {
            return withLineFeeds(Decoder.whole(source, whole));
        } catch (BadFile notText) {
            throw notText(whole, notText);
        }
    }

    /** Its text up to about so many bytes. */
    String head(int bytes) throws IOException {
        byte[] head = bytes(bytes, packed(bytes(4, false)));
        try {
            return withLineFeeds(Decoder.head(source, head));
        } catch (BadFile notText) {
            throw notText(head, notText);
        }
    }

    private static String withLineFeeds(String text) {
        return text.replace("\r\n", "\n").replace('\r', '\n');
    }

    private HistoryFormatException notText(byte[] bytes, BadFile cause) {
        if (Arrays.equals(Arrays.copyOf(bytes, JEPSEN_STORE.length), JEPSEN_STORE)) {
            return new HistoryFormatException(
                    source + " is in Jepsen's binary store format. Pass history.edn from the same directory.");
        }
        return new HistoryFormatException(cause.getMessage());
    }

    /** Whether a reader of bytes finds lines in UTF-8 in it: not packed under another name, without a mark, and with no blank lines at its end. */
    boolean plain() throws IOException {
        boolean packed = packed(bytes(4, false));
        byte[] begin = bytes(LINE, packed);
        // No byte-order mark begins with an ASCII character.
        boolean unmarked = begin.length == 0 || begin[0] > 0;
        return packed == file.getFileName().toString().endsWith(".gz") && unmarked
                && (packed || count(begin, '\n') + 1 > count(begin, '\r') && count(end(), '\n') < 2);
    }

    private static int count(byte[] bytes, char sought) {
        int count = 0;
        for (byte b : bytes) {
            count += b == sought ? 1 : 0;
        }
        return count;
    }

    /** The blanks at its end. */
    private byte[] end() throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] end = new byte[(int) Math.min(BLANKS, in.length())];
            in.seek(in.length() - end.length);
            in.readFully(end);
            int from = end.length;
            while (from > 0 && end[from - 1] <= ' ' && end[from - 1] >= 0) {
                from--;
            }
            return Arrays.copyOfRange(end, from, end.length);
        }
    }

    private byte[] bytes(int most, boolean packed) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return packed ? new GZIPInputStream(in, 1 << 16).readNBytes(most) : in.readNBytes(most);
        } catch (ZipException | EOFException e) {
            throw new HistoryFormatException(
                    source + " is a truncated or corrupt gzip file. Compress the original again.");
        } catch (AccessDeniedException e) {
            throw notPermitted(source);
        } catch (IOException failed) {
            throw FileFailure.at(file, failed);
        }
    }

    private static HistoryFormatException notPermitted(String source) {
        return new HistoryFormatException(
                source + " cannot be read: permission denied. Ask its owner for read access.");
    }

    private static boolean packed(byte[] begin) {
        return begin.length > 2 && (begin[0] & 0xFF) == 0x1F && (begin[1] & 0xFF) == 0x8B;
    }
}
