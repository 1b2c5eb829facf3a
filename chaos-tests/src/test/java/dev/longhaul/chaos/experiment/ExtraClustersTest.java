package dev.longhaul.chaos.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.chaos.workload.CpuTicks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The number of clusters follows the measured CPU load and link error. */
class ExtraClustersTest {
    private static final long WINDOW = 10_000_000_000L;

    private final List<String> lines = new ArrayList<>();
    private long now;
    private CpuTicks ticks = CpuTicks.ZERO;
    private Lag lag = Lag.NONE;
    private final ExtraClusters extra = new ExtraClusters(5, () -> ticks, since -> lag, () -> now, lines::add);

    /** Lets windows pass in which every permitted cluster is open. Returns the limit on all clusters. */
    private int after(int windows, int percentPerCluster) {
        for (int window = 0; window < windows; window++) {
            int open = 1 + extra.get();
            long idle = Math.max(0, 100 - open * percentPerCluster);
            ticks = new CpuTicks(ticks.total() + 100, ticks.idle() + idle, 0, 0);
            now += WINDOW;
            extra.update(open, 1);
        }
        return 1 + extra.get();
    }

    @Test
    void lightClustersReachTheCeilingOneAtATime() {
        assertThat(after(2, 10)).isEqualTo(3);
        assertThat(after(20, 10)).isEqualTo(5);
    }

    @Test
    void heavyClustersStopBeforeTheCpusSaturate() {
        assertThat(after(20, 45)).isEqualTo(1);
        assertThat(after(20, 25)).isEqualTo(3);
    }

    @Test
    void aBusyWindowPausesAClusterUntilThereIsRoom() {
        after(20, 10);

        assertThat(after(1, 20)).isEqualTo(4);
        assertThat(after(5, 20)).isEqualTo(4);
        assertThat(1 + extra.peak()).isEqualTo(5);
        assertThat(after(1, 10)).isEqualTo(5);
    }

    @Test
    void lateLinksPauseClustersEvenIfTheCpusAreIdle() {
        after(20, 5);
        lag = new Lag(200_000, 26_000_000);

        assertThat(after(10, 5)).isEqualTo(1);
    }

    @Test
    void clustersMayAddThreeMillisecondsToTheLowestMedianLag() {
        lag = new Lag(600_000, 1_000_000);
        after(1, 5);
        lag = new Lag(3_600_000, 9_000_000);
        assertThat(after(20, 5)).isEqualTo(5);

        lag = new Lag(3_700_000, 9_000_000);
        assertThat(after(4, 5)).isEqualTo(1);
    }

    @Test
    void lagThatNoExtraClusterHasCausedHoldsNoneBack() {
        lag = new Lag(4_100_000, 9_000_000);

        assertThat(after(20, 5)).isEqualTo(5);
    }

    @Test
    void theLoadOfPausedClustersDoesNotKeepThemPaused() {
        after(20, 5);
        assertThat(after(20, 90)).isEqualTo(1);

        assertThat(after(1, 45)).isEqualTo(2);
    }

    @Test
    void aFewBusySecondsHoldBackTheNextTrialUnlessItWouldRunAlone() {
        ClusterLimit limit = ClusterLimit.fixed(1).plus(extra);
        List<Boolean> admitted = new ArrayList<>();
        for (int idle : List.of(50, 50, 50, 50, 10, 10, 60, 60)) {
            ticks = new CpuTicks(ticks.total() + 100, ticks.idle() + idle, 0, 0);
            now += WINDOW / 10;
            limit.update(1);
            admitted.add(limit.admits(1, false));
            assertThat(limit.admits(0, true)).isTrue();
        }

        assertThat(admitted).containsExactly(true, true, true, true, true, false, true, true);
    }

    @Test
    void aPausedClusterResumesOnlyIfItsOwnLoadFitsToo() {
        assertThat(after(20, 23)).isEqualTo(3);
        assertThat(extra.hasRoom(false)).isTrue();
        assertThat(extra.hasRoom(true)).isFalse();
        after(1, 18);
        assertThat(extra.hasRoom(true)).isTrue();
    }

    @Test
    void aCalmWindowSoonAfterAnOverloadAddsNoCluster() {
        assertThat(after(20, 19)).isEqualTo(4);
        assertThat(after(1, 25)).isEqualTo(3);
        assertThat(after(17, 19)).isEqualTo(3);
        assertThat(after(1, 19)).isEqualTo(4);
    }

    @Test
    void aClusterBeyondTheNumberOfTrialsNeedsPlentyOfRoom() {
        extra.withMaxTrials(3);
        assertThat(after(20, 16)).isEqualTo(3);
        assertThat(after(20, 14)).isEqualTo(4);
    }

    @Test
    void aReductionNamesStealTime() {
        after(1, 5);
        ticks = new CpuTicks(ticks.total() + 100, ticks.idle(), 0, 30);
        now += WINDOW;
        extra.update(2, 1);

        assertThat(lines.get(0)).endsWith("Now testing 2 clusters at a time.");
        assertThat(lines.get(1)).contains("1 cluster at a time", "withheld 30%");
    }

    @Test
    void lowPriorityWorkDoesNotCountAsLoad() {
        assertThat(CpuTicks.parse("cpu  10 60 10 15 0 0 0 5 0 0\ncpu0 1").busy()).isEqualTo(0.25);
    }

    @Test
    void onlyFiguresThatAreLargeBesideTheErrorShareTheCpus() {
        assertThat(shares(Map.of("systems", "etcd", "regions", "us-eu-ap"))).isTrue();
        assertThat(shares(Map.of("systems", "etcd", "regions", "three-az", "suites", "TimeToLeader"))).isTrue();
        assertThat(shares(Map.of("systems", "etcd", "regions", "three-az"))).isFalse();
        assertThat(shares(Map.of("systems", "etcd", "regions", "us-eu-ap", "timeouts", "150-300"))).isFalse();
        assertThat(shares(Map.of("regions", "us-eu-ap", "timeouts", "800-1200"))).isFalse();
        assertThat(shares(Map.of("systems", "etcd,patroni", "regions", "us-eu-ap", "suites", "Maintenance"))).isFalse();
    }

    private static boolean shares(Map<String, String> properties) {
        return HostMonitor.toleratesSharing(Plan.of(new RunProperties(properties).run(1)));
    }
}
