package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.engine.EngineSize;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterLimitTest {
    private static final long MILLI = 1_000_000;
    private static final Timeouts SHORT = new Timeouts(50 * MILLI, 100 * MILLI, 25 * MILLI);
    private static final Timeouts LONG = new Timeouts(800 * MILLI, 1200 * MILLI, 400 * MILLI);

    private final List<String> console = new ArrayList<>();
    private long now;
    private long lag;

    private ClusterLimit limit(int initial, int ceiling) {
        return new ClusterLimit(initial, ceiling, since -> new Lag(lag, lag), () -> now, console::add);
    }

    @Test
    void delayedLinksLowerTheLimitOncePerClosedCluster() {
        ClusterLimit limit = limit(3, 3);
        lag = 12 * MILLI;

        assertThat(limit.adapt(SHORT, 0, 3)).isFalse();
        assertThat(limit.adapt(SHORT, 0, 3)).isFalse();
        assertThat(console)
                .containsExactly("Link latency is up to 12 ms above target. Now testing 2 clusters at a time.");
        assertThat(limit.adapt(SHORT, 0, 2)).isFalse();
        assertThat(limit.adapt(SHORT, 0, 1)).as("the host is overloaded with one cluster").isTrue();
        assertThat(limit.get()).isEqualTo(1);
    }

    @Test
    void longTimeoutsTolerateTheSameDelay() {
        ClusterLimit limit = limit(3, 3);
        lag = 12 * MILLI;
        limit.adapt(LONG, 0, 3);

        assertThat(limit.get()).isEqualTo(3);
    }

    @Test
    void theLimitRisesSlowlyAndOnlyToItsCeiling() {
        ClusterLimit limit = limit(1, 2);
        List<Integer> limits = new ArrayList<>();
        for (int seconds : List.of(1, 31, 99)) {
            now = seconds * 1000 * MILLI;
            limit.adapt(SHORT, 0, limit.get());
            limits.add(limit.get());
        }

        assertThat(limits).containsExactly(1, 2, 2);
    }

    @Test
    void productsNeedMoreCoresThanTheBuiltInNode() {
        Plan builtIn = Plan.of(new RunProperties(Map.of()).run(1));
        Plan product = Plan.of(
                new RunProperties(Map.of("systems", "etcd", "regions", "single-zone,three-az,us-eu-ap")).run(1));

        assertThat(HostMonitor.defaultConcurrency(builtIn, 2)).isEqualTo(3);
        assertThat(HostMonitor.defaultConcurrency(product, 2)).isEqualTo(1);
        assertThat(HostMonitor.defaultConcurrency(product, 16)).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"etcd, 2, 1960, 1", "etcd, 3, 8000, 2", "etcd, 16, 64000, 3", "etcd, 16, 1960, 2", "etcd, 1, 0, 1",
            "longhaul, 2, 8000, 3", "longhaul, 1, 8000, 2", "longhaul, 8, 1000, 1"})
    void aRemoteEngineSizesTheRun(String system, int cores, long mebibytes, int clusters) {
        Plan plan = Plan.of(
                new RunProperties(Map.of("systems", system, "regions", "single-zone,three-az,us-eu-ap")).run(1));

        assertThat(HostMonitor.defaultConcurrency(plan, Optional.of(new EngineSize(cores, mebibytes << 20))))
                .isEqualTo(clusters);
    }
}
