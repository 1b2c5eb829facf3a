package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs a command line in this JVM. A test that uses it must be isolated. */
final class Console {
    private Console() {
    }

    /** Checks the exit code, and returns all output as one line. In the command and the output, @ is the folder. */
    static String run(Path folder, int exitCode, String command) {
        String[] words = Stream.of(command.split(" ")).map(word -> word.replace("@/", folder + "/"))
                .toArray(String[]::new);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        try (PrintStream both = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            System.setOut(both);
            System.setErr(both);
            assertThat(Main.execute(words)).as(() -> command + "\n" + bytes).isEqualTo(exitCode);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return bytes.toString(StandardCharsets.UTF_8).replace(folder + "/", "@/").replaceAll("\\s+", " ");
    }
}
