package dev.longhaul.chaos.tool.published;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinesTest {
    @Test
    void aTableIsItsCommentsItsColumnsAndItsLines() {
        Lines table = Lines.of("t", "# told\na,b\n\n1, 2 \n # more\n3,\n");
        assertEquals(List.of("told", "more"), table.comments());
        assertEquals(List.of("a", "b"), table.head().columns());
        assertEquals(Map.of("a", "1", "b", "2"), table.lines().get(0).fields());
        assertEquals(Map.of("a", "3", "b", ""), table.lines().get(1).fields());
        assertEquals(6, table.lines().get(1).number());
    }

    @Test
    void byteOrderMarksAndLineEndsOfOtherSystemsAreNoPartOfIt(@TempDir Path directory) throws IOException {
        Lines table = Lines.of(Files.writeString(directory.resolve("t.csv"), "\uFEFFa,b\r\n1,2\r\n"));
        assertEquals(List.of("a", "b"), table.head().columns());
        assertEquals(Map.of("a", "1", "b", "2"), table.lines().get(0).fields());
    }

    @Test
    void quotesHoldCommasQuotesAndBlanks() {
        Lines table = Lines.of("t", "\"a\",b,c\n\"x,y\" , \"say \"\"so\"\"\",\" x \"\n");
        assertEquals(Map.of("a", "x,y", "b", "say \"so\"", "c", "x"), table.lines().get(0).fields());
    }

    @Test
    void aNoteAtTheEndTakesTheRestOfItsLine() {
        Lines table = Lines.of("t", "a,note\n1,\"it says\" this, and that\n2,\"a, \"\"b\"\"\"\n3,\"a\",\"b\"\n");
        assertEquals(List.of("\"it says\" this, and that", "a, \"b\"", "\"a\",\"b\""),
                table.lines().stream().map(line -> line.text("note")).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {
            "a,b;1 | t, line 2: the row has 1 fields, but the header has 2 columns: a,b",
            "a,b;1,2,3 | t, line 2: the row has 3 fields, but the header has 2 columns: a,b",
            "a,b;1,2, | t, line 2: the row has 3 fields, but the header has 2 columns: a,b",
            "a,b;1,\"2 | t, line 2, column 'b': a quoted field is not closed. Add the closing quote on the same line.",
            "a,b;\"1\"x,2 | t, line 2, column 'a': unexpected text 'x,2' after the closing quote. To put a"
                    + " quote inside a quoted field, write it twice.",
            "a,a;1,2 | t, line 1: two columns are named 'a'", "a,b | t has no rows below its header",
            "# nothing | t has no header row"})
    void whatIsNoTableIsSaidWithItsLine(String text, String told) {
        BadTable bad = assertThrows(BadTable.class, () -> Lines.of("t", text.replace(';', '\n')));
        assertEquals(told, bad.getMessage());
    }

    @Test
    void anEmptyFileIsNoTable() {
        assertEquals("t has no header row",
                assertThrows(BadTable.class, () -> Lines.of("t", "")).getMessage());
    }

    @Test
    void whatIsNoFileOfTextIsRefused(@TempDir Path directory) throws IOException {
        assertEquals(directory + " is a directory, not a table",
                assertThrows(BadTable.class, () -> Lines.of(directory)).getMessage());
        Path nowhere = directory.resolve("nowhere.csv");
        assertEquals(nowhere + ": no such file",
                assertThrows(BadTable.class, () -> Lines.of(nowhere)).getMessage());
        Path latin = Files.write(directory.resolve("latin.csv"), "a\nß\n".getBytes(StandardCharsets.ISO_8859_1));
        String told = assertThrows(BadTable.class, () -> Lines.of(latin)).getMessage();
        assertTrue(told.startsWith(latin + ":2: invalid UTF-8 text"), told);
    }

    @ParameterizedTest
    @ValueSource(strings = {"figure,case,n,p50,;ours,150-300,120,251.5,",
            "Our elections,,,;Figure,Case,N,P50;ours,150-300,120,251.5",
            "figure\tcase\tn\tp50;ours\t150 \u2013 300\t120\t251,5",
            "figure,case,n,p50;ours,150-300,120,\"251,5\";,,,"})
    void tablesOfSpreadsheetsAreReadAsThoseOfPrograms(String text) {
        Line line = Lines.of("t", text.replace(';', '\n')).lines().get(0);
        assertEquals(Map.of("figure", "ours", "case", "150-300", "n", "120", "p50", "251.5"), line.fields());
    }

    @Test
    void semicolonsGoWithDecimalCommas() {
        assertEquals("251.5", Lines.of("t", "figure;case;mean\nours;150-300;251,5\n").lines().get(0).text("mean"));
    }
}
