package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.ManualStep;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorTest {
    private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    private final Operator operator = new Operator(
            Optional.of(new BufferedReader(new StringReader("\nthe door is locked\n"))), new PrintStream(terminal));
    @TempDir
    private Path folder;

    private Step step(Optional<String> command) {
        return operator.step(new Runbook.Action("pull the plug", command, folder), "pull the plug of n1",
                Map.of("LONGHAUL_NODE", "n1"));
    }

    @Test
    void aCommandRunsInTheFolderOfItsFileAndKnowsWhomItHits() throws Exception {
        Step touch = step(Optional.of("echo \"$LONGHAUL_NODE\" > hit"));
        assertEquals(ManualStep.By.COMMAND, touch.by());
        assertEquals(Optional.empty(), touch.take());
        assertEquals("n1", Files.readString(folder.resolve("hit")).strip());
    }

    @Test
    void whatACommandPrintedIsForTheTerminalAlone() throws Exception {
        assertEquals(Optional.of("the command exited with status 3"),
                step(Optional.of("echo hunter2; exit 3")).take());
        assertTrue(terminal.toString().contains("hunter2"), terminal::toString);
    }

    @Test
    void somebodyIsAskedAndMaySayWhyItCannotBeDone() throws Exception {
        Step asked = step(Optional.empty());
        assertEquals(ManualStep.By.HAND, asked.by());
        assertEquals(Optional.empty(), asked.take());
        assertEquals(Optional.of("the door is locked"), asked.take());
        assertEquals(Optional.of("standard input was closed before the step was confirmed"), asked.take());
        assertTrue(terminal.toString().contains("MANUAL STEP: pull the plug of n1"), terminal::toString);
    }
}
