package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.cluster.runtime.Programs;
import dev.longhaul.chaos.container.Engine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A user's session with {@code up}, {@code exec} and {@code fault}, each in a process of its own. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UpAcceptance {
    private static final String PING = "timeout 3 valkey-cli -h primary ping";

    @TempDir
    private Path runtime;
    private final StringBuilder printed = new StringBuilder();

    @Test
    void upExecPartitionHealAndCtrlC() throws Exception {
        Containers.system("valkey");
        Process up = longhaul("up", "src/test/resources/compose/pair/longhaul.yaml").start();
        try (BufferedReader log = up.inputReader()) {
            awaitLine(log, "pair is up");
            assertThat(pingFromHost("eu-west-1")).isEqualTo("+PONG");
            String token = exec(0, "eu-west-1", "valkey-cli -h primary get token; echo $LONGHAUL_SECRET_TOKEN");
            assertThat(token).matches("([0-9a-f]{64}\n)\\1");
            assertThat(run(7, "input ", "exec", "us-east-1", "--", "sh", "-c", "cat; echo $0; exit 7", "@pom.xml"))
                    .isEqualTo("input @pom.xml\n");
            // NET_ADMIN is bit 12, and NET_RAW is bit 13.
            assertThat(Long.parseLong(exec(0, "us-east-1", "sed -n 's/^CapBnd:.//p' /proc/self/status").strip(), 16)
                    & 3 << 12).isZero();

            partitionAndKill(log);

            Process idle = longhaul("exec", "eu-west-1", "--", "sh", "-c", "hostname; exec cat").start();
            String label = "label=" + Engine.LABEL + "=" + docker("inspect", "--format",
                    "{{index .Config.Labels \"" + Engine.LABEL + "\"}}", idle.inputReader().readLine());
            assertThat(docker("ps", "--filter", label)).contains("longhaul-exec-");
            Programs.signal("INT", up.pid());
            log.lines().forEach(printed::append);
            assertThat(up.waitFor()).isEqualTo(130);
            assertThat(idle.waitFor()).isNotZero();
            assertThat(docker("ps", "-aq", "--filter", label) + docker("network", "ls", "-q", "--filter", label)
                    + docker("volume", "ls", "-q", "--filter", label)).isEmpty();
            try (Stream<Path> files = Files.walk(runtime)) {
                assertThat(files).allMatch(Files::isDirectory);
            }
            assertThat(printed).contains("LONGHAUL_SECRET_TOKEN").doesNotContain(token.substring(0, 16), "Exception");
        } finally {
            up.destroyForcibly();
        }
    }

    @Test
    void aDraftIsFinishedWhileItsClusterRuns(@TempDir Path folder) throws Exception {
        Path example = Path.of("src/test/resources/compose/curl").toAbsolutePath();
        String finished = Files.readString(example.resolve("longhaul.yaml"))
                .replace("compose.yaml", example.resolve("compose.yaml").toString())
                .replace("longhaul/openbao:2.7.2", Containers.system("openbao").images().get(0));
        Path file = Files.writeString(folder.resolve("longhaul.yaml"), finished.split("setup:")[0]);
        Process up = longhaul("up", file.toString()).start();
        try (BufferedReader log = up.inputReader()) {
            awaitLine(log, "its requests do not work yet");
            assertThat(run(2, "", "fault", "kill", "bao")).contains("restart 'longhaul up'");
            assertThat(tried(2, file, finished.replace("/root_token", "/token")))
                    .contains("found nothing for ${secret.ROOT}", "\"root_token\":\"(secret)\"", "< 403");
            assertThat(tried(2, file, finished.split("read:")[0])).contains("write at bao", "Add 'read'");
            assertThat(tried(2, file, finished.replace("/data/v", "/v"))).contains("Use 'value: /data/v'");
            assertThat(tried(2, file, finished.replace("at: bao:8200", "at: bao:8201"))).contains("Restart");
            assertThat(tried(0, file, finished)).contains("setup[1] at bao: done earlier", "leader at bao")
                    .doesNotContain(exec(0, "us-east-1", "echo $LONGHAUL_SECRET_TOKEN").strip());
        } finally {
            up.destroy();
            up.waitFor();
        }
        // These checks outlast the first token.
        assertThat(tried(0, file, finished)).contains("> POST /v1/sys/init", "All checks passed");
    }

    private String tried(int exitCode, Path file, String text) throws Exception {
        String output = run(exitCode, "", "systems", "--try", Files.writeString(file, text).toString());
        System.out.println(output);
        return output;
    }

    private void partitionAndKill(BufferedReader log) throws Exception {
        run(0, "", "fault", "partition", "us-east-1");
        exec(124, "eu-west-1", PING);
        assertThat(run(0, "", "fault", "kill", "replica")).contains("Fault 2");
        assertThat(run(0, "", "fault")).containsPattern("replica +ap-northeast-1 +down").contains("1: partition");
        run(3, "", "fault", "kill", "replica");
        run(2, "", "fault", "kill", "nobody");
        assertThat(run(0, "", "fault", "heal")).contains("Fault 1 is healed", "Fault 2 is healed");
        assertThat(exec(0, "eu-west-1", PING)).isEqualTo("PONG\n");

        run(0, "", "fault", "restart", "primary");
        assertThat(exec(0, "us-east-1", "valkey-cli -h primary config get maxclients; valkey-cli -h primary shutdown"))
                .contains("123");
        awaitLine(log, "primary exited with status 0");
        assertThat(printed).contains("Fault 1 is active", "replica exited with status 137", "Fault 2 is healed");
    }

    private void awaitLine(BufferedReader log, String part) throws IOException {
        String line;
        do {
            line = log.readLine();
            assertThat(line).as("'%s' after:%n%s", part, printed).isNotNull();
            System.out.println(line);
            printed.append(line).append('\n');
        } while (!line.contains(part));
    }

    private String pingFromHost(String region) throws IOException {
        Matcher address = Pattern.compile(region + " +primary +(\\S+):(\\d+) +primary:6379").matcher(printed);
        assertThat(address.find()).isTrue();
        try (Socket socket = new Socket(address.group(1), Integer.parseInt(address.group(2)))) {
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes(5), StandardCharsets.UTF_8);
        }
    }

    private ProcessBuilder longhaul(String... arguments) throws IOException {
        ProcessBuilder builder = JavaProgram.of(Main.class, arguments).redirectErrorStream(true);
        builder.environment().put("XDG_RUNTIME_DIR", runtime.toString());
        return builder;
    }

    private String exec(int exitCode, String region, String script) throws Exception {
        return run(exitCode, "", "exec", region, "--", "sh", "-c", script);
    }

    private String run(int exitCode, String input, String... arguments) throws Exception {
        return finish(longhaul(arguments).start(), input, exitCode);
    }

    private static String docker(String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("docker").redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        return finish(builder.start(), "", 0).strip();
    }

    private static String finish(Process process, String input, int exitCode) throws Exception {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
