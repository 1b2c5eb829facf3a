package dev.longhaul.chaos.runner.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This JVM is process 10. Containers a and b belong to cluster c1, container c to c2, and container d to nobody. */
class ClusterCpuTest {
    private static final String STAT = "%d (%s) R 1 0 0 0 0 0 0 0 0 0 %d 0 %d 0 20 0 1 0 7" + " 0".repeat(21) + "\n";
    private static final long TICK = 10_000_000;

    @TempDir
    private Path proc;
    private final Map<String, String> clusters = new HashMap<>(Map.of(id("a"), "c1", id("b"), "c1", id("c"), "c2"));
    private ClusterCpu cpu;

    @BeforeEach
    void create() {
        cpu = new ClusterCpu(proc, 10, container -> Optional.ofNullable(clusters.get(container)));
    }

    private static String id(String container) {
        return container.repeat(64);
    }

    private void write(int pid, String file, String text) throws IOException {
        Files.writeString(Files.createDirectories(proc.resolve("" + pid)).resolve(file), text);
    }

    private void run(int pid, String container, int ticks, int reaped) throws IOException {
        write(pid, "stat", STAT.formatted(pid, "a) b", ticks, reaped));
        write(pid, "cgroup", "0::/docker/" + id(container) + "\n");
    }

    private void end(int pid) throws IOException {
        for (String file : List.of("stat", "cgroup", "")) {
            Files.delete(proc.resolve("" + pid).resolve(file));
        }
    }

    private long ticks(String cluster) {
        cpu.sample();
        return cpu.used(cluster).orElseThrow() / TICK;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            cgroup v1    | 2:cpuacct:/docker/ID                          | 1 0 8:1 / / rw
            cgroup v2    | 0::/system.slice/docker-ID.scope              | 1 0 8:1 / / rw
            rootless, v2 | 0::/user.slice/libpod-ID.scope/container      | 1 0 8:1 / / rw
            rootless, v1 | 2:cpuacct:/user.slice                         | 1 0 8:1 /ID/hostname /etc/hostname rw
            """)
    void findsTheContainerOfAProcess(String name, String cgroup, String mounts) throws IOException {
        run(20, "a", 30, 0);
        write(20, "cgroup", cgroup.replace("ID", id("a")));
        write(20, "mountinfo", "2 1 0:5 / /containers/" + id("c") + "/shm rw\n" + mounts.replace("ID", id("a")));

        assertThat(ticks("c1")).isEqualTo(30);
        assertThat(cpu.used("c2")).isEmpty();
    }

    @Test
    void keepsTheTimeOfKilledContainersAndCountsAReapedProcessOnce() throws IOException {
        run(20, "a", 100, 0);
        run(30, "b", 1, 0);
        run(31, "b", 50, 0);
        run(40, "d", 999, 0);
        assertThat(ticks("c1")).isEqualTo(151);

        end(20);
        end(31);
        run(30, "b", 1, 55);
        assertThat(ticks("c1")).isEqualTo(156);

        run(21, "a", 7, 0);
        assertThat(ticks("c1")).isEqualTo(163);
    }

    @Test
    void splitsTheHarnessAndTheEngineAmongTheClustersThatRun() throws IOException {
        run(20, "a", 0, 0);
        run(30, "c", 0, 0);
        write(10, "stat", STAT.formatted(10, "java", 500, 0));
        write(2, "stat", STAT.formatted(2, "dockerd", 9000, 0));
        assertThat(ticks("c1")).isZero();

        write(10, "stat", STAT.formatted(10, "java", 530, 0));
        write(2, "stat", STAT.formatted(2, "dockerd", 9010, 0));
        assertThat(ticks("c1")).isEqualTo(20);

        end(30);
        write(10, "stat", STAT.formatted(10, "java", 560, 0));
        assertThat(ticks("c1")).isEqualTo(50);
        assertThat(ticks("c2")).isEqualTo(20);
    }

    @Test
    void aClusterThatTakesOverAContainerPaysOnlyForItsOwnTime() throws IOException {
        run(20, "a", 100, 0);
        assertThat(ticks("c1")).isEqualTo(100);
        clusters.remove(id("a"));
        cpu.sample();

        clusters.put(id("a"), "c3");
        run(20, "a", 108, 0);

        assertThat(ticks("c3")).isEqualTo(8);
        assertThat(ticks("c1")).isEqualTo(100);
    }

    @Test
    void addsUpTheResidentMemoryOfACluster() throws IOException {
        for (String container : List.of("a", "b", "d")) {
            run(container.charAt(0), container, 0, 0);
            write(container.charAt(0), "status", "VmHWM:\t 9000 kB\nVmRSS:\t 1024 kB\n");
        }
        ticks("c1");

        assertThat(cpu.memory("c1")).hasValue(2 << 20);
        assertThat(cpu.memory("c2")).isEmpty();
    }

    @Test
    void aHostWithoutProcHasNoFigure() {
        assertThat(new ClusterCpu(proc.resolve("none"), 10, Optional::of).used("c1")).isEmpty();
    }
}
