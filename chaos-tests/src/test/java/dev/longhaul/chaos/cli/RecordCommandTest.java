package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.cluster.runtime.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The flags of {@code longhaul record}, and its process under signals. */
@Timeout(120)
class RecordCommandTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "--site a --peer b=127.0.0.1:2 | --listen",
            "--site a --listen 0.0.0.0:1 --peer b=127.0.0.1:2 | not the address of one interface",
            "--site a --listen 7400 --peer b=127.0.0.1:2 | Use HOST:PORT",
            "--site a --listen 127.0.0.1:70000 --peer b=127.0.0.1:2 | Use HOST:PORT",
            "--site ../a --listen 127.0.0.1:1 --peer b=127.0.0.1:2 | invalid site name",
            "--site a --listen 127.0.0.1:1 --peer 127.0.0.1:2 | use NAME=HOST:PORT",
            "--site a --listen 127.0.0.1:1 --peer A=127.0.0.1:2 | already in use",
            "--site a --listen 127.0.0.1:1 --peer b=127.0.0.1:2,c=127.0.0.1:2 | already in use",
            "--site a --listen 127.0.0.1:1 --peer b=[::1]:2 | same IP version",
            "--site a --listen 127.0.0.1:1 --peer b=127.0.0.1:2 --max-mb 0 | from 1 to 1000",
            "--site a --listen 127.0.0.1:1 --peer b=127.0.0.1:2 --for 0s | longer duration"})
    void aMistakeIsExplainedBeforeAnythingIsWritten(String arguments, String error) {
        StringWriter printed = new StringWriter();
        CommandLine line = Main.line().setErr(new PrintWriter(printed, true));
        assertThat(line.execute(Stream.concat(Stream.of("record", "--out", folder.resolve("a.rec").toString()),
                Stream.of(arguments.split(" "))).toArray(String[]::new))).isEqualTo(2);
        assertThat(printed.toString()).contains(error);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @Tag("long")
    void aPauseSurvivesSigkillAndSigtermSavesTheRest() throws Exception {
        Path file = folder.resolve("a.rec");
        Process killed = start(file, "Starting");
        try {
            // On a busy host, the first signal can come before the recorder's timer runs.
            while (!Files.readString(file).contains("pause ")) {
                Programs.signal("STOP", killed.pid());
                Thread.sleep(1200);
                Programs.signal("CONT", killed.pid());
                Thread.sleep(500);
            }
        } finally {
            killed.destroyForcibly().waitFor();
        }
        String before = Files.readString(file);

        Process stopped = start(file, "Resuming");
        try {
            Programs.signal("TERM", stopped.pid());
            assertThat(stopped.inputReader().lines()).singleElement().asString().startsWith("Saved " + file);
        } finally {
            stopped.destroyForcibly().waitFor();
        }
        assertThat(Files.readString(file)).startsWith(before).containsPattern("\nhost \\d+ \\d+\n$");
        assertThat(folder.toFile().list()).containsExactly("a.rec");
    }

    private static Process start(Path file, String firstWord) throws IOException {
        String[] addresses = new String[2];
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket two = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            addresses[0] = "127.0.0.1:" + one.getLocalPort();
            addresses[1] = "b=127.0.0.1:" + two.getLocalPort();
        }
        Process process = JavaProgram.of(Main.class, "record", "--site", "a", "--listen", addresses[0], "--peer",
                addresses[1], "--for", "2m", "--out", file.toString()).redirectErrorStream(true).start();
        assertThat(process.inputReader().readLine()).startsWith(firstWord);
        return process;
    }
}
