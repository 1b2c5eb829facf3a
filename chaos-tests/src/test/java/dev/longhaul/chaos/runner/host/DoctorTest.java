package dev.longhaul.chaos.runner.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.runner.host.Doctor.Check;
import dev.longhaul.chaos.runner.host.Doctor.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorTest {
    @TempDir
    private Path runs;

    private static List<String> withoutEngine(Path runs, int exitCode) throws Exception {
        ProcessBuilder builder = JavaProgram.of(Main.class, "doctor", "--runs", runs.toString());
        // without this variable, Longhaul uses no engine, even if the machine has one
        builder.environment().remove("TESTCONTAINERS_RYUK_DISABLED");
        Process doctor = builder.redirectErrorStream(true).start();
        List<String> lines = doctor.inputReader().lines().toList();
        assertThat(doctor.waitFor()).as(lines::toString).isEqualTo(exitCode);
        return lines;
    }

    @Tag("long")
    @Test
    void aMissingEngineIsAWarningThatSaysWhatStillWorks() throws Exception {
        List<String> lines = withoutEngine(runs.resolve("new"), 0);

        assertThat(lines).map(line -> line.split(" +")[1]).containsExactly("java", "engine", "socket", "images",
                "packets", "compose", "runs", "temp", "ports", "load");
        assertThat(lines.get(1)).startsWith("WARN").contains("the built-in node still runs");
        assertThat(runs).isEmptyDirectory();
    }

    @Test
    @Tag("extended")
    void aFailedCheckNamesItsFixAndSetsTheExitCode() throws Exception {
        assertThat(withoutEngine(Files.createFile(runs.resolve("file")), 2)).filteredOn(line -> line.startsWith("FAIL"))
                .singleElement().asString().endsWith("--runs DIR");
    }

    @Test
    void aSocketWithoutPermissionFails() {
        String why = Engine.NO_PERMISSION + "/run/docker.sock: join the group docker";

        assertThat(Doctor.engine(() -> {
            throw new EngineException(why);
        }, Duration.ofMinutes(1))).contains(new Check(Status.FAIL, "socket", why));
    }

    @Test
    void composeNeedsPacketLinksAndItsOwnFilter() {
        Runnable refused = () -> {
            throw new EngineException("no filter");
        };
        assertThat(Doctor.compose(Status.OK, () -> "5.0", () -> {}).status()).isEqualTo(Status.OK);
        assertThat(Doctor.compose(Status.OK, () -> "5.0", refused).line()).startsWith("WARN").endsWith("no filter");
        assertThat(Doctor.compose(Status.WARN, () -> "5.0", refused).line()).startsWith("WARN")
                .endsWith("without packet links");
        assertThat(Doctor.compose(Status.SKIP, () -> "5.0", refused).status()).isEqualTo(Status.SKIP);
    }

    @Test
    void anEngineThatHangsIsAWarning() {
        CompletableFuture<List<Check>> answer = new CompletableFuture<>();
        try {
            assertThat(Doctor.engine(answer::join, Duration.ZERO).get(0).line()).startsWith("WARN")
                    .contains("did not answer");
        } finally {
            answer.complete(List.of());
        }
    }

    @Test
    void imagesAreAWarningOnlyIfARegistryIsNeeded() {
        assertThat(Doctor.images(List.of()).status()).isEqualTo(Status.OK);
        assertThat(Doctor.images(List.of("builds longhaul/node")).status()).isEqualTo(Status.OK);
        assertThat(Doctor.images(List.of("pulls a:1", "builds longhaul/node")).line()).startsWith("WARN")
                .contains("pulls a:1, then builds longhaul/node", "chaos-tests/images/build");
        assertThat(Doctor.images(List.of("fails without the jar for longhaul/node")).status()).isEqualTo(Status.FAIL);
    }

    @Test
    void portsMustBeFreeAndOutsideTheEphemeralRange() {
        assertThat(Doctor.ports(300, Optional.of("32768\t60999\n")).status()).isEqualTo(Status.OK);
        assertThat(Doctor.ports(300, Optional.of("1024\t65000\n")).line()).startsWith("WARN").contains("sysctl");
        assertThat(Doctor.ports(7, Optional.empty()).line()).startsWith("FAIL").contains("only 7 ");
    }

    @Test
    void aBusyHostAndAMissingCompilerAreWarnings() {
        assertThat(Doctor.load(new BackgroundLoad(2, 0.1, Lag.NONE)).status()).isEqualTo(Status.OK);
        assertThat(Doctor.load(new BackgroundLoad(2, 1.5, Lag.NONE)).line()).startsWith("WARN")
                .contains("-Dcluster=simulated");
        assertThat(Doctor.java(false).line()).startsWith("WARN").contains("install a JDK");
    }
}
