package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the tutorial in a shell, and compares their output with what the tutorial shows. */
@Tag("long")
@Tag("parallel")
class TutorialIT {
    private static final Pattern BLOCK = Pattern.compile("```(sh|text)\n(.*?)```", Pattern.DOTALL);

    @TempDir
    private Path checkout;

    @Test
    @Timeout(300)
    void everyCommandPrintsWhatTheTutorialShows() throws IOException, InterruptedException {
        Files.createSymbolicLink(checkout.resolve("chaos-tests"), Path.of("").toAbsolutePath());
        String readme = Files.readString(Path.of("../README.md"));
        List<String> printed = List.of();
        int reports = 0;
        for (MatchResult block : BLOCK.matcher(Files.readString(Path.of("../docs/getting-started.md"))).results()
                .toList()) {
            String text = block.group(2);
            if (block.group(1).equals("text")) {
                assertThat(printed).containsSubsequence(text.lines().toList());
            } else if (text.startsWith("mvn ")) {
                // Maven cannot rebuild this checkout from inside its own build; .ci/run covers the README's commands.
                assertThat(readme).contains(text.strip());
            } else {
                printed = run(text);
                String last = printed.get(printed.size() - 1);
                assertThat(last).startsWith("report: ");
                assertThat(checkout.resolve(last.substring("report: ".length()))).isNotEmptyFile();
                reports++;
            }
        }
        assertThat(reports).isPositive();
    }

    private List<String> run(String commands) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", commands).directory(checkout.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process shell = builder.start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
