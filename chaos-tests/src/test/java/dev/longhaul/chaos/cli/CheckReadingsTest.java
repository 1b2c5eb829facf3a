package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** ILLEGAL holds under every plausible reading of a file; otherwise the answer names the option that settles it. */
class CheckReadingsTest {
    private static final String STALE = "0 write 1 1; 0 write 2 2; 1 read null 1";

    @TempDir
    Path directory;
    private String out;

    static Stream<String> histories() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/check-readings.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("histories")
    void aVerdictNeverRestsOnAGuess(String line) throws IOException {
        String[] parts = line.split(" \\| ");
        Path file = file("history.json", json(parts[1]));
        int code = check("", file);
        if (!parts[0].startsWith("--")) {
            assertEquals(parts[0].equals("OK") ? 0 : 1, code, line + "\n" + out);
            return;
        }
        String[] options = parts[0].split(" / ");
        assertEquals(2, code, line + "\n" + out);
        assertTrue(out.contains("It is linearizable with: " + options[0] + System.lineSeparator()), line + "\n" + out);
        assertEquals(0, check(options[0], file), line + "\n" + out);
        if (options.length > 1) {
            assertEquals(1, check(options[1], file), line + "\n" + out);
        }
    }

    @Test
    void aNamedLockModelStillAsksWhoReleasesWithoutAToken() throws IOException {
        Path file = file("lock.json", json("0 acquire 7 7; 0 release - -; 1 acquire 8 8; 1 release 8 8"));
        assertEquals(2, check("--model lock", file), out);
        assertTrue(out.contains("Settle it with --assume lock-value=holder|name|token|process."), out);
        assertEquals(0, check("--model lock --assume lock-value=process", file), out);
    }

    @Test
    void aJepsenLogWithKeysIsNotJudgedAsOneRegister() throws IOException {
        Path log = file("jepsen.log", """
                INFO  jepsen.util - 0 :invoke :write [1 3]
                INFO  jepsen.util - 0 :ok :write [1 3]
                INFO  jepsen.util - 0 :invoke :write [2 4]
                INFO  jepsen.util - 0 :ok :write [2 4]
                INFO  jepsen.util - 1 :invoke :read [1 nil]
                INFO  jepsen.util - 1 :ok :read [1 3]
                """);
        assertEquals(2, check("", log), out);
        assertTrue(out.contains("It is linearizable with: --format jepsen"), out);
    }

    @Test
    void aReadWithoutAValueIsAmbiguousInPorcupinesFormatToo() throws IOException {
        assertEquals(2, check("", file("kv.edn", """
                {:process 0, :type :invoke, :f :put, :key "x", :value "a"}
                {:process 0, :type :ok, :f :put, :key "x", :value "a"}
                {:process 1, :type :invoke, :f :get, :key "x"}
                {:process 1, :type :ok, :f :get, :key "x"}
                """)), out);
    }

    @Test
    void aLostWriteInAJepsenLogIsAmbiguousOnlyIfTheLogHasKeys() throws IOException {
        String keyed = """
                INFO  jepsen.util - 0 :invoke :write [1 3]
                INFO  jepsen.util - 0 :ok :write [1 3]
                INFO  jepsen.util - 1 :invoke :read [1 nil]
                INFO  jepsen.util - 1 :ok :read [1 3]
                INFO  jepsen.util - 1 :invoke :read [1 nil]
                INFO  jepsen.util - 1 :ok :read [1 nil]
                """;
        assertEquals(2, check("", file("keyed.log", keyed)), out);
        assertTrue(out.contains("It is linearizable with: --format jepsen --assume nil-read=no-result"), out);
        assertEquals(1, check("", file("register.log", keyed.replace("[1 ", "").replace("]", ""))), out);
    }

    @Test
    void aViolationIsNotExplainedByAReadThatMayHaveNoResult() throws IOException {
        assertEquals(1, check("", file("both.json", json("0 write 1 1; 1 read null null; " + STALE))), out);
        assertTrue(out.contains("explains process 1's read -> 1 (line 9)"), out);
    }

    @Test
    void anExportKeepsALostWrite() throws IOException {
        Path log = directory.resolve("out.log");
        check("--export porcupine-etcd:" + log, file("lost.json", json("0 write 3 3; 1 read null null; 1 write 4 4")));
        assertEquals(1, check("", log), out);
    }

    @Test
    void anOperationThatWasLeftOutMayHaveChangedTheData() throws IOException {
        Path file = file("admin.json", json("0 write 1 1; \"admin\" update 2 2; 1 read null 2"));
        assertEquals(2, check("", file), out);
        assertTrue(out.contains("Line 3: This operation may have an effect that no model supports."), out);
        assertEquals(1, check("--assume unmodelled=ignored", file), out);
        assertEquals(1, check("", file("nemesis.json", json("\"nemesis\" split null null; " + STALE))), out);
    }

    @Test
    void aViolationInAMisreadFileIsExplainedByTheReadingThatFitsBest() throws IOException {
        String swapped = "0 write 0 0; 0 cas [1,0] true; 0 cas [2,1] true; 0 cas [3,2] true; 0 cas [4,3] true";
        assertEquals(1, check("", file("swapped.json", json(swapped + "; 0 cas [5,4] true; 1 read null 4"))), out);
        assertTrue(out.contains("These options fit best: --assume cas=new-first"), out);
        assertTrue(out.contains("no valid order of operations explains process 1's read -> 4 (line 13)"), out);
    }

    @Test
    void aReleaseWithoutItsTokenIsInDoubtInLonghaulsFormatToo() throws IOException {
        String line = "{\"type\":\"complete\",\"t\":%d,\"cluster\":\"c1\",\"trial\":\"t1\",\"client\":\"a\","
                + "\"process\":0,\"op\":\"%s\",\"key\":\"l\",\"value\":\"%s\",\"outcome\":\"ok\",\"sent\":%1$d,"
                + "\"end\":%d,\"node\":2,\"term\":2,\"version\":5,\"leader\":2}%n";
        String acquire = String.format(line, 10, "acquire", "t1", 20);
        assertEquals(2, check("", file("bare.ndjson", acquire + String.format(line, 30, "release", "", 40))), out);
        assertTrue(out.contains("It is linearizable with: --model mutex"), out);
        assertEquals(1, check("", file("other.ndjson", acquire + String.format(line, 30, "release", "t2", 40))), out);
    }

    @Test
    void noModelAppendsOrDeletesPartsOfAList() throws IOException {
        assertEquals(2, check("", file("extend.json", json("0 append [1,2] true; 1 read null [1,2]"))), out);
        assertEquals(2, check("", file("remove.json",
                json("0 append 1 1; 0 append 2 2; 0 delete 1 1; 1 read null [2]"))), out);
    }

    @Test
    void aSharedLockIsNoMutualExclusion() throws IOException {
        String both = "0 acquire - - mode=\"MODE\"; 1 acquire - - mode=\"MODE\"";
        assertEquals(2, check("", file("shared.json", json(both.replace("MODE", "shared")))), out);
        assertEquals(1, check("", file("exclusive.json", json(both.replace("MODE", "exclusive")))), out);
    }

    @Test
    void theLogOfOneClientIsNoHistoryBesideThatOfAnother() throws IOException {
        Path first = file("first.json", json("0 write 1 1; 0 read null 2"));
        assertEquals(2, check(file("second.json", json("1 write 2 2")).toString(), first), out);
        assertTrue(out.contains("join them with cat"), out);
        assertEquals(1, check("", first), out);
    }

    @Test
    void aWrongAssumptionIsRefusedWithTheRightOnes() throws IOException {
        Path file = file("stale.json", json(STALE));
        assertEquals(2, check("--assume write-valu=invoked", file));
        assertTrue(out.contains("did you mean 'write-value'?"), out);
        assertEquals(2, check("--assume cas=backwards", file));
        assertTrue(out.contains("use --assume cas=expected-first|new-first|version-first"), out);
        assertEquals(2, check("--assume key=acount", file));
        assertTrue(out.contains("has no field 'acount'"), out);
    }

    /** Two events for each operation; check-readings.txt describes the notation. */
    private static String json(String operations) {
        StringBuilder text = new StringBuilder();
        for (String operation : operations.split("; ")) {
            text.append(event(operation.split(" "), 0)).append(event(operation.split(" "), 1));
        }
        return text.toString();
    }

    private static String event(String[] words, int end) {
        String type = end == 0 ? "invoke" : "ok";
        StringBuilder fields = new StringBuilder(words[2 + end].equals("-") ? "" : ",\"value\":" + words[2 + end]);
        for (String word : Stream.of(words).skip(4).toList()) {
            if (word.startsWith("@")) {
                fields.append(",\"time\":").append(word.substring(1).split(":")[end]);
            } else if (!word.contains("=")) {
                type = end == 0 ? type : word;
            } else if (end == 1 || !word.startsWith(">")) {
                fields.append(word.replaceFirst(">?(\\w+)=", ",\"$1\":"));
            }
        }
        return "{\"process\":" + words[0] + ",\"type\":\"" + type + "\",\"f\":\"" + words[1] + "\"" + fields + "}\n";
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private int check(String options, Path file) {
        StringWriter told = new StringWriter();
        CommandLine line = Main.line().setOut(new PrintWriter(told, true)).setErr(new PrintWriter(told, true));
        int code = line.execute(Stream.concat(Stream.of(("check " + options).split(" ")), Stream.of(file.toString()))
                .toArray(String[]::new));
        out = told.toString();
        return code;
    }
}
