package dev.longhaul.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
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
    private static final int GZIP = 0x1F8B;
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
     * @throws BadFile if it cannot be read, is longer than {@code most} bytes, or is not text; see {@link Decoder}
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
            return plain(Decoder.whole(file.toString(), Files.readAllBytes(file)));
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
        try (InputStream in = open(file)) {
            BufferedReader lines = new BufferedReader(Decoder.open(file.toString(), in));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                boolean ascii = line.getBytes(StandardCharsets.UTF_8).length == line.length();
                action.accept(ascii ? line : plain(line));
            }
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /**
     * Opens a file that a program wrote, and that may since have been compressed with gzip.
     *
     * @throws BadFile here or on a later read, if the file cannot be read or is not text
     */
    public static Reader openText(Path file) {
        return openText(file, false);
    }

    /** Like {@link #openText(Path)}, but the text may have runs of NULs, in whose place lines can be missing. */
    public static Reader openLog(Path file) {
        return openText(file, true);
    }

    private static Reader openText(Path file, boolean holes) {
        try {
            InputStream in = new BufferedInputStream(open(file));
            try {
                return Decoder.open(file.toString(), decompressed(in), holes);
            } catch (IOException | BadFile failed) {
                in.close();
                throw failed;
            }
        } catch (ZipException | EOFException damaged) {
            throw new BadFile(file + ": the gzip file is damaged. Copy it again.");
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static InputStream open(Path file) throws IOException {
        LISTENER.get().accept(file);
        return Files.newInputStream(file);
    }

    private static InputStream decompressed(InputStream in) throws IOException {
        in.mark(2);
        boolean compressed = (in.read() << 8 | in.read()) == GZIP;
        in.reset();
        return compressed ? new GZIPInputStream(in) : in;
    }

    private static BadFile unreadable(Path file, IOException cause) {
        return new BadFile(file + (cause instanceof AccessDeniedException
                ? ": permission denied. Make the file readable, for example with chmod a+r."
                : ": cannot be read because of an I/O error. Check the disk or network file system."));
    }

    private static String plain(String text) {
        String visible = INVISIBLE.matcher(text).replaceAll("");
        String plain = ODD_BLANKS.matcher(visible).replaceAll(" ");
        boolean fenced = plain.stripLeading().startsWith("```");
        return Normalizer.normalize(fenced ? FENCE.matcher(plain).replaceAll("") : plain, Normalizer.Form.NFC);
    }
}
