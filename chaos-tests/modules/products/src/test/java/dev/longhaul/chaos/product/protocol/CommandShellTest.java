package dev.longhaul.chaos.product.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class CommandShellTest {
    @TempDir
    private Path folder;
    private CommandShell shell;

    @BeforeEach
    void start() throws IOException {
        shell = new CommandShell(new ProcessBuilder("/bin/sh").directory(folder.toFile()).start());
    }

    @AfterEach
    void stop() {
        shell.close();
    }

    private HttpAnswer run(String command) {
        return shell.run(command, "db:5432").join();
    }

    @Test
    void theAnswerIsTheStandardOutput() {
        assertThat(run("echo warning >&2; printf '%s\\n 1 exit 7' \"$HOST $PORT\""))
                .isEqualTo(HttpAnswer.of(200, "db 5432\n 1 exit 7"));
    }

    @Test
    void aFailureHasAllOutputAndTheExitCode() {
        assertThat(run("echo out; echo why >&2; exit 3")).isEqualTo(HttpAnswer.of(500, "out\nwhy (exit code 3)"));
    }

    @Test
    void aQuotedValueStaysText() {
        String value = "it's $(touch x) `a` \\n \"b\"";

        assertThat(run("printf %s " + Template.shellWord(value)).body()).isEqualTo(value);
        assertThat(folder.resolve("x")).doesNotExist();
    }

    @Test
    void cancellingKillsCommandsAndFreesTheirSlots() {
        List<CompletableFuture<HttpAnswer>> hanging = new ArrayList<>();
        while (!shell.isFull()) {
            hanging.add(shell.run("exec sleep 60", "db:1"));
        }
        assertThat(shell.run("true", "db:1")).isCompletedExceptionally();

        hanging.forEach(command -> command.cancel(false));

        Awaitility.await().until(() -> ProcessHandle.current().descendants()
                .noneMatch(child -> child.info().commandLine().orElse("").endsWith("sleep 60")) && !shell.isFull());
        assertThat(run("echo again").body()).isEqualTo("again");
    }
}
