package dev.longhaul.chaos.runner.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.runner.host.CpuStarvation.Totals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host with 200 ticks a second. This JVM is process 10, which started at tick 500, and process 11 is its child. */
class CpuStarvationTest {
    private static final String STAT = "%d (a) b) R %d 0 0 0 0 0 0 0 0 0 %d 0 0 0 20 %d 1 0 %d" + " 0".repeat(18)
            + " %d 0 0\n";

    @TempDir
    private Path proc;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(proc.resolve(file).getParent());
        Files.writeString(proc.resolve(file), text);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # process 20,                     ticks, idle, stolen, parent, nice, policy, started, ids,  starved
            another program,                  180,   0,    0,      1,      0,    0,      900,     20,   2
            an older container,               180,   0,    0,      1,      0,    0,      100,     20 1, 2
            other virtual machines,           0,     0,    150,    1,      0,    0,      900,     20,   2
            a program that leaves CPU free,   150,   40,   0,      1,      0,    0,      900,     20,   0
            a program with half of the time,  100,   0,    0,      1,      0,    0,      900,     20,   2
            a program with a small share,     70,    0,    0,      1,      0,    0,      900,     20,   0
            a child of the container engine,  200,   0,    0,      2,      0,    0,      900,     20,   0
            a node in a container,            200,   0,    0,      1,      0,    0,      900,     20 1, 0
            a descendant of this JVM,         200,   0,    0,      11,     0,    0,      900,     20,   0
            a program at a low priority,      200,   0,    0,      1,      10,   0,      900,     20,   0
            a program under SCHED_IDLE,       200,   0,    0,      1,      0,    5,      900,     20,   0
            a little SCHED_IDLE time,         35,    0,    130,    1,      0,    5,      900,     20,   2
            SCHED_IDLE beside stolen time,    60,    0,    130,    1,      0,    5,      900,     20,   0
            """)
    void onlySaturationByOthersCounts(String name, int ticks, int idle, int stolen, int parent, int nice, int policy,
            int started, String ids, long starved) throws IOException {
        write("self/stat", STAT.formatted(10, 1, 0, 0, 500, 0));
        write("2/stat", STAT.formatted(2, 1, 0, 0, 1, 0).replace("a) b", "dockerd"));
        write("10/stat", STAT.formatted(10, 1, 0, 0, 500, 0));
        write("11/stat", STAT.formatted(11, 10, 0, 0, 600, 0));
        write("20/status", "Name:\ta\nNSpid:\t" + ids + "\n");
        Files.createDirectory(proc.resolve("30"));
        CpuStarvation starvation = new CpuStarvation(proc);

        for (int second = 1; second <= 3; second++) {
            write("stat", "cpu  %d 0 0 %d 0 0 0 %d 0 0\n".formatted(second * (200 - idle - stolen), second * idle,
                    second * stolen));
            write("20/stat", STAT.formatted(20, parent, 5000 + second * ticks, nice, started, policy));
            starvation.sample(second);
        }

        assertThat(starvation.totals(Long.MAX_VALUE)).isEqualTo(new Totals(idle == 0 ? 2 : 0, starved, 0));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # process 20,                                container, nice, runnable, starved
            a container of this run,                     a,         0,    16,       0
            a younger container of another run,          b,         0,    16,       2
            the container of this JVM,                   c,         0,    16,       0
            a low priority that yields,                  b,         19,   3,        0
            a low priority in a group of its own,        b,         19,   16,       2
            """)
    void otherGroupsCompeteWithTheNodes(String name, String container, int nice, int runnable, long starved)
            throws IOException {
        write("self/stat", STAT.formatted(10, 1, 0, 0, 500, 0));
        write("self/cgroup", "0::/docker/" + "c".repeat(64) + "\n");
        write("20/status", "NSpid:\t20 1\n");
        write("20/cgroup", "0::/system.slice/docker-" + container.repeat(64) + ".scope\n");
        CpuStarvation starvation = new CpuStarvation(proc).knowing(id -> !id.equals("a".repeat(64)));
        for (int second = 1; second <= 3; second++) {
            write("stat", "cpu  %d 0 0 0 0 0 0 0\ncpu0\ncpu1\nprocs_running %d\n".formatted(200 * second, runnable));
            write("20/stat", STAT.formatted(20, 1, 100 * second, nice, 900, 0));
            starvation.sample(second);
        }

        assertThat(starvation.totals(Long.MAX_VALUE).starved()).isEqualTo(starved);
    }

    @ParameterizedTest
    @CsvSource({"150, 1, 0", "60, 8, 4"})
    void aClustersOwnLoadIsNoExcuseForIt(int ticks, long saturated, long backlogged) throws IOException {
        write("self/stat", STAT.formatted(10, 1, 0, 0, 500, 0));
        write("self/cgroup", "0::/\n");
        write("20/status", "NSpid:\t20 1\n");
        write("20/cgroup", "0::/docker/" + "a".repeat(64) + "\n");
        CpuStarvation starvation = new CpuStarvation(proc).attributing(id -> Optional.of("c1"));
        // The first saturated sample after this one cannot yet tell who used the CPUs.
        write("stat", "cpu  100 0 0 100 0 0 0 0\n");
        starvation.sample(0);

        for (int second = 1; second <= 8; second++) {
            write("stat", "cpu  %d 0 0 100 0 0 0 0\n".formatted(100 + 200 * second));
            write("20/stat", STAT.formatted(20, 1, ticks * second, 0, 900, 0));
            starvation.sample(second);
        }

        assertThat(starvation.totals(Long.MAX_VALUE, "c1")).isEqualTo(new Totals(saturated, 0, backlogged));
        assertThat(starvation.totals(Long.MAX_VALUE, "c2")).isEqualTo(new Totals(8, 0, 4));
    }

    @Test
    void onlyUninterruptedFullLoadCountsAsABacklog() throws IOException {
        write("self/stat", STAT.formatted(10, 1, 0, 0, 500, 0));
        write("10/stat", STAT.formatted(10, 1, 0, 0, 500, 0));
        CpuStarvation starvation = new CpuStarvation(proc);

        // The fifth second has 5% of idle time, and the other eleven have none.
        for (int second = 1; second <= 12; second++) {
            int idle = second < 5 ? 0 : 10;
            write("stat", "cpu  %d 0 0 %d 0 0 0 0 0 0\n".formatted(200 * second - idle, idle));
            starvation.sample(second);
        }

        assertThat(starvation.totals(Long.MAX_VALUE)).isEqualTo(new Totals(11, 0, 3));
        assertThat(starvation.totals(10)).isEqualTo(new Totals(9, 0, 1));
    }

    @Test
    void aMissingOrUnknownProcFileSystemShowsNoStarvation() throws IOException {
        CpuStarvation starvation = new CpuStarvation(proc);

        starvation.sample(1);
        write("stat", "cpu 1 2\n");
        starvation.sample(2);
        write("stat", "cpu unknown\n");
        starvation.sample(3);

        assertThat(starvation.totals(Long.MAX_VALUE)).isEqualTo(new Totals(0, 0, 0));
    }
}
