package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PublishedCommandTest {
    @TempDir
    Path directory;

    @Test
    void aRowOfOnesOwnIsHeldAgainstItsSetUp() throws IOException {
        assertEquals(0, run("fig-9.12,1 failed,,,423.3,,,,"));
        assertTrue(Files.readString(directory.resolve("README.md")).contains("423.3"));
        assertTrue(Files.exists(directory.resolve("fig-9.12.svg")));
        assertEquals(3, run("fig-9.12,1 failed,,,500,,,,"));
    }

    @Test
    void aTableOfAFormulaIsRunInsteadOfOurs() throws IOException {
        Path rates = Files.writeString(directory.resolve("rates.csv"),
                "# mine\r\nn,failed,l,split_vote_prob\r\n\"11\",5,0.1,0.46856\r\n");
        assertEquals(0, run(rates));
        String page = Files.readString(directory.resolve("README.md"));
        assertTrue(page.contains("| 6 of 11 up, l = 0.1 | 0.46856 | 0.46856 |"), page);
        assertFalse(page.contains("## fig-9"), page);
        Files.writeString(rates, "n,failed,l,split_vote_prob\n11,5,0.1,0.6\n");
        assertEquals(3, run(rates));
    }

    @Test
    void whatIsWrittenOverIsNamedBeforeAnythingRuns() throws IOException {
        String row = "fig-9.12,1 failed,,,423.3,,,,";
        assertFalse(told(row).contains("Overwriting"));
        assertTrue(told(row).startsWith("Overwriting " + directory.resolve("README.md")
                + " and its charts. Use --out DIR to write elsewhere."));
    }

    private String told(String row) throws IOException {
        PrintStream before = System.out;
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        System.setOut(new PrintStream(told, true, StandardCharsets.UTF_8));
        try {
            assertEquals(0, run(row));
        } finally {
            System.setOut(before);
        }
        return told.toString(StandardCharsets.UTF_8);
    }

    @Test
    void whereNothingIsJudgedNothingIsKnown() throws IOException {
        assertEquals(2, run("fig-9.12,1 failed,,,,562.4,,,"));
        assertTrue(Files.readString(directory.resolve("README.md"))
                .contains("| not checked, because p90: Longhaul checks only the median, mean and p99 |"));
    }

    @Test
    void whatCannotBeIsBadUsage() throws IOException {
        assertEquals(2, run("fig-9.12,one failed,,,423.3,,,,"));
        assertEquals(2, run("fig-9.12,1 failed,,,423.3 mls,,,,"));
        assertEquals(2, run(Files.writeString(directory.resolve("empty.csv"), "")));
        assertEquals(2, Main.execute("published", "--rows", directory.resolve("nowhere.csv").toString()));
        assertEquals(2, Main.execute("published", "--trials", "0"));
    }

    private int run(String row) throws IOException {
        Path rows = Files.writeString(directory.resolve("rows.csv"),
                "figure,case,p1,p10,p50,p90,p99,max,mean\n" + row + "\n");
        return run(rows);
    }

    private int run(Path rows) {
        return Main.execute("published", "--trials", "4000", "--rows", rows.toString(), "--out", directory.toString());
    }
}
