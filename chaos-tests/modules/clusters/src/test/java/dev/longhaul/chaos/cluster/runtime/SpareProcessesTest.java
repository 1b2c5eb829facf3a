package dev.longhaul.chaos.cluster.runtime;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.Launch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** With a shell script in the place of the node. */
@Timeout(60)
@EnabledOnOs(OS.LINUX)
class SpareProcessesTest {
    /** Prints each line of its input up to the first empty one, and then idles. */
    private static final String SCRIPT = "touch $2/waiting; while read -r line && [ -n \"$line\" ]; do"
            + " echo \"is $line\"; done; [ -z \"$line\" ] && exec sleep 1000";
    private static final Launch OWN = new Launch("", List.of("sh", "-c", SCRIPT, "sh"), List.of(), Map.of(), Map.of());

    private final RunFolder folder = RunFolder.create();
    private final Janitor janitor = Janitor.start(UUID.randomUUID().toString(), folder.path(), List.of());
    private final SpareProcesses spares = new SpareProcesses(OWN, new Spawner("spares", janitor), folder);
    private final List<Process> nodes = new ArrayList<>();
    private final Path log = folder.path().resolve("node.log");
    private final SpareSource source = spares.forCluster(node -> log, process -> {
        nodes.add(process);
        return process;
    });

    @AfterEach
    void end() {
        spares.close();
        janitor.close();
    }

    private boolean prepare() throws InterruptedException {
        return source.prepare(0, pid -> Thread.sleep(1));
    }

    @Test
    void aSpareBecomesTheNodeAndContinuesItsLog() throws Exception {
        Files.writeString(log, "before\n");
        spares.fill();
        NodeProcess node = source.claim(0).orElseThrow().start(OWN.with(List.of("1", "--seed", "7"))).orElseThrow();
        await().until(() -> Files.readAllLines(log).equals(List.of("before", "is 1", "is --seed", "is 7")));
        assertTrue(node.alive(), "the end of its input does not stop the node");
    }

    @Test
    void anotherProgramGetsNoSpareAndLeavesItAvailable() throws Exception {
        assertTrue(prepare());
        Launch other = new Launch("", List.of("another"), List.of(), Map.of(), Map.of());
        assertEquals(Optional.empty(), source.claim(0).orElseThrow().start(other));
        assertTrue(source.claim(0).isPresent());
    }

    @Test
    void aSpareThatHasExitedIsReplaced() throws Exception {
        while (prepare()) {
            assertTrue(children().size() <= 3);
        }
        children().forEach(spare -> {
            spare.destroyForcibly();
            spare.onExit().join();
        });
        await().until(() -> source.claim(0).isEmpty());
        assertTrue(prepare());
        assertTrue(source.claim(0).isPresent());
    }

    @Test
    void closingKillsClaimedAndUnclaimedSparesButNoNode() {
        spares.fill();
        source.claim(0).orElseThrow().start(OWN);
        assertTrue(source.claim(1).isPresent());
        spares.close();
        assertEquals(List.of(), children().stream().filter(child -> child.pid() != nodes.get(0).pid()).toList());
        assertTrue(nodes.get(0).isAlive());
        assertEquals(Optional.empty(), source.claim(0));
    }

    private List<ProcessHandle> children() {
        return ProcessHandle.current().children()
                .filter(child -> Host.readProc(child.pid() + "/cmdline").orElse("").contains(folder.path() + "/spare"))
                .toList();
    }
}
