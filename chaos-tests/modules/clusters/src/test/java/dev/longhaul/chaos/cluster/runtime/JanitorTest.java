package dev.longhaul.chaos.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JanitorTest {
    @Test
    void aFailedSweepIsRepeatedUntilItSucceeds(@TempDir Path directory) {
        Path calls = directory.resolve("calls");
        List<String> failsOnce = List.of("sh", "-c", "printf x >>\"$0\"; grep -q xx \"$0\"", calls.toString());
        Janitor.start(UUID.randomUUID().toString(), directory, failsOnce).close();
        assertThat(calls).hasContent("xx");
    }
}
