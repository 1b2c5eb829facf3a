package dev.longhaul.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static final String TEXT = "title: B\u00fcro\nnodes: [a]\n";

    @TempDir
    Path folder;

    private Path write(byte[] bytes) throws IOException {
        return Files.write(folder.resolve("f"), bytes);
    }

    private String refused(Path file) {
        return assertThrows(BadFile.class, () -> TextFile.read(file, 100)).getMessage()
                .replace(file.toString(), "f");
    }

    private static List<String> lines(Path file) {
        List<String> lines = new ArrayList<>();
        TextFile.forEachLine(file, lines::add);
        return lines;
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkSelectsTheEncoding(String charset) throws IOException {
        Path file = write(("\uFEFF" + TEXT).getBytes(Charset.forName(charset)));
        assertEquals(TEXT, TextFile.read(file, 100));
        assertEquals(TEXT.lines().toList(), lines(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16WithoutAMarkIsRefusedWithTheCause(String charset) throws IOException {
        Path file = write(TEXT.getBytes(Charset.forName(charset)));
        assertEquals("f:1: the file contains a NUL character. It may be binary, or UTF-16 without a byte-order mark."
                + " Save it as plain text in UTF-8.", refused(file));
        assertThrows(BadFile.class, () -> lines(file));
    }

    @Test
    void onlyALogMayHaveInvalidBytesOrEndInNuls() throws IOException {
        assertEquals(List.of("a\uFFFD", "\0\0"), lines(write(new byte[]{'a', (byte) 0xFC, '\n', 0, 0})));
        assertTrue(refused(write(new byte[]{'a', '\n', 0, 0})).startsWith("f:2: the file contains a NUL character."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a"})
    void aFileMayBeShorterThanAMark(String text) throws IOException {
        assertEquals(text, TextFile.read(write(text.getBytes(StandardCharsets.UTF_8)), 100));
    }

    @Test
    void accentsAreTheSameHoweverTheyAreStored() throws IOException {
        assertEquals(TEXT,
                TextFile.read(write(TEXT.replace("\u00fc", "u\u0308").getBytes(StandardCharsets.UTF_8)), 100));
    }

    @Test
    void whatNobodySeesIsNoPartOfANameOrANumber() throws IOException {
        assertEquals("Frankfurt,24.5\n",
                TextFile.read(write("Frank\u00ADfurt\u200B,\uFEFF24.5\n".getBytes(StandardCharsets.UTF_8)), 100));
    }

    @Test
    void anotherEncodingIsToldWithItsLineAndTheCure() throws IOException {
        assertEquals("f:2: invalid UTF-8 text. The file may use another encoding, such as Windows-1252. Save it as"
                + " UTF-8.",
                refused(write("a: b\r\nc: \u00fc\r\n".getBytes(StandardCharsets.ISO_8859_1))));
    }

    @Test
    void whatIsNoTextIsToldAsWhatItIs() throws IOException {
        assertEquals("f: this is a spreadsheet or an archive, not a text file. Extract the archive, or export the sheet"
                + " as CSV in UTF-8.",
                refused(write(new byte[]{'P', 'K', 3, 4, 0, 0})));
        assertEquals("f: this is a spreadsheet or an archive, not a text file. Extract the archive, or export the sheet"
                + " as CSV in UTF-8.",
                refused(write(new byte[]{(byte) 0xD0, (byte) 0xCF, 0x11, (byte) 0xE0, 0})));
        assertEquals("f: the file is compressed with gzip. Decompress it with gunzip.",
                refused(write(new byte[]{0x1F, (byte) 0x8B, 8, 0, 0})));
        assertEquals("f: the file exceeds the limit of 100 bytes", refused(write(new byte[101])));
        assertEquals("f: is a directory. Specify a file.", refused(folder));
        assertEquals("f: no such file", refused(folder.resolve("none")));
    }

    @Test
    void theFenceOfACopiedTextIsNoPartOfIt() throws IOException {
        assertEquals("\n" + TEXT + "\n",
                TextFile.read(write(("```yaml\n" + TEXT + "```\n").getBytes(StandardCharsets.UTF_8)), 100));
    }
}
