package dev.longhaul.chaos.runner.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.input.Clients;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Longhaul's node in the place of OpenBao, Vault and Consul: killed leaders are replaced as late as hashicorp/raft does it. */
@Tag("long")
class LastContactTwinTest {
    private static final double SECOND = 1e9;
    private static final int MANY = 20_000;

    /** In one data centre the rule alone counts, so that it can be drawn without any Raft. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void aKilledLeaderIsReplacedWhenTheSlowerOfTwoTimersHasFoundItSilent(int multiplier) {
        long second = multiplier * 1_000_000_000L;
        Cell cell = new Cell("single-zone", new Timeouts(second, 2 * second, second / 10), "all");
        Extent extent = new Extent(List.of(TrialKind.KILL), 1500, 1500, 0, 0.5, Clients.NONE, 0, 1, 0)
                .timedBy(ElectionTimer.LAST_CONTACT);

        SimulatedCell twin = Twin.measure(World.load("single-zone"), cell, extent, 1);

        assertEquals(List.of(), twin.violations());
        double median = SimulatedCells.result(twin).recovery(TrialKind.KILL).orElseThrow().timeToLeader()
                .median().map(Quantile::value).orElseThrow() / SECOND;
        assertEquals(multiplier * drawn(), median, 0.07 * multiplier);
    }

    /** Median for timers of 1 to 2 s, from the last heartbeat but for half an interval. */
    private static double drawn() {
        Random random = new Random(1);
        return IntStream.range(0, MANY).mapToDouble(i -> Math.max(silence(random), silence(random))).sorted()
                .skip(MANY / 2).findFirst().orElseThrow() - 0.05;
    }

    /** From the last contact, somewhere in the course of timers that follow each other, to the end of the first that is as long after it. */
    private static double silence(Random random) {
        double end = -100 * random.nextDouble() - 20;
        while (end < 1) {
            end += 1 + random.nextDouble();
        }
        return end;
    }
}
