package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.container.HostCommand.Result;
import dev.longhaul.chaos.container.compose.YamlLimits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs small shell scripts. */
class HostCommandTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private static ProcessBuilder shell(String script) {
        return new ProcessBuilder("sh", "-c", script);
    }

    @Test
    void aPipelineReportsItsFirstFailureAndMasksOnlyItsErrors() throws Exception {
        Result result = HostCommand.start("open sesame", List.of("open sesame"),
                shell("cat; echo 'bad: open sesame' >&2; exit 3"), shell("cat; exit 4")).get();

        assertThat(result).isEqualTo(new Result(3, "open sesame", "bad: (secret)\n"));
    }

    @Test
    void outputBeyondTheLimitIsDropped() throws Exception {
        Result result = HostCommand.run(shell("head -c 40000000 /dev/zero"), LONG);

        assertThat(result.status()).isZero();
        assertThat(result.output().length()).isEqualTo(YamlLimits.MAX_BYTES + 1);
    }

    @Test
    void aTimeoutKillsTheChildrenToo(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("pid");
        CompletableFuture<Result> command = HostCommand.start("", List.of(),
                shell("sleep 60 & echo $! >pid; wait").directory(folder.toFile()));
        await().until(() -> Files.exists(file) && Files.readString(file).endsWith("\n"));
        ProcessHandle child = ProcessHandle.of(Long.parseLong(Files.readString(file).strip())).orElseThrow();

        assertThatThrownBy(() -> HostCommand.await(command, Duration.ofMillis(1), () -> true))
                .isInstanceOf(TimeoutException.class);
        // A killed process that nobody has reaped yet has no command.
        await().until(() -> child.info().command().isEmpty());
    }

    @Test
    void aResultThatIsNoLongerNeededIsCancelled() throws Exception {
        CompletableFuture<Result> command = HostCommand.start("", List.of(), shell("sleep 60"));

        assertThatThrownBy(() -> HostCommand.await(command, LONG, () -> false))
                .isInstanceOf(CancellationException.class);
        assertThat(command).isCancelled();
    }
}
