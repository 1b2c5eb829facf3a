package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.results.record.Masking;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * What a terminal shows and does not obey: control characters out of files, of products and of arguments are question marks in it. Lines still
 * end, and tabs stay. Secrets are masked.
 */
final class Printable extends FilterOutputStream {
    /** In UTF-8 it stands before the control characters that ASCII does not have. */
    private static final int BEFORE_CONTROL = 0xc2;
    private static final int DELETE = 0x7f;

    private static volatile boolean silent;
    /** Standard output without this filter, for the progress bar's carriage returns; null in an embedded command. */
    private static volatile PrintStream unfiltered;

    Printable(OutputStream out) {
        super(out);
    }

    /** All that this process prints from now on. */
    static void everywhere() {
        unfiltered = System.out;
        System.setOut(new PrintStream(new Printable(System.out), true, System.out.charset()));
        System.setErr(new PrintStream(new Printable(System.err), true, System.err.charset()));
        // colours are control characters
        System.setProperty("picocli.ansi", "false");
    }

    /** How a run of this process shows its progress. */
    static Display display(boolean verbose) {
        return unfiltered == null ? verbose ? Display.VERBOSE : Display.LOG : Display.ofCommand(verbose, unfiltered);
    }

    /** Prints a last line on standard error. Whatever fails after it only fails because the process is ending. */
    static void lastLine(String line) {
        silent = true;
        new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(line);
    }

    private static boolean controls(int letter) {
        return letter >= 0 && letter < ' ' && letter != '\t' && System.lineSeparator().indexOf(letter) < 0
                || letter == DELETE;
    }

    @Override
    public void write(int letter) throws IOException {
        write(new byte[]{(byte) letter}, 0, 1);
    }

    /** Whoever writes text hands over whole characters. */
    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        if (silent) {
            return;
        }
        byte[] text = masked(bytes, from, count);
        int length = text.length;
        byte[] plain = new byte[length];
        for (int i = 0; i < length; i++) {
            int letter = text[i];
            boolean second = i > 0 && (text[i - 1] & 0xff) == BEFORE_CONTROL && (letter & 0xe0) == 0x80;
            plain[i] = controls(letter) || second ? (byte) '?' : (byte) letter;
            if (second) {
                plain[i - 1] = '?';
            }
        }
        out.write(plain, 0, length);
    }

    /** Text without a secret keeps its bytes, whatever its encoding. */
    private static byte[] masked(byte[] bytes, int from, int count) {
        String text = new String(bytes, from, count, StandardCharsets.UTF_8);
        String masked = Masking.apply(text);
        return masked.equals(text)
                ? Arrays.copyOfRange(bytes, from, from + count)
                : masked.getBytes(StandardCharsets.UTF_8);
    }
}
