package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.chaos.tool.advice.Outlooks.Outlook;
import dev.longhaul.chaos.tool.advice.Screening.Effort;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.tolerance.Forecast;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice counts the disturbances of a topology, and invents none. */
class OutageAdviceTest {
    private static final Effort LITTLE = new Effort(40, 2000);
    private static final String SITES = "nodes: [a, b, c]\nroundTrips: {c: {a: 21, b: 17}, a: {b: 20}}\n";
    private static final String FAILURES = "failures: {leaderKill: 4, source: assumed}\n";

    @TempDir
    Path folder;

    private static FamilyAdvice advice(World world, ProductFamily family) {
        return new TimeoutSearch(family, new Screening(world, 1, LITTLE, LITTLE), 21_000_000, false, Optional.empty())
                .run();
    }

    private static String text(World world, ProductFamily family) {
        return TimeoutAdviceTest.text(new TimeoutAdvice(world, List.of(advice(world, family))));
    }

    private World silent(String rate) {
        return Topologies.load(folder, SITES + FAILURES + "disturbances: [{kind: silence, length: 800ms, " + rate
                + "}]");
    }

    /** A lease of 500 ms ends in each silence of the leader's site, and one of 1 s in none. */
    @Test
    void theForecastFollowsTheLeaderLease() {
        Outlooks outlooks = new Outlooks(silent("perMonth: 6"), 1, 40);
        List<Choice> multipliers = TunedProduct.openBao().choices();
        Outlook fast = outlooks.of(multipliers.get(0));
        Outlook slow = outlooks.of(multipliers.get(1));

        assertThat(fast.silence().threshold() / 1e6).isCloseTo(500, within(60.0));
        assertThat(fast.forecast().orElseThrow().elections(Forecast.MONTH).value()).isCloseTo(6, within(0.01));
        assertThat(slow.forecast().orElseThrow().elections(Forecast.MONTH).value()).isZero();
        assertThat(slow.forecast().orElseThrow().failures()).isCloseTo(4 * slow.downtime().mean(), within(1e6));
    }

    @Tag("extended")
    @Test
    void theExposureDecidesTheRecommendation() {
        assertThat(text(silent("count: 600, in: 3000d, source: ours"), new HashicorpRules())).contains(
                "Use multiplier 2.",
                "Elections a month", "With the default (multiplier 5), it is");
        assertThat(advice(silent("count: 1, in: 3000d, source: ours"), new HashicorpRules()).recommended().orElseThrow()
                .choice().words())
                .isEqualTo("performance_multiplier = 1");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"in: 7d | Keep the default | record for another",
            "in: 3000d | Use multiplier 1 | performance { raft_multiplier = 1 }",
            "in: 3000d, resolution: 30s | Keep the default | miss silences under 30 s"})
    void onlyALongAndFineRecordingJustifiesShorterTimeouts(String source, String answer, String detail) {
        assertThat(text(silent("count: 0, source: ours, " + source), new HashicorpRules())).contains(answer, detail);
    }

    /** The leader would soon leave a single noisy site. */
    private World everywhere(String length) {
        return Topologies.load(folder, SITES + "disturbances: [{kind: silence, length: " + length + ", perDay: 48}]");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "14, timeouts: raft_multiplier=2 | Keep your setting (multiplier 2) | 4.73 a month (95% CI 2.59–7.94)",
            "900, timeouts: 1000-2000, system: vault | Use the default | over the limit of one a day"})
    void theUsersOwnElectionsCount(String count, String answer, String detail) {
        World world = Topologies.load(folder, SITES + "observed: {in: 90d, source: logs, elections: " + count + "}");

        assertThat(text(world, new HashicorpRules())).contains(answer, detail);
    }

    @Tag("extended")
    @Test
    void aForecastThatTheUsersCountRefutesJustifiesNothing() {
        World world = Topologies.load(folder, SITES + FAILURES + """
                disturbances: [{kind: silence, length: 800ms, count: 1, in: 3000d, source: ours}]
                observed: {elections: 14, in: 90d, timeouts: default, system: openbao, source: logs}
                """);

        assertThat(text(world, new HashicorpRules())).contains("Keep your setting", "than the disturbances explain");
    }

    @Tag("long")
    @Test
    void aCountThatRefutesTheForecastDoesNotBringBackTheShortSetting() {
        World world = Topologies.load(folder, SITES + FAILURES + """
                disturbances: [{kind: silence, length: 800ms, perMonth: 6}]
                observed: {elections: 25, in: 30d, timeouts: performance_multiplier=1, source: logs}
                """);

        assertThat(text(world, new HashicorpRules())).contains("Use the default", "already favor longer");
    }

    /** The site a loses its links to these sites for some seconds, three times in half an hour. */
    private World pinged(int seconds, String... sites) throws IOException {
        String pings = IntStream.range(0, 1800).mapToObj(i -> (i + 300) % 600 < seconds ? " -" : " 21.0")
                .collect(Collectors.joining());
        Files.write(folder.resolve("log"), Stream.of(sites).map(site -> site + " :" + pings).toList());
        return Topologies.load(folder, SITES + "matrix: {file: log, from: a, interval: 1s}\n");
    }

    @Tag("extended")
    @Test
    void theRecommendedSettingSurvivesRecurringShortOutages() throws IOException {
        assertThat(text(everywhere("3.5s"), new EtcdRules())).contains("disturbances would cause 48 elections per day",
                "until the disturbances are fixed", "--election-timeout=5000", "from disturbances alone")
                .doesNotContain("outlast every setting");
    }

    @Tag("extended")
    @Test
    void outagesThatNoSettingSurvivesGetAWarning() throws IOException {
        assertThat(text(everywhere("60s"), new EtcdRules())).contains("etcd Keep the default",
                "Expect 48 failovers per day");
    }

    @Tag("extended")
    @Test
    void aLeaderThatKeepsItsQuorumNeedsNoLongerTimeout() throws IOException {
        assertThat(text(pinged(4, "b"), new HashicorpRules())).contains("Keep the default")
                .doesNotContain("disturbances would cause");
    }
}
