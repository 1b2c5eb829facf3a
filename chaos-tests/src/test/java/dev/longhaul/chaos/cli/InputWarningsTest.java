package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputWarningsTest {

    @TempDir
    Path folder;

    private static String printed(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = System.out;
        PrintStream err = System.err;
        try (PrintStream both = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            System.setOut(both);
            System.setErr(both);
            assertThat(Main.execute(arguments)).as(bytes::toString).isZero();
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aWarningIsPrintedOnceAndStaysInTheReport() throws IOException {
        Files.writeString(folder.resolve("sites.yaml"), """
                {title: t, nodes: [a, b, c], source: assumed, local: {roundTrip: 0.3, source: assumed},
                 roundTrips: {a: {b: 0, c: 2}, b: {a: 2, c: 2}}}
                """);
        Path scenario = Files.writeString(folder.resolve("test.yaml"), """
                topology: sites.yaml
                timeouts: 150-300/50
                schedule: [{at: 1s, fault: kill, target: leader, for: 1s}]
                """);
        String console = printed("run", scenario.toString(), "-Dcluster=simulated", "-Dbudget=1m",
                "--runs=" + folder.resolve("runs"));
        List<String> warnings = List.of("an RTT of 0 is taken as a failed ping", "has no effect on this kind of run");
        warnings.forEach(warning -> assertThat(console).containsOnlyOnce(warning));

        Path run;
        try (Stream<Path> runs = Files.list(folder.resolve("runs"))) {
            run = runs.filter(one -> Files.exists(one.resolve("run.json"))).findFirst().orElseThrow().toRealPath();
        }
        Files.delete(run.resolve("report.html"));
        printed("report", run.toString());
        assertThat(Files.readString(run.resolve("report.html"))).contains(warnings);
        printed("merge", run.toString(), "--out=" + folder.resolve("merged"));
        assertThat(Files.readString(folder.resolve("merged/report.html"))).contains(warnings);
    }

    @Tag("long")
    @Test
    void aMissingComposeIsNotTheFilesFault() throws Exception {
        Files.writeString(folder.resolve("compose.yaml"), "services: {db: {image: db}}");
        Path file = Files.writeString(folder.resolve("longhaul.yaml"), "compose: compose.yaml\nclients: {connect: db}");
        Path output = folder.resolve("output");
        ProcessBuilder command = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", System.getProperty("java.class.path"), Main.class.getName(), "systems", file.toString())
                .redirectErrorStream(true).redirectOutput(output.toFile());
        command.environment().put("PATH", folder.toString());
        assertThat(command.start().waitFor()).isEqualTo(2);
        assertThat(Files.readString(output)).contains("cannot run here: Docker Compose is not installed")
                .doesNotContain("invalid descriptor");
    }
}
