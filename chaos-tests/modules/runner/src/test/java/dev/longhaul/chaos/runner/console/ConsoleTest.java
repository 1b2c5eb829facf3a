package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.cluster.Activity;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConsoleTest {
    @Test
    void aLogIsNeverSilentForAMinute() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Console console = new Console(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        console.beginPhase(() -> new Progress("trials", 1, 2, 0, Progress.UNKNOWN));
        console.tick(System.nanoTime() + 59_000_000_000L);
        console.endPhase();
        console.breakSilence(System.nanoTime() + 59_000_000_000L, () -> "writing the report");

        assertThat(bytes.toString(StandardCharsets.UTF_8)).contains("Still running: 1/2 trials.",
                "Still writing the report.");
    }

    @Test
    void aSilenceSaysWhatTheRunIsWaitingForAndForHowLong() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Console terminal = new Console(out).showing(new Display(false, Optional.of(out)));
        Activity activity = new Activity();
        activity.awaits("every node to rejoin", 50_000_000_000L);

        terminal.beginPhase(() -> new Progress("trials", 1, 2, 0, Progress.UNKNOWN),
                () -> List.of(activity.text(5_000_000_000L), activity.text(60_000_000_000L)));
        terminal.tick(System.nanoTime() + 59_000_000_000L);
        terminal.endPhase();

        assertThat(bytes.toString(StandardCharsets.UTF_8).lines())
                .containsSubsequence("  every node to rejoin (up to 45 s more)", "  every node to rejoin");
    }

    @Test
    void timesHaveThreeDigitsAtTheMost() {
        assertEquals("1.62 s", Console.time(1_618_234_000L));
        assertEquals("84 ms", Console.time(84_321_000L));
        assertEquals("0.3 ms", Console.time(312_000L));
        assertEquals("10.0 s", Console.time(10_000_000_000L));
        assertEquals("1.00 s", Console.time(999_990_000L));
        assertEquals("240 s", Console.time(240_000_000_000L));
    }
}
