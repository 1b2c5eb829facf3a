package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.tool.sweep.SweepPlan;
import dev.longhaul.chaos.tool.sweep.SweepRun;
import dev.longhaul.text.Doubts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An ambiguous value stops every command that would give an answer. */
@Isolated("captures the console")
class DoubtfulInputTest {
    private static final String SWEEP = "{title: s, topologies: [%s], timeouts: [%s], faults: [kill],"
            + " failovers: {most: 5}}";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeTables() throws IOException {
        write("s.csv", "from,to,rtt\nfra,iad,0.092\nfra,sin,0.161\niad,sin,0.228\n");
        write("ms.csv", "from,to,rtt\nfra,iad,92\nfra,sin,161\niad,sin,228\n");
        write("loss.csv", "from,to,rtt_ms,loss\nfra,iad,92,18\nfra,sin,161,22\niad,sin,228,20\n");
        write("sweep.yaml", SWEEP.formatted("t.yaml", "800-1200"));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private void writeTopology(String keys) throws IOException {
        write("t.yaml", "{title: t, nodes: [fra, iad, sin], source: pings, local: {roundTrip: 0.3, source: assumed}, "
                + keys + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            matrix: s.csv | s.csv:1: | in milliseconds or in seconds
            matrix: loss.csv | loss.csv:2: | a percentage, a fraction or a number of packets
            roundTrips: {fra: {iad: 92, sin: 0}, iad: {sin: 0}} | roundTrips.fra.sin: | the ping can have failed
            roundTrips: {fra: {iad: 6, sin: 161}, iad: {sin: 228, fra: 160}} | roundTrips.iad.fra: | 6 ms
            roundTrips: {fra: {iad: 0.092, sin: 0.161}, iad: {sin: 0.228}} | roundTrips: | in milliseconds or in seconds
            matrix: ms.csv, observed: {elections: 6, in: 6m, timeouts: default, source: logs} | observed.in: | months
            matrix: ms.csv, disturbances: [{kind: pause, length: 1.500 ms, perDay: 1}] | length: | 1.5 or 1500
            """)
    void onlyTopologiesShowsAnAmbiguousTopology(String keys, String place, String readings) throws IOException {
        writeTopology(keys);
        for (String command : new String[]{"advise --regions @/t.yaml --runs @/out",
                "run --cluster simulated --trials 1 --regions @/t.yaml --runs @/out",
                "decision --cluster simulated --trials 1 --regions @/t.yaml --runs @/out",
                "sweep @/sweep.yaml --out @/out"}) {
            assertThat(Console.run(folder, 2, command)).as(command).contains(place, readings);
        }
        assertThat(folder.resolve("out")).doesNotExist();
        assertThat(Console.run(folder, 0, "topologies @/t.yaml")).contains("warning: ", place, readings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            advise --timeouts 1.000-2.000 --regions three-az --runs @/out | it can mean 1 or 1000
            distance --cluster simulated --distances 1.000 --runs @/out | it can mean 1 or 1000
            sweep @/thousands.yaml --out @/out | it can mean 1 or 1000
            run --cluster simulated --regions three-az --trials 1 -Dheartbeat=20 --runs @/out | unknown property
            """)
    void anUnclearOptionIsRefused(String command, String error) throws IOException {
        write("thousands.yaml", SWEEP.formatted("three-az", "1.000-2.000"));
        assertThat(Console.run(folder, 2, command)).contains(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {a: {b: 6, c: 9}, b: {a: 160, c: 9}} | as 6 ms and as 160 ms
            {a: {b: 0.006, c: 0.009}, b: {c: 0.009}} | in milliseconds or in seconds
            """)
    void aStudysRttsFollowTheRulesOfATable(String rtts, String text) throws IOException {
        write("study.yaml",
                "title: s\ncandidates: {OpenBao: stretched}\ntopology: {nodes: [a, b, c], roundTrips: " + rtts + "}");

        assertThat(Console.run(folder, 2, "run @/study.yaml --plan")).contains("study.yaml:3:", text);
    }

    @Test
    void aUnitSettlesSmallRtts() throws IOException {
        writeTopology("roundTrips: {fra: {iad: 0.4ms, sin: 0.6ms}, iad: {fra: 0.5ms, sin: 0.6ms}}");

        assertThat(Console.run(folder, 0, "topologies @/t.yaml")).contains("0.45").doesNotContain("ambiguous");
    }

    @Tag("long")
    @Test
    void aStoredSweepOfAnAmbiguousTopologyStillOpens() throws Exception {
        writeTopology("matrix: loss.csv");
        SweepPlan plan = Doubts.tolerating(doubt -> {}, () -> SweepPlan.read(folder.resolve("sweep.yaml")));
        new SweepRun(plan, 1, new PrintStream(OutputStream.nullOutputStream())).run(folder.resolve("stored"));

        assertThat(Console.run(folder, 0, "sweep @/sweep.yaml --out @/stored")).contains("1 already finished",
                "warning: ", "'loss' is ambiguous");

        write("sweep.yaml", SWEEP.formatted("t.yaml", "900-1200"));
        assertThat(Console.run(folder, 2, "sweep @/sweep.yaml --out @/stored")).contains("'loss' is ambiguous");
    }
}
