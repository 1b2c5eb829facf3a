package dev.longhaul.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The text of a configuration file, in UTF-8 or UTF-16, whatever editor saved it; and paths as they are written. */
final class ConfigText {
    private static final long MAX_BYTES = 64 << 10;

    private ConfigText() {
    }

    /** @throws BadConfig with what would be right */
    static String read(Path file) {
        String where = "--config " + file + ": ";
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new BadConfig(where + "the file exceeds the limit of " + MAX_BYTES + " bytes. Check the path.");
            }
            return decode(file, Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            throw new BadConfig(where + "no such file. Check the path.");
        } catch (AccessDeniedException e) {
            throw new BadConfig(where + "permission denied. Make the file readable, for example with chmod a+r.");
        } catch (IOException e) {
            throw new BadConfig(where + (Files.isDirectory(file)
                    ? "is a directory. Specify a file."
                    : "cannot be read because of an I/O error. Check the disk."));
        }
    }

    private static String decode(Path file, byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length + 1);
        boolean wrong = charset(bytes).newDecoder().decode(in, out, true).isError();
        String text = out.flip().toString();
        if (wrong || text.indexOf('\0') >= 0) {
            String read = wrong ? text : text.substring(0, text.indexOf('\0'));
            long line = read.chars().filter(letter -> letter == '\n').count() + 1;
            throw new BadConfig(file + ":" + line + ": invalid UTF-8 text. Save the file as UTF-8.");
        }
        String plain = (text.startsWith("\uFEFF") ? text.substring(1) : text).replace('\u00A0', ' ');
        // copied with the Markdown round it
        return plain.stripLeading().startsWith("```") ? plain.replaceAll("(?m)^```.*$", "") : plain;
    }

    /** By the byte-order mark; without one by the zero beside the first letter. */
    private static Charset charset(byte[] bytes) {
        int first = bytes.length > 1 ? bytes[0] & 0xFF : 'a';
        int second = bytes.length > 1 ? bytes[1] & 0xFF : 'a';
        if (first == 0xFF && second == 0xFE || second == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return first == 0xFE && second == 0xFF || first == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    /** @throws BadConfig when no file here can have that name */
    static Path path(String where, String text) {
        try {
            // a shell writes it out on a command line, and nobody does in a file
            return text.startsWith("~/") ? Path.of(System.getProperty("user.home"), text.substring(2)) : Path.of(text);
        } catch (InvalidPathException e) {
            boolean letters = text.chars().anyMatch(letter -> letter > 127);
            throw new BadConfig(where + " " + text.replaceAll("\\p{Cntrl}", "?") + ": invalid path. " + (letters
                    ? "The current locale cannot encode this file name. Set LC_ALL=C.UTF-8."
                    : "Remove the characters that are not allowed in a file name."));
        }
    }
}
