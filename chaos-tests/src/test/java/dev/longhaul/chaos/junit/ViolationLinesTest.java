package dev.longhaul.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The error of a failed safety assertion opens with the evidence, one line per key. */
class ViolationLinesTest {
    private static final String REGION = "eu-west-1";
    private static final long TICK = 100_000_000;

    @TempDir
    private Path runs;

    @LonghaulCluster(cluster = "simulated")
    static class Forgetful {
        @Test
        void test(TestRun run) {
            AtomicLong clock = new AtomicLong();
            Recorder recorder = new Recorder(
                    new Recorder.Site("c1", List.of(REGION), () -> clock.addAndGet(TICK), () -> "", () -> -1), 0,
                    run.recording()::accept);
            for (int n = 1; n <= 46; n++) {
                recorder.put(REGION, "stock", "v" + n).done();
            }
            recorder.put(REGION, "cart", "book").done();
            recorder.get(REGION, "stock").found("v20");
            recorder.get(REGION, "cart").found(null);
            LonghaulAssertions.assertThat(run).hasNoLostWrites();
        }
    }

    @Test
    void lostWritesAreSummarizedByKeyWithTheReadThatExposedThem() {
        List<String> lines = new Kit(Forgetful.class, runs).failure().orElseThrow().getMessage().lines().toList();

        assertThat(lines).hasSize(4);
        assertThat(lines.get(0)).contains("key 'stock'", "26 writes", "'v21'", "'v46'",
                "the read from eu-west-1 at 9.5 s returned 'v20'");
        assertThat(lines.get(1)).contains("key 'cart'", "'book'", "at 9.7 s returned no value");
        assertThat(lines.get(2)).contains("27 violations", "n = 47");
        assertThat(lines.get(3)).contains(runs.toString());
    }
}
