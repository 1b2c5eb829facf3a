package dev.longhaul.chaos.cost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cost.ProcessCosts.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessCostsTest {
    @TempDir
    private Path proc;

    private void process(int pid, int parent, String command, boolean contained, int own, int reaped)
            throws IOException {
        Path folder = Files.createDirectories(proc.resolve("" + pid));
        Files.writeString(folder.resolve("stat"),
                pid + " (a b) S " + parent + " 0".repeat(9) + " " + own + " 0 " + reaped + " 0".repeat(6));
        Files.writeString(folder.resolve("cmdline"), command.replace(' ', '\0'));
        Files.writeString(folder.resolve("status"), "NSpid:\t" + pid + (contained ? "\t1" : "") + "\n");
    }

    @Test
    void eachSecondCountsOnceAndForTheRightRole() throws IOException {
        process(2, 1, "/usr/bin/containerd-shim-runc-v2 -id x", false, 5000, 0);
        ProcessCosts costs = new ProcessCosts(proc);
        process(3, 2, "/usr/local/bin/etcd --name=n0", true, 700, 0);
        process(4, 2, "java -cp /longhaul-router.jar dev.longhaul.links.packet.Main tun0", true, 300, 0);
        process(5, 1, "java -cp longhaul.jar dev.longhaul.chaos.cli.Main decision", false, 400, 0);
        process(6, 5, "java -cp x dev.longhaul.node.Main 0", false, 200, 0);
        costs.sample();
        Files.move(proc.resolve("3"), proc.resolve("gone"));
        // The shim has reaped etcd, and one second of a process that no sample saw.
        process(2, 1, "/usr/bin/containerd-shim-runc-v2 -id x", false, 5000, 800);
        costs.sample();

        assertThat(Stream.of(Role.values()).map(costs::seconds)).containsExactly(4.0, 3.0, 2.0, 1.0, 7.0, 0.0);
    }
}
