package dev.longhaul.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads the text of a file that a person saved, whatever editor or spreadsheet it was saved with. */
public final class TextFile {
    private static final char MARK = '\uFEFF';
    private static final int ZIP = 'P' << 8 | 'K';
    private static final int GZIP = 0x1F8B;
    private static final int HEAD = 1024;
    private static final int OLD_SPREADSHEET = 0xD0CF;
    private static final Pattern ODD_BLANKS = Pattern.compile("[\\u00A0\\u2007\\u202F]");
    /** What web pages put between letters, and nobody sees. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\u00AD\\u200B\\u200E\\u200F\\u2060\\uFEFF]");
    /** Of a text that was copied with the Markdown round it. */
    private static final Pattern FENCE = Pattern.compile("(?m)^[ \\t]*```[^`\\r\\n]*$");

    private static final ThreadLocal<Consumer<Path>> LISTENER = ThreadLocal.withInitial(() -> file -> {});

    private TextFile() {
    }

    /** Returns the result of some work, and passes each file that it reads on this thread to the listener. */
    public static <T> T tracking(Consumer<Path> listener, Supplier<T> work) {
        LISTENER.set(listener);
        try {
            return work.get();
        } finally {
            LISTENER.remove();
        }
    }

    /**
     * The text, without a byte-order mark, accents as single characters, blanks of every kind as plain ones.
     *
     * @throws BadFile if it cannot be read, is longer than {@code most} bytes, or is no text in UTF-8 or UTF-16: with what would be right
     */
    public static String read(Path file, long most) {
        if (Files.isDirectory(file)) {
            throw new BadFile(file + ": is a directory. Specify a file.");
        }
        if (!Files.exists(file)) {
            throw new BadFile(file + ": no such file");
        }
        try {
            if (Files.size(file) > most) {
                throw new BadFile(file + ": the file exceeds the limit of " + most + " bytes");
            }
            LISTENER.get().accept(file);
            return decode(file.toString(), Files.readAllBytes(file));
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /**
     * Passes each line of a log to the action, without holding the file in memory.
     *
     * @throws BadFile if the file cannot be read, or is not text
     */
    public static void forEachLine(Path file, Consumer<String> action) {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            LISTENER.get().accept(file);
            in.mark(HEAD);
            byte[] head = in.readNBytes(HEAD);
            in.reset();
            refuseArchives(file.toString(), head);
            if (new String(head, charset(head)).indexOf('\0') >= 0) {
                throw new BadFile(file + ": the file contains a NUL character. Save it as plain text in UTF-8.");
            }
            BufferedReader lines = new BufferedReader(new InputStreamReader(in, charset(head)));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                boolean ascii = line.getBytes(StandardCharsets.UTF_8).length == line.length();
                action.accept(ascii ? line : plain(line));
            }
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /**
     * Opens a file that a program wrote, for a reader that needs its exact bytes.
     *
     * @throws BadFile if the file cannot be read
     */
    public static InputStream open(Path file) {
        try {
            LISTENER.get().accept(file);
            return Files.newInputStream(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /**
     * Opens a file that a program wrote, and that may since have been compressed with gzip or saved in UTF-16.
     *
     * @throws BadFile if the file cannot be read
     */
    public static Reader openText(Path file) {
        try {
            byte[] head;
            try (InputStream in = decompressed(file)) {
                head = in.readNBytes(2);
            }
            return new InputStreamReader(decompressed(file), charset(head));
        } catch (ZipException | EOFException damaged) {
            throw new BadFile(file + ": the gzip file is damaged. Copy it again.");
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static InputStream decompressed(Path file) throws IOException {
        InputStream in = new BufferedInputStream(open(file));
        try {
            in.mark(2);
            boolean compressed = (in.read() << 8 | in.read()) == GZIP;
            in.reset();
            return compressed ? new GZIPInputStream(in) : in;
        } catch (IOException failed) {
            in.close();
            throw failed;
        }
    }

    private static BadFile unreadable(Path file, IOException cause) {
        return new BadFile(file + (cause instanceof AccessDeniedException
                ? ": permission denied. Make the file readable, for example with chmod a+r."
                : ": cannot be read because of an I/O error. Check the disk or network file system."));
    }

    private static void refuseArchives(String label, byte[] bytes) {
        int begin = bytes.length > 3 ? (bytes[0] & 0xFF) << 8 | bytes[1] & 0xFF : 0;
        if (begin == ZIP && bytes[2] < 9 || begin == OLD_SPREADSHEET) {
            throw new BadFile(label + ": this is a spreadsheet or an archive, not a text file. Export it as"
                    + " CSV in UTF-8.");
        } else if (begin == GZIP) {
            throw new BadFile(label + ": the file is compressed with gzip. Decompress it with gunzip.");
        }
    }

    static String decode(String label, byte[] bytes) {
        refuseArchives(label, bytes);
        Charset charset = charset(bytes);
        CharsetDecoder decoder = charset.newDecoder().onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length + 1);
        CoderResult result = decoder.decode(in, out, true);
        String text = out.flip().toString();
        long line = text.replace("\r\n", "\n").replace('\r', '\n').chars().filter(c -> c == '\n').count() + 1;
        if (result.isError()) {
            throw new BadFile(label + ":" + line + ": invalid " + charset
                    + " text. The file may use another encoding, such as Windows-1252. Save it as UTF-8.");
        }
        int nul = text.indexOf('\0');
        if (nul >= 0) {
            throw new BadFile(label + ":" + text.substring(0, nul).lines().count()
                    + ": the file contains a NUL character. Save it as plain text in UTF-8.");
        }
        return plain(text);
    }

    private static String plain(String text) {
        String visible = INVISIBLE.matcher(text.indexOf(MARK) == 0 ? text.substring(1) : text).replaceAll("");
        String plain = ODD_BLANKS.matcher(visible).replaceAll(" ");
        boolean fenced = plain.stripLeading().startsWith("```");
        return Normalizer.normalize(fenced ? FENCE.matcher(plain).replaceAll("") : plain, Normalizer.Form.NFC);
    }

    /** By its byte-order mark; without one by the zeros that every other byte of plain letters is in UTF-16. */
    private static Charset charset(byte[] bytes) {
        int first = bytes.length > 1 ? (bytes[0] & 0xFF) << 8 | bytes[1] & 0xFF : 0;
        if (first == 0xFFFE || first > 0xFF && (first & 0xFF) == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return first == 0xFEFF || first > 0 && first <= 0xFF ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }
}
