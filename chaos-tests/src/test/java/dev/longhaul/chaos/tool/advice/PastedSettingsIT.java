package dev.longhaul.chaos.tool.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Containers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;

/** Real etcd and OpenBao start with the text that the advice prints, and log the timers that it promises. */
@Tag("long")
@Timeout(120)
@Tag("parallel")
class PastedSettingsIT {
    private static final String LISTENER = """
            listener "tcp" {
              address = "127.0.0.1:8200"
              tls_disable = true
            }
            api_addr = "http://127.0.0.1:8200"
            cluster_addr = "https://127.0.0.1:8201"
            log_level = "trace"
            """;

    @TempDir
    private Path folder;

    /** The text that follows an instruction, as a user would copy it from the console. */
    private String printedAfter(String instruction, int rtt, boolean aggressive) {
        return Reports.of(TimeoutAdviceTest.topology(folder, "[a, b, c]",
                "{a: {b: %d, c: %1$d}, b: {c: %1$d}}".formatted(rtt)), aggressive).console().stream()
                .filter(line -> line.contains(instruction)).findFirst().orElseThrow().split(instruction)[1];
    }

    private static GenericContainer<?> container(String system, String ready, List<String> command) {
        GenericContainer<?> container = new GenericContainer<>(Containers.system(system).images().get(0));
        return container.withNetworkMode("none")
                .withCreateContainerCmdModifier(create -> create.withEntrypoint(command))
                .waitingFor(Wait.forLogMessage("(?s).*" + ready + ".*", 1)).withStartupTimeout(Duration.ofMinutes(1));
    }

    private static String logged(String log, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(log);
        assertTrue(matcher.find(), () -> pattern + " is missing in: " + log);
        return matcher.group(1);
    }

    @Test
    void etcdTakesTheFlags() {
        String command = "/usr/local/bin/etcd --data-dir=/tmp/etcd" + printedAfter("every member:", 150, false);

        try (GenericContainer<?> etcd = container("etcd", "ready to serve", List.of(command.split(" +")))) {
            etcd.start();

            assertEquals("150ms", logged(etcd.getLogs(), "\"heartbeat-interval\":\"(\\w+)\""));
            assertEquals("1.5s", logged(etcd.getLogs(), "\"election-timeout\":\"([\\w.]+)\""));
        }
    }

    @Test
    void openBaoTakesTheLine() throws IOException, InterruptedException {
        String storage = "storage \"raft\" {\npath = \"/tmp\"\n" + printedAfter("\"raft\" block:", 40, true) + "\n}";

        try (GenericContainer<?> bao = container("openbao", "server started",
                List.of("bao", "server", "-config=/bao.hcl"))) {
            bao.withCopyToContainer(Transferable.of(storage + "\n" + LISTENER), "/bao.hcl").start();
            assertEquals(0, bao.execInContainer("bao", "operator", "init", "-address=http://127.0.0.1:8200")
                    .getExitCode());

            String log = bao.getLogs();
            assertEquals("500000000", logged(log, "LeaderLeaseTimeout:(\\d+)"), "the default is 2.5 s");
            assertFalse(log.contains("unknown or unsupported field"), log);
        }
    }
}
