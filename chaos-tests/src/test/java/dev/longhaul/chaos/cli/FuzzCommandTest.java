package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class FuzzCommandTest {
    private String out;
    private String err;

    private int fuzz(String... words) {
        StringWriter told = new StringWriter();
        StringWriter failed = new StringWriter();
        CommandLine line = Main.line();
        line.setOut(new PrintWriter(told));
        line.setErr(new PrintWriter(failed));
        int code = line.execute(words);
        out = told.toString();
        err = failed.toString();
        return code;
    }

    @Test
    void seedsWithoutAViolationEndAsWanted() {
        assertEquals(0, fuzz("fuzz", "--seeds", "3", "--threads", "2"));
        assertTrue(out.startsWith("3 seeds from 1, ") && out.contains("no violation"), out);
    }

    @Test
    void eventsAreABoundToo() {
        assertEquals(0, fuzz("fuzz", "--events", "1", "--threads", "1", "--from", "4"));
        assertTrue(out.startsWith("1 seeds from 4, "), out);
    }

    @Test
    void nodesOnPaxosHaveSeedsOfTheirOwn() {
        assertEquals(0, fuzz("fuzz", "--protocol", "paxos", "--seeds", "3"), () -> out + err);
        assertTrue(out.startsWith("3 seeds from 1000000000000000, "), out);
        assertEquals(2, fuzz("fuzz", "--protocol", "paxos", "--from", "4"));
        assertTrue(err.contains("--from 4: with --protocol paxos, the first seed must be at least 1000000000000000"),
                err);
        assertEquals(2, fuzz("fuzz", "--protocol", "paxso"));
        assertTrue(err.contains("did you mean 'paxos'?"), err);
    }

    @ParameterizedTest
    @CsvSource({"--threads, 0", "--seeds, -3", "--events, 0"})
    void nothingToPlayIsRefused(String option, String value) {
        assertEquals(2, fuzz("fuzz", option, value));
        assertTrue(err.contains(option + " " + value + ": the value must be at least 1"), err);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"0,2", "0, 2", "[0, 2]", "0,2,"})
    void stepsToKeepAreAListAsAnyOther(String kept) {
        assertEquals(0, fuzz("replay", "3", "--keep", "0,2"), () -> err);
        String same = out;
        assertEquals(0, fuzz("replay", "3", "--keep", kept), () -> err);
        assertEquals(same, out);
        assertEquals(2, fuzz("replay", "3", "--keep", "0;2"));
        assertTrue(err.contains("Use step numbers, such as 0,3,4"), err);
    }

    @Test
    void aReplayOfAnotherVersionsSeedIsSaid() {
        assertEquals(2, fuzz("replay", "3", "--hash", "0123"), () -> out + err);
        assertTrue((out + err).contains("0123"), () -> out + err);
        assertEquals(2, fuzz("replay", "three"));
        assertTrue(err.contains("three"), err);
    }
}
