package dev.longhaul.results.history;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** Makes texts of bytes: UTF-8, or what a byte-order mark or the zeros of UTF-16 tell. Other encodings look alike and are not guessed. */
final class Encoding {
    private static final char REPLACED = '\uFFFD';
    /** How files begin that are no text, and what to do with them. */
    private static final String[][] OTHERS = {{"PK\003\004", "is a zip archive. Extract it and pass the history file."},
            {"JEPSEN", "is in Jepsen's binary store format. Pass history.edn from the same directory."},
            {"BZh", "is compressed with bzip2. Decompress it, or use gzip."},
            {"(\u00B5/\u00FD", "is compressed with zstd. Decompress it, or use gzip."},
            {"\u00FD7zXZ", "is compressed with xz. Decompress it, or use gzip."}};

    private Encoding() {
    }

    /** @throws HistoryFormatException with the line where it is no text */
    static String text(String source, byte[] bytes) throws HistoryFormatException {
        Charset charset = charset(source, bytes);
        String text = decoded(bytes, charset);
        if (text.indexOf(REPLACED) >= 0) {
            demandUtf8(source, bytes, charset);
        }
        return text;
    }

    /** The begin of a text, which may end within a character. */
    static String head(String source, byte[] bytes) throws HistoryFormatException {
        return decoded(bytes, charset(source, bytes));
    }

    /** Whether a text begins with a mark, or is no UTF-8. */
    static boolean marked(byte[] begin) {
        return utf16(begin) != null || begin.length > 2 && at(begin, 0) == 0xEF && at(begin, 1) == 0xBB;
    }

    /** Without a mark, and with one kind of line ends. */
    private static String decoded(byte[] bytes, Charset charset) {
        String text = new String(bytes, charset);
        String bare = text.startsWith("\uFEFF") ? text.substring(1) : text;
        return bare.indexOf('\r') < 0 ? bare : bare.replace("\r\n", "\n").replace('\r', '\n');
    }

    private static Charset charset(String source, byte[] bytes) throws HistoryFormatException {
        String begin = new String(bytes, 0, Math.min(bytes.length, 8), StandardCharsets.ISO_8859_1);
        for (String[] other : OTHERS) {
            if (begin.startsWith(other[0])) {
                throw new HistoryFormatException(source + " " + other[1]);
            }
        }
        Charset utf16 = utf16(bytes);
        if (utf16 == null && begin.indexOf(0) >= 0) {
            throw new HistoryFormatException(source
                    + " is not a text file. For a Jepsen test, pass history.edn from the same directory.");
        }
        return utf16 == null ? StandardCharsets.UTF_8 : utf16;
    }

    /** Null for another encoding. Without a mark, every other byte of what histories begin with is zero. */
    private static Charset utf16(byte[] bytes) {
        if (bytes.length < 4) {
            return null;
        }
        boolean even = at(bytes, 0) == 0 && at(bytes, 2) == 0;
        boolean odd = at(bytes, 1) == 0 && at(bytes, 3) == 0;
        if (at(bytes, 0) == 0xFF && at(bytes, 1) == 0xFE || odd && !even) {
            return StandardCharsets.UTF_16LE;
        }
        return at(bytes, 0) == 0xFE && at(bytes, 1) == 0xFF || even && !odd ? StandardCharsets.UTF_16BE : null;
    }

    private static int at(byte[] bytes, int i) {
        return bytes[i] & 0xFF;
    }

    private static void demandUtf8(String source, byte[] bytes, Charset charset) throws HistoryFormatException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(1 << 13);
        CoderResult result = CoderResult.OVERFLOW;
        int line = 1;
        while (result.isOverflow()) {
            result = charset.newDecoder().decode(in, out.clear(), true);
            line += (int) out.flip().chars().filter(c -> c == '\n').count();
        }
        if (result.isError()) {
            throw new HistoryFormatException(source, line, "invalid character for encoding " + charset.name(),
                    "Save the file as UTF-8.");
        }
    }
}
