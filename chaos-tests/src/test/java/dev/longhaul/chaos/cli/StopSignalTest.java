package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.cluster.runtime.Programs;
import dev.longhaul.chaos.runner.StopSignal;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class StopSignalTest {
    @TempDir
    private Path directory;

    /** What a command prints from its second line on, if it gets the signal after its first. */
    private static List<String> stopped(String signal, int exitCode, String... arguments) throws Exception {
        Process command = JavaProgram.of(Main.class, arguments).redirectErrorStream(true).start();
        try (BufferedReader out = command.inputReader()) {
            assertThat(out.readLine()).isNotNull();
            Programs.signal(signal, command.pid());
            List<String> lines = out.lines().toList();
            assertThat(command.waitFor()).isEqualTo(exitCode);
            return lines;
        } finally {
            command.destroyForcibly();
        }
    }

    @Test
    void aCommandEndsWithOneLineAfterCtrlC() throws Exception {
        assertThat(stopped("INT", 130, "distance", "-Dcluster=simulated", "--runs", directory.toString()))
                .endsWith("longhaul: stopped by a signal").noneMatch(line -> line.contains("Exception"));
    }

    @Test
    @Tag("long")
    void aRunEndsWithOneLineAfterSigterm() throws Exception {
        assertThat(stopped("TERM", 143, "chaos", "-Dcluster=simulated", "-Dfor=10h", "--runs", directory.toString()))
                .noneMatch(line -> line.contains("Exception")).filteredOn(line -> line.contains("stopped")).hasSize(1);
    }

    @Test
    void workThatWouldBeginAfterTheSignalDoesNotBegin() throws Exception {
        Process program = JavaProgram.of(LateWork.class).redirectErrorStream(true).start();
        try (BufferedReader out = program.inputReader()) {
            assertThat(out.lines()).containsExactly("stopped");
            assertThat(program.waitFor()).isEqualTo(143);
        } finally {
            program.destroyForcibly();
        }
    }

    /** Begins a run while the shutdown hooks are running. */
    static final class LateWork {
        private LateWork() {
        }

        public static void main(String[] arguments) {
            Thread main = Thread.currentThread();
            AtomicBoolean stopping = new AtomicBoolean();
            StopSignal.during(() -> {
                new Thread(() -> System.exit(143)).start();
                while (!stopping.get()) {
                    Thread.onSpinWait();
                }
                try {
                    return StopSignal.answered(() -> System.out.println("answered"), () -> 0);
                } catch (Exception failure) {
                    System.out.println(failure);
                    return 1;
                }
            }, () -> {
                stopping.set(true);
                await().until(() -> main.getState() == Thread.State.WAITING);
                System.out.println("stopped");
            });
        }
    }
}
