package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrintedLinesTest {
    private static final String OLD = "2026-01-01T00:00:00.000000000Z ";
    private static final String NEW = "2026-01-02T00:00:00.000000000Z ";

    @ParameterizedTest
    @ValueSource(ints = {7, 1024, 100_000})
    void longLinesSurviveAnyFrameSize(int size) {
        String text = "é".repeat(1500) + " END";
        List<String> seen = new ArrayList<>();
        PrintedLines lines = new PrintedLines(Instant.parse(NEW.strip()), seen::add);

        for (String message : List.of(OLD + text + "\n", NEW + text, NEW + text + "\n", NEW + "\n" + NEW + "last")) {
            byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
            for (int at = 0; at < bytes.length; at += size) {
                byte[] part = Arrays.copyOfRange(bytes, at, Math.min(at + size, bytes.length));
                lines.onNext(new Frame(StreamType.STDOUT, part));
            }
        }
        lines.flush();

        assertThat(seen).containsExactly(text + text, "", "last");
    }
}
