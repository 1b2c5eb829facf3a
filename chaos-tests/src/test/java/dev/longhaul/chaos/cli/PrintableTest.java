package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.Masking;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PrintableTest {
    /** As {@code System.out} prints, and as the command line does on top of it. */
    private static void shown(String expected, String text) {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(new Printable(terminal), true, StandardCharsets.UTF_8);
        out.print(text);
        new PrintWriter(out, true, StandardCharsets.UTF_8).println(text);
        assertEquals(expected + expected + System.lineSeparator(), terminal.toString(StandardCharsets.UTF_8));
    }

    @Test
    void controlCharactersAreQuestionMarks() {
        shown("a?[31mb?", "a\u001b[31mb\u0007");
        shown("a??31mb?", "a\u009b31mb\u007f");
    }

    @Test
    void allElseIsShownAsItIs() {
        shown("a\tb\nc", "a\tb\nc");
        shown("Zürich → Łódź, 東京 … À", "Zürich → Łódź, 東京 … À");
    }

    @Test
    void secretsAreMasked() {
        Masking.register("Xk4OnTheConsole");
        shown("Zürich sent (secret)", "Zürich sent Xk4OnTheConsole");
    }
}
