package dev.longhaul.chaos.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutageAdviceTest {
    @TempDir
    Path folder;

    /** The advice if a loses its links to these sites for some seconds, three times in half an hour. */
    private String advice(int seconds, String... sites) throws IOException {
        String pings = IntStream.range(0, 1800).mapToObj(i -> (i + 300) % 600 < seconds ? " -" : " 21.0")
                .collect(Collectors.joining());
        Files.write(folder.resolve("log"), Stream.of(sites).map(site -> site + " :" + pings).toList());
        World world = Topologies.load(folder, """
                nodes: [a, b, c]
                matrix: {file: log, from: a, interval: 1s}
                roundTrips: {c: {a: 21, b: 17}}
                """);
        return String.join(" ", TimeoutAdviceTest.advice(world, false).lines()).replaceAll(" +", " ");
    }

    @Test
    void theRecommendedSettingSurvivesRecurringShortOutages() throws IOException {
        assertThat(advice(4, "b", "c")).contains("With the leader in a, an outage of 4 s", "in 20 of 20 trials",
                "until the links are fixed: --heartbeat-interval=100 --election-timeout=5000")
                .doesNotContain("performance_multiplier = 1 ", "Expect failovers");
    }

    @Tag("long")
    @Test
    void outagesThatNoSettingSurvivesGetAWarning() throws IOException {
        assertThat(advice(60, "b", "c")).contains("Recommended: keep the default", "Expect failovers");
    }

    @Tag("long")
    @Test
    void aLeaderThatKeepsItsQuorumNeedsNoLongerTimeout() throws IOException {
        assertThat(advice(4, "b")).contains("Recommended: keep the default", "Recommended: the vendor's setting")
                .doesNotContain("triggered an election");
    }
}
