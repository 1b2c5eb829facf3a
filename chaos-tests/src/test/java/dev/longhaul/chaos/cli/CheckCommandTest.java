package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CheckCommandTest {
    private static final String LEGAL = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 1}
            """;

    @TempDir
    Path directory;
    private Path legal;
    private Path illegal;
    private String out;
    private String err;

    @BeforeEach
    void write() throws IOException {
        legal = Files.writeString(directory.resolve("legal.edn"), LEGAL);
        illegal = Files.writeString(directory.resolve("illegal.edn"), LEGAL.replace(":ok, :f :read, :value 1",
                ":ok, :f :read, :value 2"));
    }

    @Test
    void aLinearizableHistoryIsOneLineAndExitsWithZero() {
        assertEquals(0, check(legal.toString()));
        assertTrue(out.matches(".*legal\\.edn OK 2 operations \\d+ ms\\R"), out);
    }

    @Test
    void anIllegalOneIsExplainedAndExitsWithOneWhateverElseThereIs() throws IOException {
        Path picture = directory.resolve("why.svg");
        assertEquals(1, check("--sequential", "--picture", picture.toString(), legal.toString(), illegal.toString(),
                directory.resolve("missing.edn").toString()));
        assertTrue(out.contains("illegal.edn ILLEGAL 2 operations"), out);
        assertTrue(out.contains("no valid order of operations explains process 1's read -> 2 (line 3)"), out);
        assertTrue(out.contains("sequentially consistent: no"), out);
        assertTrue(Files.readString(picture).startsWith("<svg"));
        assertTrue(err.contains("missing.edn does not exist"), err);
    }

    @Test
    void withNoTimeItIsUnknownAndExitsWithTwo() {
        assertEquals(2, check("--budget", "0ms", legal.toString()));
        assertTrue(out.contains("legal.edn UNKNOWN 2 operations"), out);
        assertTrue(out.contains("out of time after ordering 0 of 2 completed operations"), out);
    }

    @Test
    void aBadLineIsToldWithItsPlaceAndExitsWithTwo() throws IOException {
        Path bad = Files.writeString(directory.resolve("bad.edn"), LEGAL + "{:process 0, :type :invok, :f :read}\n");
        assertEquals(2, check(bad.toString()));
        assertTrue(err.contains("bad.edn:5: invalid :type :invok. Use :invoke, :ok, :fail or :info"), err);
        assertFalse(err.contains("\tat "), err);
    }

    @Test
    void aMisspeltWordIsRefusedWithTheNearestRightOne() {
        assertEquals(2, check("--format", "jepson", legal.toString()));
        assertTrue(err.contains("--format jepson: unknown value; did you mean 'jepsen'?"), err);
        assertEquals(2, check("--model", "cas-registr", legal.toString()));
        assertTrue(err.contains("--model cas-registr: unknown value; did you mean 'cas-register'?"), err);
        assertEquals(2, check("--budget", "1 fortnight", legal.toString()));
        assertTrue(err.contains("'--budget': unknown time unit 'fortnight' (valid units: ms, s, min, h,"
                + " d, w, mo, y)"), err);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5min", "1h30m", "2.5s", "2500 ms", "5m", "999999999h"})
    void aBudgetIsWrittenAsAnyOtherTime(String budget) {
        assertEquals(0, check("--budget", budget, legal.toString()), () -> err);
    }

    @Test
    void aHistoryIsWrittenForOtherCheckers() throws IOException {
        Path log = directory.resolve("out.log");
        assertEquals(0, check("--export", "porcupine-etcd:" + log, legal.toString()));
        assertEquals(0, check(log.toString()));
        assertEquals(4, Files.readAllLines(log).size());
        assertEquals(2, check("--export", "porcupin-kv:x", legal.toString()));
        assertTrue(err.contains("did you mean 'porcupine-kv'?"), err);
    }

    @Test
    void oneKeyOfARunIsWrittenAsNumbersAndKeepsItsVerdict() throws IOException {
        String line = "{\"type\":\"complete\",\"t\":%d,\"cluster\":\"c1\",\"trial\":\"t1\",\"client\":\"a\",\"process\":0,"
                + "\"op\":\"%s\",\"key\":\"%s\",\"value\":\"%s\",\"outcome\":\"ok\",\"sent\":%1$d,\"end\":%d,\"node\":2,"
                + "\"term\":2,\"version\":%d,\"leader\":2}%n";
        Path run = Files.writeString(directory.resolve("run.ndjson"), String.format(line, 10, "put", "k", "v", 20, 5)
                + String.format(line, 30, "get", "k", "", 40, 0) + String.format(line, 50, "get", "l", "", 60, 0));
        Path log = directory.resolve("out.log");
        assertEquals(2, check("--export", "porcupine-etcd:" + log, run.toString()));
        assertTrue(err.contains("Select one key with --key"), err);
        assertEquals(2, check("--export", "porcupine-etcd:" + log, "--key", "c1/m", run.toString()));
        assertTrue(err.contains("has no key 'c1/m'. Its keys include: c1/k, c1/l"), err);
        assertEquals(1, check("--export", "porcupine-etcd:" + log, "--key", "c1/k", run.toString()));
        assertEquals(1, check(log.toString()), "a read of nothing after a write");
    }

    @Test
    void aFileOfWhichNothingWasUnderstoodIsNeverOk() throws IOException {
        assertEquals(2, check(file("nemesis.edn", "{:process :nemesis, :type :info, :f :start}\n")));
        assertTrue(out.contains("nemesis.edn UNKNOWN 0 operations"), out);
        assertTrue(out.contains("no operation to check; the file has 1 event from process :nemesis"), out);
        assertEquals(2, check(file("empty.edn", "")));
        assertTrue(err.contains("empty.edn is empty, so there is nothing to check"), err);
        assertEquals(2, check(file("history.ndjson", "")));
        assertEquals(2, check("--format", "porcupine-etcd", file("other.log", "INFO  jepsen.core - Run starts\n")));
        assertTrue(out.contains("the file has 1 line without an operation"), out);
    }

    @Test
    void operationsOfWhichNoneEndedAreNoneThatCouldBeChecked() throws IOException {
        assertEquals(2, check(file("begun.edn", "{:process 0, :type :invoke, :f :write, :value 1}\n")));
        assertTrue(out.contains("begun.edn UNKNOWN 1 operations"), out);
        assertTrue(out.contains("no operation has a known outcome"), out);
    }

    @Test
    void aReadOfNilAfterAWriteIsAmbiguousButAWordForNothingIsNot() throws IOException {
        String lost = LEGAL.replace(":ok, :f :read, :value 1", ":ok, :f :read, :value nil");
        assertEquals(2, check(file("lost.edn", lost)));
        assertTrue(out.contains("lost.edn UNKNOWN 2 operations"), out);
        assertTrue(out.contains("Line 3: Does a read that returned nil or no value mean that the key was absent"), out);
        assertTrue(out.contains("Settle it with --assume nil-read=absent|no-result."), out);
        assertEquals(1,
                check("--initial", "none",
                        file("word.edn", lost.replace("nil}\n{:process 1, :type :ok, :f :read, :value nil",
                                "nil}\n{:process 1, :type :ok, :f :read, :value \"none\""))));
        assertTrue(out.contains("read -> \"none\""), out);
    }

    @Test
    void aRegisterBeginsWithTheValueThatIsNamed() throws IOException {
        String began = file("began.edn", LEGAL.replace(":write, :value 1", ":cas, :value [42 1]"));
        assertEquals(2, check(began));
        assertEquals(1, check("--initial", "nil", began));
        assertTrue(out.contains("Not even the first operation can be ordered"), out);
        assertTrue(out.contains("no operation wrote 42; if that was the initial value, pass --initial '42'"), out);
        assertEquals(0, check("--initial", "42", began));
        assertEquals(0, check("--initial", "free", file("word.edn",
                LEGAL.replace(":write, :value 1", ":cas, :value [\"free\" 1]"))));
        assertEquals(2, check("--initial", "42", "--model", "lock", began));
        assertTrue(err.contains("--initial 42: model lock cannot start with this value"), err);
    }

    @Test
    void keysThatBeganWithValuesOfTheirOwnAreToldOfAndMay() throws IOException {
        String warm = file("warm.edn", """
                {:process 1, :type :invoke, :f :read, :value ["a" nil]}
                {:process 1, :type :ok, :f :read, :value ["a" "old-a"]}
                {:process 0, :type :invoke, :f :read, :value ["b" nil]}
                {:process 0, :type :ok, :f :read, :value ["b" "old-b"]}
                """);
        assertEquals(2, check(warm));
        assertTrue(out.contains("pass --initial any (the keys have different initial values)"), out);
        assertEquals(0, check("--initial", "any", warm));
        assertTrue(out.contains("OK 2 operations"), out);
    }

    @Test
    void logsThatWereSortedByTimeAreToldOfWhereTheirOrderDecides() throws IOException {
        String event = "{\"process\":%d,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s,\"time\":%d}%n";
        String write = String.format(event, 0, "invoke", "write", "1", 1005)
                + String.format(event, 0, "ok", "write", "1", 1005);
        String read = String.format(event, 1, "invoke", "read", "null", 1005)
                + String.format(event, 1, "ok", "read", "0", 1005);
        String before = String.format(event, 0, "invoke", "write", "0", 1001)
                + String.format(event, 0, "ok", "write", "0", 1002);
        assertEquals(0, check(file("read-first.jsonl", before + read + write)));
        String tied = file("write-first.jsonl", before + write + read);
        assertEquals(2, check(tied));
        assertTrue(out.contains("It is linearizable with: --assume order=times"), out);
        assertEquals(1, check("--assume", "order=lines", tied));
        assertEquals(1, check(file("later.jsonl", before + write + read.replace("1005", "1006"))));
        assertFalse(out.contains("--assume"), out);
    }

    @Test
    void theNameThatEventsLackIsToldWithoutAFormat() throws IOException {
        assertEquals(2, check(file("names.jsonl", "{\"actor\":3,\"type\":\"invoke\",\"f\":\"put\",\"value\":1}\n")));
        assertTrue(err.contains("names.jsonl:1: the event has no :process"), err);
    }

    @Test
    void aLongValueIsShortenedInEachLine() throws IOException {
        assertEquals(1,
                check(file("long.edn", LEGAL.replace(":read, :value 1", ":read, :value \"" + "a".repeat(900) + "\"")
                        .replace(":write, :value 1", ":write, :value \"b\""))));
        assertTrue(out.lines().allMatch(line -> line.length() < 300), out);
    }

    @Test
    void aLockThatAnotherReleasedNeedsItsModel() throws IOException {
        String lock = file("lock.edn", """
                {:process 0, :type :invoke, :f :acquire}
                {:process 0, :type :ok, :f :acquire}
                {:process 1, :type :invoke, :f :release}
                {:process 1, :type :ok, :f :release}
                """);
        assertEquals(2, check(lock));
        assertTrue(out.contains("It is linearizable with: --model mutex"), out);
        assertEquals(1, check("--model", "lock", lock));
        assertEquals(0, check("--model", "mutex", lock));
    }

    @Test
    void versionsThatLeaveOutNumbersNeedTheirModel() throws IOException {
        String revisions = file("revisions.edn", """
                {:process 0, :type :invoke, :f :write, :value [0 [nil 3]]}
                {:process 0, :type :ok, :f :write, :value [0 [17 3]]}
                {:process 1, :type :invoke, :f :read, :value [0 [nil nil]]}
                {:process 1, :type :ok, :f :read, :value [0 [17 3]]}
                """);
        assertEquals(2, check(revisions));
        assertTrue(out.contains("It is linearizable with: --model cas-register"), out);
        assertEquals(1, check("--model", "versioned-register", revisions));
        assertEquals(0, check("--model", "cas-register", revisions));
    }

    @Test
    void aFileThatMayNotBeReadIsToldAsThat() throws IOException {
        Files.setPosixFilePermissions(legal, Set.of());
        assumeFalse(Files.isReadable(legal), "root reads everything");
        assertEquals(2, check(legal.toString()));
        assertTrue(err.contains("legal.edn cannot be read: permission denied"), err);
    }

    @Test
    void clientsAreToldByTheNamesThatTheFileGivesThem() throws IOException {
        assertEquals(1, check(file("named.edn", LEGAL.replace(":process 1", ":process :c7").replace(
                ":ok, :f :read, :value 1", ":ok, :f :read, :value 2"))));
        assertTrue(out.contains("process 1 is :c7"), out);
    }

    @Test
    void theDirectoryOfATestThatJepsenStoredIsReadAsItsHistory() throws IOException {
        Files.writeString(directory.resolve("history.edn"), LEGAL);
        assertEquals(0, check(directory.toString()));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private int check(String... arguments) {
        StringWriter told = new StringWriter();
        StringWriter complained = new StringWriter();
        CommandLine line = Main.line().setOut(new PrintWriter(told, true)).setErr(new PrintWriter(complained, true));
        String[] all = new String[arguments.length + 1];
        all[0] = "check";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        int code = line.execute(all);
        out = told.toString();
        err = complained.toString();
        return code;
    }
}
