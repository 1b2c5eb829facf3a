package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Progress QUARTER = new Progress("trials", 41, 117, 30 * SECOND, 90 * SECOND);

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);

    @Test
    void theBarShowsTheShareOfTimeAndTheTimeLeft() {
        assertThat(QUARTER.bar()).isEqualTo("[#####---------------] 41/117 trials, 1:30 left");
        assertThat(Progress.byPace("trials", 5, 10, 20 * SECOND).bar()).contains("##########-", "0:20 left");
        assertThat(Progress.byPace("trials", 5, 100, 20 * SECOND).bar()).endsWith("] 5/100 trials");
        assertThat(Progress.byPace("trials", 5, 0, 20 * SECOND).bar()).endsWith("] 5 trials");
    }

    @Test
    void aLineErasesTheBarAndTheBarReturnsBelowIt() {
        Console console = new Console(out).showing(new Display(false, Optional.of(out)));
        console.beginPhase(() -> QUARTER);
        console.tick(0);
        console.block("a warning");
        console.last("stopped");
        console.tick(0);

        String bar = "(\r\\[#+-+] 41/117 trials, 1:30 left)+\r {47,}\r";
        assertThat(bytes.toString(StandardCharsets.UTF_8)).matches(bar + "a warning\\R" + bar + "stopped\\R");
    }

    @Test
    void aLogHasNoBarAndBreaksOnlyALongSilence() {
        Console console = new Console(out);
        console.beginPhase(() -> QUARTER);
        console.tick(System.nanoTime());
        console.tick(System.nanoTime() + 3600 * SECOND);
        console.endPhase();

        assertThat(bytes.toString(StandardCharsets.UTF_8)).hasLineCount(1).contains("41/117").doesNotContain("#");
    }

    @Test
    void onlyACapableTerminalGetsABar() {
        assertThat(Display.of(false, out, Map.of("TERM", "xterm", "NO_COLOR", ""), () -> true).terminal()).isPresent();
        assertThat(Display.of(false, out, Map.of(), () -> false)).isEqualTo(Display.LOG);
        assertThat(Display.of(true, out, Map.of(), () -> true)).isEqualTo(Display.VERBOSE);
        Map.of("TERM", "dumb", "NO_COLOR", "1", "CI", "true").forEach((name, value) -> assertThat(
                Display.of(false, out, Map.of(name, value), () -> true)).isEqualTo(Display.LOG));
    }
}
